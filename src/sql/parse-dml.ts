import { MAX_ROWS } from '../scenario/statements/value-schema.ts';
import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import { printTableName } from '../sim/database/statements/print-tokens.ts';
import type { ArithmeticExpr, RowSelection } from '../sim/database/statements/select.ts';
import type { Assignment, Statement } from '../sim/database/statements/statement.ts';
import { isSameName, MAX_TABLE_COLUMNS, type TableName } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  callArguments,
  calledFunctionName,
  childNodes,
  isAstNode,
  requireChild,
  withFields,
} from './ast.ts';
import { isConstant } from './expressions/comparison.ts';
import { isArithmetic, parseArithmetic } from './parse-arithmetic.ts';
import { parseLimit, parseOrderByItem } from './parse-order-limit.ts';
import {
  isLiteral,
  parseColumnRef,
  parseLiteral,
  parseName,
  parseTableName,
  parseTableWithAlias,
  parseValueExpr,
} from './parse-primitives.ts';
import { parseWhere } from './parse-where.ts';
import { DEFAULT_PLACEHOLDER } from './rewrite.ts';

export function parseInsert(node: AstNode): Statement {
  const table = parseTableName(node, 'table');
  return {
    kind: 'insert',
    table,
    ...parseInsertedData(node, table),
    onDuplicate: parseOnDuplicate(node, table),
  };
}

type Insert = Extract<Statement, { readonly kind: 'insert' }>;

function parseInsertedData(
  node: AstNode,
  table: TableName,
): Pick<Insert, 'columns' | 'rows' | 'isComplete'> {
  if (Array.isArray(node['set'])) {
    const set = assignmentsOf(node);
    const columns = set.map((each) => parseAssignedColumn(each, table));
    return { columns, rows: [set.map((each) => parseValueExpr(requireChild(each, 'value')))] };
  }
  const values = requireChild(node, 'values');
  if (values['type'] !== 'values') return rejectUnsupported('INSERT … SELECT', 'use VALUES');
  const columns = parseColumnList(node['columns']);
  const rows = parseRows(childNodes(values, 'values'));
  // `VALUES ()` has been rewritten to a single DEFAULT.
  const isEmpty = rows.every((row) => JSON.stringify(row) === '[{"is":"default"}]');
  return { columns, rows, ...(columns === null && !isEmpty && { isComplete: true }) };
}

function parseOnDuplicate(node: AstNode, table: TableName): Insert['onDuplicate'] {
  const hasIgnore = String(node['prefix']).startsWith('ignore');
  if (node['type'] === 'replace')
    return hasIgnore ? rejectSql('REPLACE has no IGNORE option: leave it out.') : 'replace';
  const update = node['on_duplicate_update'];
  if (!isAstNode(update)) return hasIgnore ? 'ignore' : [];
  if (hasIgnore) return rejectUnsupported('IGNORE with ON DUPLICATE KEY UPDATE', 'use one of them');
  return parseSetClause(update, table);
}

const parseColumnList = (names: unknown): readonly string[] | null =>
  Array.isArray(names) ? withinColumnLimit(names).map((name) => parseName(name, 'column')) : null;

function parseRows(lists: readonly AstNode[]): Insert['rows'] {
  if (lists.length > MAX_ROWS) {
    return rejectSql(
      `Too many rows: the limit is ${MAX_ROWS} per INSERT. Split it into several statements.`,
    );
  }
  return lists.map((list) => {
    const row = childNodes(list, 'value');
    if (row.length > MAX_TABLE_COLUMNS)
      return rejectSql(`Too many values: the limit is ${MAX_TABLE_COLUMNS} per row.`);
    return row.map(parseValueExpr);
  });
}

export function parseUpdate(node: AstNode): Statement {
  const { table, scope } = parseTableWithAlias(node, 'table');
  return {
    kind: 'update',
    table,
    set: parseSetClause(node, scope),
    ...parseRowSelection(node, scope),
  };
}

export function parseDelete(node: AstNode): Statement {
  const { table, scope } = parseTableWithAlias(node, 'from');
  // The `table` field lists the tables between DELETE and FROM. If there are none, the parser
  // library fills it with a copy of the FROM clause, marked as an `addition`.
  const target = parseTableWithAlias(node, 'table').table;
  const isImplicit = childNodes(node, 'table')[0]?.['addition'];
  const isOtherDatabase = target.database !== null && target.database !== table.database;
  if (!isImplicit && (isOtherDatabase || !isSameName(target.table, scope.table)))
    return rejectSql(`${printTableName(target)} is not in the FROM clause: use ${scope.table}.`);
  return { kind: 'delete', table, ...parseRowSelection(node, scope) };
}

/** Parses the WHERE, ORDER BY and LIMIT clauses of an UPDATE or DELETE. */
function parseRowSelection(node: AstNode, scope: TableName): Omit<RowSelection, 'table'> {
  const order = childNodes(node, 'orderby').map((part) => parseOrderByItem(part, [], scope));
  const { limit, offset } = parseLimit(node);
  if (offset !== undefined)
    return rejectUnsupported('OFFSET in UPDATE or DELETE', 'use a narrower WHERE clause');
  return {
    where: parseWhere(node, scope),
    ...(order.length > 0 ? { order } : {}),
    ...(limit === null ? {} : { limit }),
  };
}

function withinColumnLimit<T>(columns: readonly T[]): readonly T[] {
  if (columns.length <= MAX_TABLE_COLUMNS) return columns;
  return rejectSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS}.`);
}

const assignmentsOf = (node: AstNode) => withinColumnLimit(childNodes(node, 'set'));

const parseSetClause = (node: AstNode, table: TableName): readonly Assignment[] =>
  assignmentsOf(node).map((each) => parseAssignment(each, table));

const parseAssignedColumn = (assignment: AstNode, table: TableName): string =>
  parseColumnRef(withFields(assignment, { type: 'column_ref' }), table);

function parseAssignment(node: AstNode, table: TableName): Assignment {
  const column = parseAssignedColumn(node, table);
  const value = requireChild(node, 'value');
  if (isLiteral(value)) return { column, value: parseValueExpr(value) };
  if (value['type'] === 'column_ref' && value['column'] !== DEFAULT_PLACEHOLDER)
    return { column, of: parseColumnRef(value, table), plus: 0 };
  const operand = (each: AstNode): ArithmeticExpr => {
    if (each['type'] === 'column_ref') return { of: parseColumnRef(each, table) };
    if (calledFunctionName(each) !== 'VALUES') return parseLiteral(each);
    const [inserted, another] = callArguments(each);
    if (!inserted || another) return rejectSql('VALUES() takes one column.');
    return { inserted: parseColumnRef(inserted, table) };
  };
  return isArithmetic(value) || calledFunctionName(value) === 'VALUES'
    ? simplifyAssignment(column, parseArithmetic(value, operand))
    : { column, value: parseValueExpr(value) };
}

const isNumber = (term: ArithmeticExpr): term is number | string =>
  typeof term === 'number' || (typeof term === 'string' && /^-?\d{1,19}\.\d{1,19}$/.test(term));

/**
 * Converts the most common assignments, a bare `VALUES(column)` and `column ± number`, to their
 * dedicated forms. Any other assignment keeps its expression tree.
 */
function simplifyAssignment(column: string, term: ArithmeticExpr): Assignment {
  if (isConstant(term)) return { column, value: term };
  if ('inserted' in term) return { column, ...term };
  if (!('op' in term) || (term.op !== '+' && term.op !== '-')) return { column, term };
  const { op, left, right } = term;
  const [base, amount] = op === '+' && isNumber(left) ? [right, left] : [left, right];
  if (isConstant(base) || !('of' in base) || !isNumber(amount) || amount === 0)
    return { column, term };
  return { column, of: base.of, plus: op === '-' ? negate(amount) : amount };
}

function negate(number: number | string): number | string {
  if (typeof number === 'number') return 0 - number;
  return number.startsWith('-') ? number.slice(1) : `-${number}`;
}
