import type { Value } from '../sim/database/ids.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  childNodes,
  isAstNode,
  rejectSql,
  rejectUnknownFields,
  rejectUnsupported,
  stringField,
} from './ast.ts';
import { evaluateConstant, isArithmetic, parseArithmetic } from './parse-arithmetic.ts';

const MAX_IDENTIFIER_LENGTH = 64;
const MAX_STRING_LENGTH = 2_000;

/** A literal: a whole number, a text in quotes, TRUE, FALSE or NULL. */
export function parseLiteral(node: AstNode): Value {
  if (isLiteral(node)) rejectUnknownFields(flattenSuffix(node), ['type', 'value']);
  if (isArithmetic(node)) return evaluateConstant(parseArithmetic(node, parseLiteral), 'stored');
  switch (node['type']) {
    case 'null':
      return null;
    case 'number':
    case 'bigint':
      return parseNumber(node['value']);
    case 'single_quote_string':
    case 'double_quote_string':
      return unescapeString(stringField(node, 'value') ?? '', node['type']);
    case 'bool':
      return Number(node['value']);
    case 'column_ref':
      return rejectSql(
        `${columnNameOf(node)} is not a value. If it is text, put it in quotes: '${columnNameOf(node)}'. A column can be used as a value only in SET.`,
      );
    default:
      return rejectUnsupported(describeNode(node), 'use a literal value');
  }
}

const NODE_TYPE_LABELS: Readonly<Record<string, string>> = {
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
export function describeNode(node: AstNode): string {
  if ('ast' in node) return 'A subquery';
  if (typeof node['operator'] === 'string' && !isArithmetic(node))
    return `This use of ${node['operator']}`;
  const functionName = calledFunctionName(node);
  return functionName === null
    ? (NODE_TYPE_LABELS[String(node['type'])] ?? 'This kind of value')
    : `${functionName}()`;
}

/** The name of a function that is called; null where none is. */
export function calledFunctionName(node: AstNode): string | null {
  if (node['type'] === 'aggr_func') return stringField(node, 'name')?.toUpperCase() ?? null;
  if (node['type'] !== 'function' || !isAstNode(node['name'])) return null;
  const [name] = childNodes(node['name'], 'name');
  return name === undefined ? null : (stringField(name, 'value')?.toUpperCase() ?? null);
}

const LITERAL_TYPES = 'null bool number bigint single_quote_string double_quote_string'.split(' ');

export const isLiteral = (node: AstNode): boolean => LITERAL_TYPES.includes(String(node['type']));

/** The parser keeps COLLATE of a text in a part of its own. */
const flattenSuffix = ({ suffix, ...node }: AstNode): AstNode =>
  isAstNode(suffix) ? { ...node, ...suffix } : node;

/** One with a fraction stays text, digit by digit: numbers in a run are whole, so that they are exact. */
function parseNumber(value: unknown): number | string {
  const number = Number(value);
  if (Number.isSafeInteger(number)) return number + 0;
  if (/^-?\d+\.\d+$/.test(String(value))) return String(value);
  const max = Number.MAX_SAFE_INTEGER;
  return rejectSql(
    Number.isInteger(number)
      ? `${String(value)} is too large: the maximum is ${max}.`
      : `${String(value)} is not a whole number: write one without a fraction.`,
  );
}

const ESCAPE_SEQUENCES: Readonly<Record<string, string>> = {
  0: '\0',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
};

/** The parser leaves doubled quotes as they were typed, and what follows a backslash but for line breaks and tabs. */
function unescapeString(raw: string, type: string): string {
  const escapePattern = type === 'single_quote_string' ? /\\(.)|'(')/gs : /\\(.)|"(")/gs;
  const text = raw.replace(escapePattern, (_, escaped?: string, quote = '') =>
    escaped === undefined ? quote : (ESCAPE_SEQUENCES[escaped] ?? escaped),
  );
  if (text.length <= MAX_STRING_LENGTH) return text;
  return rejectSql(`This string is too long: the limit is ${MAX_STRING_LENGTH} characters.`);
}

/** A name, of a table, column or database. */
export function parseIdentifier(value: unknown, objectType: string): string {
  if (typeof value !== 'string' || value === '')
    return rejectSql(`The name of the ${objectType} is missing.`);
  if (value.length <= MAX_IDENTIFIER_LENGTH) return value;
  return rejectSql(
    `The name ${value.slice(0, 12)}… is longer than ${MAX_IDENTIFIER_LENGTH} characters: shorten it.`,
  );
}

/** The only table of a list, and what its columns may have before their names: it, or its alias. */
export function parseTableWithAlias(
  node: AstNode,
  field: string,
): { readonly table: TableName; readonly scope: TableName } {
  const [source, another] = childNodes(node, field);
  if (source === undefined) return rejectSql('The table name is missing.');
  if (another !== undefined) return rejectUnsupported('JOIN', 'read or write one table at a time');
  rejectUnknownFields(source, ['db', 'table', 'addition', 'as']);
  const database = source['db'] ? parseIdentifier(source['db'], 'database') : null;
  const table = { database, table: parseIdentifier(source['table'], 'table') };
  const scope = source['as']
    ? { database: null, table: parseIdentifier(source['as'], 'table') }
    : table;
  return { table, scope };
}

/** The only table of a list, and nothing more than its name. */
export function parseTableName(node: AstNode, field: string): TableName {
  const { table, scope } = parseTableWithAlias(node, field);
  return scope === table ? table : rejectUnsupported('AS', 'use the name without an alias');
}

/**
 * Whether something can be meant as a column. To MySQL a name in double quotes is a text, to others a
 * column; where a column has to stand a text would be of no use.
 */
export const isColumnRef = (node: AstNode): boolean =>
  node['type'] === 'column_ref' || node['type'] === 'double_quote_string';

/** A column's name, plain or with that of the statement's own table before it. */
export function parseColumnRef(node: AstNode, { table }: TableName): string {
  if (node['type'] === 'double_quote_string') return parseIdentifier(parseLiteral(node), 'column');
  if (node['type'] !== 'column_ref') {
    return isLiteral(node)
      ? rejectSql('Expected a column name, but found a value.')
      : rejectUnsupported(describeNode(node), 'use a plain column name');
  }
  rejectUnknownFields(node, ['type', 'table', 'column']);
  const qualifier = tableQualifierOf(node);
  if (qualifier !== null && qualifier.toLowerCase() !== table.toLowerCase()) {
    return rejectSql(
      `${qualifier} is not a table in this statement: use ${table}, or leave out the prefix.`,
    );
  }
  return columnNameOf(node);
}

/** What stands before a column's name, in backquotes or not. */
export function tableQualifierOf(node: AstNode): string | null {
  const qualifier = node['table'];
  return isAstNode(qualifier) ? stringField(qualifier, 'value') : stringField(node, 'table');
}

const columnNameOf = (node: AstNode): string => parseIdentifier(node['column'], 'column');
