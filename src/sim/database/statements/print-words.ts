import type { Value } from '../ids.ts';
import type { ValueExpr, Values } from './statement.ts';
import type { TableName } from './table.ts';

/** Words of SQL that are likely as names; quoted, any name is one. */
const BARE_IDENTIFIER = /^[a-z_][a-z0-9_]*$/i;
const RESERVED = new Set(
  'add all and as asc between by case check column create cross database databases default delete desc distinct drop else end exists from group having if in index insert int into is join key left like limit not null on or order outer primary right rollback select set show start table tables then to union update use using values when where with'.split(
    ' ',
  ),
);

/** A name as SQL writes it: in backquotes where it needs them. */
export const name = (text: string): string =>
  BARE_IDENTIFIER.test(text) && !RESERVED.has(text.toLowerCase())
    ? text
    : `\`${text.replaceAll('`', '``')}\``;

export const tableText = ({ database, table }: TableName): string =>
  database === null ? name(table) : `${name(database)}.${name(table)}`;

export function literal(value: Value): string {
  if (value === null) return 'NULL';
  if (typeof value === 'number') return String(value);
  return `'${value.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
}

const FUNCTIONS = {
  default: 'DEFAULT',
  now: 'NOW()',
  today: 'CURDATE()',
  'last-id': 'LAST_INSERT_ID()',
  database: 'DATABASE()',
} as const;

export const printValueExpr = (value: ValueExpr | Values['columns'][number]['value']): string =>
  typeof value === 'object' && value !== null ? FUNCTIONS[value.is] : literal(value);

/** A value with its alias, unless that is how it is written. */
export function valueText({ value, as }: Values['columns'][number]): string {
  const text = printValueExpr(value);
  return as === (typeof value === 'string' ? value : text) ? text : `${text} AS ${name(as)}`;
}
