import type { Value } from '../sim/database/ids.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import {
  childrenIn,
  isNode,
  type Node,
  onlyFields,
  refuseSql,
  textIn,
  unsupported,
} from './ast.ts';
import { constantOf, isArithmetic, readTerm } from './read-term.ts';

const LONGEST_NAME = 64;
const LONGEST_TEXT = 2_000;

/** A literal: a whole number, a text in quotes, TRUE, FALSE or NULL. */
export function readValue(node: Node): Value {
  if (isLiteral(node)) onlyFields(nodeWithSuffix(node), ['type', 'value']);
  if (isArithmetic(node)) return constantOf(readTerm(node, readValue), 'stored');
  switch (node['type']) {
    case 'null':
      return null;
    case 'number':
    case 'bigint':
      return readNumber(node['value']);
    case 'single_quote_string':
    case 'double_quote_string':
      return readText(textIn(node, 'value') ?? '', node['type']);
    case 'bool':
      return Number(node['value']);
    case 'column_ref':
      return refuseSql(
        `${nameOf(node)} is not a value. If it is text, put it in quotes: '${nameOf(node)}'. A column can be used as a value only in SET.`,
      );
    default:
      return unsupported(nodeTitle(node), 'use a literal value');
  }
}

const KINDS: Readonly<Record<string, string>> = {
  param: 'A parameter',
  var: 'A variable',
  origin: 'A parameter',
  binary_expr: 'Arithmetic',
  unary_expr: 'Arithmetic',
  assign: 'A user variable',
  case: 'CASE',
  cast: 'CAST',
  interval: 'INTERVAL',
  expr_list: 'A list in parentheses',
};

/** What a part of a statement is called where it cannot be taken. */
export function nodeTitle(node: Node): string {
  if ('ast' in node) return 'A subquery';
  if (typeof node['operator'] === 'string' && !isArithmetic(node))
    return `This use of ${node['operator']}`;
  const called = functionOf(node);
  return called === null ? (KINDS[String(node['type'])] ?? 'This kind of value') : `${called}()`;
}

/** The name of a function that is called; null where none is. */
export function functionOf(node: Node): string | null {
  if (node['type'] === 'aggr_func') return textIn(node, 'name')?.toUpperCase() ?? null;
  if (node['type'] !== 'function' || !isNode(node['name'])) return null;
  const [name] = childrenIn(node['name'], 'name');
  return name === undefined ? null : (textIn(name, 'value')?.toUpperCase() ?? null);
}

const LITERALS = 'null bool number bigint single_quote_string double_quote_string'.split(' ');

export const isLiteral = (node: Node): boolean => LITERALS.includes(String(node['type']));

/** The parser keeps COLLATE of a text in a part of its own. */
const nodeWithSuffix = ({ suffix, ...node }: Node): Node =>
  isNode(suffix) ? { ...node, ...suffix } : node;

/** One with a fraction stays text, digit by digit: numbers in a run are whole, so that they are exact. */
function readNumber(value: unknown): number | string {
  const number = Number(value);
  if (Number.isSafeInteger(number)) return number + 0;
  if (/^-?\d+\.\d+$/.test(String(value))) return String(value);
  const max = Number.MAX_SAFE_INTEGER;
  return refuseSql(
    Number.isInteger(number)
      ? `${String(value)} is too large: the maximum is ${max}.`
      : `${String(value)} is not a whole number: write one without a fraction.`,
  );
}

const ESCAPED: Readonly<Record<string, string>> = { 0: '\0', Z: '\x1a', '%': '\\%', _: '\\_' };

/** The parser leaves doubled quotes as they were typed, and what follows a backslash but for line breaks and tabs. */
function readText(raw: string, type: string): string {
  const doubled = type === 'single_quote_string' ? /\\(.)|'(')/gs : /\\(.)|"(")/gs;
  const text = raw.replace(doubled, (_, escaped?: string, quote = '') =>
    escaped === undefined ? quote : (ESCAPED[escaped] ?? escaped),
  );
  if (text.length <= LONGEST_TEXT) return text;
  return refuseSql(`This string is too long: the limit is ${LONGEST_TEXT} characters.`);
}

/** A name, of a table, column or database. */
export function readName(value: unknown, what: string): string {
  if (typeof value !== 'string' || value === '')
    return refuseSql(`The name of the ${what} is missing.`);
  if (value.length <= LONGEST_NAME) return value;
  return refuseSql(
    `The name ${value.slice(0, 12)}… is longer than ${LONGEST_NAME} characters: shorten it.`,
  );
}

/** The only table of a list, and what its columns may have before their names: it, or its alias. */
export function readSource(
  node: Node,
  field: string,
): { readonly table: TableName; readonly scope: TableName } {
  const [source, another] = childrenIn(node, field);
  if (source === undefined) return refuseSql('The table name is missing.');
  if (another !== undefined) return unsupported('JOIN', 'read or write one table at a time');
  onlyFields(source, ['db', 'table', 'addition', 'as']);
  const database = source['db'] ? readName(source['db'], 'database') : null;
  const table = { database, table: readName(source['table'], 'table') };
  const scope = source['as'] ? { database: null, table: readName(source['as'], 'table') } : table;
  return { table, scope };
}

/** The only table of a list, and nothing more than its name. */
export function readTable(node: Node, field: string): TableName {
  const { table, scope } = readSource(node, field);
  return scope === table ? table : unsupported('AS', 'use the name without an alias');
}

/**
 * Whether something can be meant as a column. To MySQL a name in double quotes is a text, to others a
 * column; where a column has to stand a text would be of no use.
 */
export const isColumn = (node: Node): boolean =>
  node['type'] === 'column_ref' || node['type'] === 'double_quote_string';

/** A column's name, plain or with that of the statement's own table before it. */
export function readColumn(node: Node, { table }: TableName): string {
  if (node['type'] === 'double_quote_string') return readName(readValue(node), 'column');
  if (node['type'] !== 'column_ref') {
    return isLiteral(node)
      ? refuseSql('Expected a column name, but found a value.')
      : unsupported(nodeTitle(node), 'use a plain column name');
  }
  onlyFields(node, ['type', 'table', 'column']);
  const owner = ownerOf(node);
  if (owner !== null && owner.toLowerCase() !== table.toLowerCase()) {
    return refuseSql(
      `${owner} is not a table in this statement: use ${table}, or leave out the prefix.`,
    );
  }
  return nameOf(node);
}

/** What stands before a column's name, in backquotes or not. */
export function ownerOf(node: Node): string | null {
  const owner = node['table'];
  return isNode(owner) ? textIn(owner, 'value') : textIn(node, 'table');
}

const nameOf = (node: Node): string => readName(node['column'], 'column');
