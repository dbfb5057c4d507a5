import { MAX_IDENTIFIER_LENGTH, MAX_STRING_LENGTH } from '../scenario/statements/value-schema.ts';
import type { Value } from '../sim/database/ids.ts';
import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { ValueExpr } from '../sim/database/statements/statement.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  callArguments,
  calledFunctionName,
  childNodes,
  isAstNode,
  stringField,
} from './ast.ts';
import {
  decimalLiteralText,
  evaluateConstant,
  isArithmetic,
  parseArithmetic,
} from './parse-arithmetic.ts';
import { DEFAULT_PLACEHOLDER, isPlaceholder, NULL_SAFE_EQUAL_PLACEHOLDER } from './rewrite.ts';
import { NOW_FUNCTIONS, TODAY_FUNCTIONS } from './text/clock-functions.ts';
import { expandFloat } from './tree/exact-numbers.ts';

export const DATE_LITERAL_TYPES = ['date', 'datetime', 'timestamp'];

/** Parses a number, a quoted string, a date, TRUE, FALSE, NULL, or arithmetic on these. */
export function parseLiteral(node: AstNode): Value {
  if (isArithmetic(node)) return evaluateConstant(parseArithmetic(node, parseLiteral), 'exact');
  if (DATE_LITERAL_TYPES.includes(String(node['type']))) return stringField(node, 'value');
  switch (node['type']) {
    case 'null':
      return null;
    case 'number':
    case 'bigint':
      return parseNumber(node['value']);
    case 'float':
      return expandFloat(parseFloatNode(node));
    case 'single_quote_string':
    case 'double_quote_string':
      return unescapeString(stringField(node, 'value') ?? '', node['type']);
    case 'bool':
      return Number(node['value']);
    case 'column_ref':
      return rejectSql(
        `${columnNameOf(node)} is not a value. If it is text, put it in quotes: '${columnNameOf(node)}'. A column can be used as a value only in SET and WHERE.`,
      );
    default:
      return rejectUnsupported(describeNode(node), 'use a literal value');
  }
}

const NODE_TYPE_LABELS: Readonly<Record<string, string>> = {
  param: 'A parameter',
  var: 'A variable',
  origin: 'A parameter',
  assign: 'A user variable',
  case: 'CASE',
  cast: 'CAST',
  extract: 'EXTRACT',
  interval: 'INTERVAL',
  date: 'This DATE literal',
  timestamp: 'This TIMESTAMP literal',
  time: 'A TIME literal',
  expr_list: 'A list in parentheses',
};

/** Returns a name for an unsupported syntax node, for use in an error message. */
export function describeNode(node: AstNode): string {
  if (
    'ast' in node ||
    /^(?:(?:NOT )?EXISTS|ANY|SOME|ALL)$/.test(calledFunctionName(node) ?? `${node['operator']}`)
  )
    return 'A subquery';
  if (isArithmetic(node)) return 'Arithmetic';
  const operator = stringField(node, 'operator');
  if (operator !== null)
    return /^(?:[&|^~]|<<|>>|->>?|(?:NOT )?(?:REGEXP|RLIKE))$/i.test(operator)
      ? `The operator ${operator.toUpperCase()}`
      : 'A condition used as a value';
  const functionName = calledFunctionName(node);
  return functionName === null
    ? (NODE_TYPE_LABELS[String(node['type'])] ?? 'This kind of value')
    : `${functionName}()`;
}

const LITERAL_TYPES = 'null bool number bigint float single_quote_string double_quote_string'.split(
  ' ',
);

export const isLiteral = (node: AstNode): boolean => LITERAL_TYPES.includes(String(node['type']));

/**
 * Returns an integer as a number and a decimal as a string. Decimals are kept as strings to stay
 * exact, because the simulation uses only integer numbers.
 */
function parseNumber(value: unknown): number | string {
  const number = Number(value);
  if (/^-?\d+\.\d*[1-9]0*$/.test(String(value))) return String(value);
  if (Number.isSafeInteger(number)) return number + 0;
  if (/^-?\d+\.\d+$/.test(String(value))) return String(value);
  const max = Number.MAX_SAFE_INTEGER;
  return rejectSql(
    Number.isInteger(number)
      ? `${String(value)} is too large for Redoscope: the maximum is ${max}.`
      : `${String(value)} is not a whole number: write one without a fraction.`,
  );
}

function parseFloatNode(node: AstNode): number {
  const value = Number(node['value']);
  return Number.isFinite(value) ? value : rejectSql(`${node['value']} is too large for a DOUBLE.`);
}

const ESCAPE_SEQUENCES: Readonly<Record<string, string>> = {
  0: '\0',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
};

/**
 * Decodes doubled quotes and backslash escapes in a string literal. The parser library decodes only
 * line breaks and tabs.
 */
function unescapeString(raw: string, type: string): string {
  const escapePattern = type === 'single_quote_string' ? /\\(.)|'(')/gs : /\\(.)|"(")/gs;
  const text = raw.replace(escapePattern, (_, escaped?: string, quote = '') =>
    escaped === undefined ? quote : (ESCAPE_SEQUENCES[escaped] ?? escaped),
  );
  return checkStringLength(text);
}

export function checkStringLength(text: string): string {
  if (text.length <= MAX_STRING_LENGTH) return text;
  return rejectSql(`This string is too long: the limit is ${MAX_STRING_LENGTH} characters.`);
}

/** Validates and returns an identifier, such as a table, column or database name. */
export function parseIdentifier(value: unknown, objectType: string): string {
  if (typeof value !== 'string' || value === '')
    return rejectSql(`The name of the ${objectType} is missing.`);
  // A backtick inside a quoted name is written twice.
  if (value.length <= MAX_IDENTIFIER_LENGTH) return value.replaceAll('``', '`');
  return rejectSql(
    `The name ${value.slice(0, 12)}… is longer than ${MAX_IDENTIFIER_LENGTH} characters: shorten it.`,
  );
}

/** Parses a name in the syntax tree, where a backtick inside backticks is still doubled. */
export const parseName = (value: unknown, objectType: string): string =>
  parseIdentifier(typeof value === 'string' ? value.replaceAll('``', '`') : value, objectType);

/**
 * Parses a table list that must have exactly one table. `scope` is the name that may qualify its
 * columns: the alias if there is one, and otherwise the table name.
 */
export function parseTableWithAlias(
  node: AstNode,
  field: string,
): { readonly table: TableName; readonly scope: TableName } {
  const [source, another] = childNodes(node, field);
  if (source === undefined) return rejectSql('The table name is missing.');
  if (another !== undefined) return rejectUnsupported('JOIN', 'read or write one table at a time');
  const database = source['db'] ? parseName(source['db'], 'database') : null;
  const table = { database, table: parseName(source['table'], 'table') };
  const scope = source['as'] ? { database: null, table: parseName(source['as'], 'table') } : table;
  return { table, scope };
}

/** Parses a table list that must have exactly one table, without an alias. */
export function parseTableName(node: AstNode, field: string): TableName {
  const { table, scope } = parseTableWithAlias(node, field);
  return scope === table ? table : rejectUnsupported('AS', 'use the name without an alias');
}

/** The table of the statement as which a CHECK's condition is parsed. */
export const CHECK_TABLE = '=check';

/** True if the node is a column's name, or text in double quotes, which other databases read as one. */
export const isColumnRef = (node: AstNode): boolean =>
  node['type'] === 'column_ref' || node['type'] === 'double_quote_string';

/** Parses a column name, optionally qualified with the name of the statement's table. */
export function parseColumnRef(node: AstNode, { table }: TableName): string {
  if (node['type'] === 'double_quote_string') {
    const name = parseIdentifier(parseLiteral(node), 'column');
    // A table definition can use double quotes throughout, because MySQL has no other reading of it.
    if (table === CHECK_TABLE) return name;
    return rejectUnsupported(
      `"${name}" in the place of a column`,
      `MySQL reads it as text, so write \`${name}\` for a column, or '${name}' for text`,
    );
  }
  if (node['type'] !== 'column_ref') {
    return isLiteral(node)
      ? rejectSql('Expected a column name, but found a value.')
      : rejectUnsupported(describeNode(node), 'use a plain column name');
  }
  const qualifier = tableQualifierOf(node);
  if (qualifier !== null && qualifier.toLowerCase() !== table.toLowerCase()) {
    return rejectSql(
      `${qualifier} is not a table in this statement: use ${table}, or leave out the prefix.`,
    );
  }
  return columnNameOf(node);
}

/**
 * Returns the table qualifier of a column reference, whether or not it is in backticks, or null if
 * there is none.
 */
export function tableQualifierOf(node: AstNode): string | null {
  const qualifier = node['table'];
  return isAstNode(qualifier) ? stringField(qualifier, 'value') : stringField(node, 'table');
}

/** Returns the name in a column reference. Rejects other syntax that is parsed as a column. */
export function columnNameOf(node: AstNode): string {
  const name = parseName(node['column'], 'column');
  if (name === DEFAULT_PLACEHOLDER)
    return rejectUnsupported('DEFAULT in an expression', 'use it alone, as a column’s value');
  if (name === NULL_SAFE_EQUAL_PLACEHOLDER)
    return rejectUnsupported('This use of <=>', 'use = and IS NULL');
  return /^0b[01]+$/.test(name) ? rejectUnsupported('A bit literal', 'use a decimal number') : name;
}

/** Functions that are evaluated when the statement executes, not when it is parsed. */
const RUNTIME_FUNCTIONS: Readonly<Record<string, Exclude<ValueExpr, Value>>> = {
  ...Object.fromEntries(NOW_FUNCTIONS.map((name) => [name, { is: 'now' } as const])),
  ...Object.fromEntries(TODAY_FUNCTIONS.map((name) => [name, { is: 'today' } as const])),
  LAST_INSERT_ID: { is: 'last-id' },
};

/** Parses the value that an INSERT or a SET clause assigns to a column. */
export function parseValueExpr(node: AstNode): ValueExpr {
  if (isPlaceholder(node, DEFAULT_PLACEHOLDER)) return { is: 'default' };
  if (node['type'] === 'bool') return node['value'] === true ? 1 : 0;
  if (node['type'] === 'float') return toFloatLiteral(node);
  if (node['type'] !== 'function' || isArithmetic(node))
    return decimalLiteralText(node) ?? parseLiteral(node);
  const name = calledFunctionName(node) ?? '';
  const call = RUNTIME_FUNCTIONS[name] ?? rejectUnsupported(`${name}()`, 'use a literal value');
  if (call.is === 'now' && !/^[0-6]?$/.test(callArguments(node).map(parseLiteral).join()))
    return rejectSql(`${name}() takes a precision from 0 to 6.`);
  // The precision is not kept: the time has microseconds, and a column rounds it to its own type.
  return call;
}

/** Returns the literal that every type of column stores as it would this DOUBLE. */
function toFloatLiteral(node: AstNode): Value {
  const value = parseFloatNode(node);
  // An integer column rounds a DOUBLE's half to even, and a decimal's half up.
  if (Math.abs(value % 1) === 0.5) return value;
  const hasExponent = Math.abs(value) >= 1e15 || (value !== 0 && Math.abs(value) < 1e-15);
  return hasExponent ? value.toExponential().replace('+', '') : parseLiteral(node);
}
