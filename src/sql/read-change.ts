import type { RowSelection } from '../sim/database/statements/select.ts';
import type {
  ArithmeticExpr,
  Assignment,
  Statement,
} from '../sim/database/statements/statement.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { MAX_TABLE_COLUMNS } from '../sim/database/statements/table.ts';
import {
  childIn,
  childrenIn,
  isNode,
  type Node,
  onlyFields,
  refuseSql,
  unsupported,
} from './ast.ts';
import { parseValueExpr } from './read-given.ts';
import { readLimit, readOrder } from './read-order.ts';
import { readTerm } from './read-term.ts';
import {
  functionOf,
  isLiteral,
  readColumn,
  readName,
  readSource,
  readTable,
  readValue,
} from './read-value.ts';
import { readWhere } from './read-where.ts';
import { DEFAULT_VALUE } from './rewrite.ts';

const MAX_ROWS_PER_INSERT = 200;

export function readInsert(node: Node): Statement {
  const understood = ['type', 'table', 'columns', 'values', 'set', 'prefix', 'on_duplicate_update'];
  onlyFields(node, understood);
  const table = readTable(node, 'table');
  return { kind: 'insert', table, ...readInserted(node), onDuplicate: readMode(node, table) };
}

type Insert = Extract<Statement, { readonly kind: 'insert' }>;

function readInserted(node: Node): Pick<Insert, 'columns' | 'rows'> {
  if (Array.isArray(node['set'])) {
    const set = childrenIn(node, 'set');
    const columns = readColumns(set.map((each) => each['column']));
    return { columns, rows: [set.map((each) => parseValueExpr(childIn(each, 'value')))] };
  }
  const values = childIn(node, 'values');
  if (values['type'] !== 'values') return unsupported('INSERT … SELECT', 'use VALUES');
  return { columns: readColumns(node['columns']), rows: readRows(childrenIn(values, 'values')) };
}

/** What becomes of rows whose keys are there already. */
function readMode(node: Node, table: TableName): Insert['onDuplicate'] {
  const update = node['on_duplicate_update'];
  const ignores = String(node['prefix']).startsWith('ignore');
  if (node['type'] === 'replace') return 'replace';
  if (!isNode(update)) return ignores ? 'ignore' : [];
  if (ignores) return unsupported('IGNORE with ON DUPLICATE KEY UPDATE', 'use one of them');
  return readSet(update, table);
}

function readColumns(columns: unknown): readonly string[] | null {
  if (!Array.isArray(columns)) return null;
  if (columns.length > MAX_TABLE_COLUMNS)
    return refuseSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS}.`);
  return columns.map((column) => readName(column, 'column'));
}

function readRows(lists: readonly Node[]): Insert['rows'] {
  if (lists.length > MAX_ROWS_PER_INSERT) {
    return refuseSql(
      `Too many rows: the limit is ${MAX_ROWS_PER_INSERT} per INSERT. Split it into several statements.`,
    );
  }
  return lists.map((list) => {
    const row = childrenIn(list, 'value');
    if (row.length > MAX_TABLE_COLUMNS)
      return refuseSql(`Too many values: the limit is ${MAX_TABLE_COLUMNS} per row.`);
    return row.map(parseValueExpr);
  });
}

export function readUpdate(node: Node): Statement {
  onlyFields(node, ['type', 'table', 'set', 'where', 'orderby', 'limit']);
  const { table, scope } = readSource(node, 'table');
  return { kind: 'update', table, set: readSet(node, scope), ...parseRowSelection(node, scope) };
}

export function readDelete(node: Node): Statement {
  onlyFields(node, ['type', 'table', 'from', 'where', 'orderby', 'limit']);
  // What stands between DELETE and FROM.
  if (childrenIn(node, 'table').length > 1)
    return unsupported('JOIN', 'delete from one table at a time');
  const { table, scope } = readSource(node, 'from');
  return { kind: 'delete', table, ...parseRowSelection(node, scope) };
}

/** Which rows are changed, in what order, and how many at most. */
function parseRowSelection(node: Node, scope: TableName): Omit<RowSelection, 'table'> {
  const order = childrenIn(node, 'orderby').map((part) => readOrder(part, [], scope));
  const { limit, offset } = readLimit(node);
  if (offset !== undefined)
    return unsupported('OFFSET in UPDATE or DELETE', 'use a narrower WHERE clause');
  return {
    where: readWhere(node, scope),
    ...(order.length > 0 ? { order } : {}),
    ...(limit === null ? {} : { limit }),
  };
}

function readSet(node: Node, table: TableName): readonly Assignment[] {
  const assignments = childrenIn(node, 'set');
  if (assignments.length > MAX_TABLE_COLUMNS)
    return refuseSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS}.`);
  return assignments.map((each) => readAssignment(each, table));
}

function readAssignment(node: Node, table: TableName): Assignment {
  onlyFields(node, ['column', 'value', 'table']);
  const column = readColumn(
    { type: 'column_ref', table: node['table'], column: node['column'] },
    table,
  );
  const value = childIn(node, 'value');
  if (isLiteral(value)) return { column, value: parseValueExpr(value) };
  if (value['type'] === 'column_ref' && value['column'] !== DEFAULT_VALUE)
    return { column, of: readColumn(value, table), plus: 0 };
  const operand = (each: Node): ArithmeticExpr => {
    if (each['type'] === 'column_ref') return { of: readColumn(each, table) };
    if (functionOf(each) !== 'VALUES') return readValue(each);
    const [inserted] = childrenIn(childIn(each, 'args'), 'value');
    return { inserted: readColumn(inserted ?? {}, table) };
  };
  const isTerm =
    /^(?:bi|u)nary_expr$/.test(String(value['type'])) || functionOf(value) === 'VALUES';
  return isTerm
    ? plainest(column, readTerm(value, operand))
    : { column, value: parseValueExpr(value) };
}

const isNumber = (term: ArithmeticExpr): term is number | string =>
  typeof term === 'number' || (typeof term === 'string' && /^-?\d{1,19}\.\d{1,19}$/.test(term));

/** VALUES(…) alone and `column ± number`, which are most of what is asked, have forms of their own. */
function plainest(column: string, term: ArithmeticExpr): Assignment {
  if (typeof term !== 'object' || term === null) return { column, value: term };
  if ('inserted' in term) return { column, ...term };
  if (!('op' in term) || (term.op !== '+' && term.op !== '-')) return { column, term };
  const { op, left, right } = term;
  const [base, amount] = op === '+' && isNumber(left) ? [right, left] : [left, right];
  if (typeof base !== 'object' || base === null || !('of' in base) || !isNumber(amount))
    return { column, term };
  return { column, of: base.of, plus: op === '-' ? negative(amount) : amount };
}

function negative(number: number | string): number | string {
  if (typeof number === 'number') return 0 - number;
  return number.startsWith('-') ? number.slice(1) : `-${number}`;
}
