import type { Value } from '../ids.ts';
import type { SelectValues, ValueExpr } from './statement.ts';
import type { TableName } from './table.ts';

/**
 * Matches a name that needs no quoting, unless it is in `RESERVED_WORDS` (the SQL keywords likely
 * to be used as names).
 */
const BARE_IDENTIFIER = /^[a-z_][a-z0-9_]*$/i;
const RESERVED_WORDS = new Set(
  'add all and as asc between by case check column create cross database databases default delete desc distinct drop else end exists from group having if in index insert int into is join key left like limit not null on or order outer primary right rollback select set show start table tables then to union update use using values when where with'.split(
    ' ',
  ),
);

/** Formats an identifier, adding backticks if it needs quoting. */
export const printIdentifier = (text: string): string =>
  BARE_IDENTIFIER.test(text) && !RESERVED_WORDS.has(text.toLowerCase())
    ? text
    : `\`${text.replaceAll('`', '``')}\``;

export const printTableName = ({ database, table }: TableName): string =>
  database === null
    ? printIdentifier(table)
    : `${printIdentifier(database)}.${printIdentifier(table)}`;

const NEEDS_ESCAPE = /['\\]/;

export function printLiteral(value: Value): string {
  if (value === null) return 'NULL';
  if (typeof value === 'number') return String(value);
  if (!NEEDS_ESCAPE.test(value)) return `'${value}'`;
  return `'${value.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
}

const FUNCTIONS = {
  default: 'DEFAULT',
  now: 'NOW()',
  today: 'CURDATE()',
  'last-id': 'LAST_INSERT_ID()',
  database: 'DATABASE()',
} as const;

export const printValueExpr = (
  value: ValueExpr | SelectValues['columns'][number]['value'],
): string => {
  if (typeof value === 'number' && !Number.isInteger(value)) return `${value}e0`;
  return typeof value === 'object' && value !== null ? FUNCTIONS[value.is] : printLiteral(value);
};

/** Formats a selected value, omitting the alias if it equals the default column title. */
export function printAliasedValue({ value, as }: SelectValues['columns'][number]): string {
  const text = printValueExpr(value);
  return as === (typeof value === 'string' ? value : text)
    ? text
    : `${text} AS ${printIdentifier(as)}`;
}
