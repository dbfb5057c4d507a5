import { printIdentifier, printLiteral, printTableName } from './print-tokens.ts';
import type {
  ArithmeticExpr,
  ColumnComparison,
  ExpressionComparison,
  OrCondition,
  OrderByItem,
  RowSelection,
  Select,
  SelectItem,
  WhereCondition,
} from './select.ts';

export function printSelect(select: Select): string {
  const { table, columns, where: conditions, order = [], limit, offset } = select;
  const distinct = select.distinct ? 'DISTINCT ' : '';
  const from = `${printSelectList(columns)} FROM ${printTableName(table)}${printWhere(conditions)}`;
  return `SELECT ${distinct}${from}${printOrderBy(order, select)}${printLimit(limit, offset)}${printLockClause(select)}`;
}

const LOCK_CLAUSES = { update: ' FOR UPDATE', share: ' LOCK IN SHARE MODE' } as const;

const printLockClause = ({ lock }: Select): string => (lock ? LOCK_CLAUSES[lock] : '');

const printOrderBy = (
  order: readonly OrderByItem[],
  select: Pick<Select, 'columns' | 'table'>,
): string =>
  order.length === 0
    ? ''
    : ` ORDER BY ${order.map((each) => printOrderItem(each, select)).join(', ')}`;

/** Formats the WHERE, ORDER BY and LIMIT clauses of an UPDATE or DELETE. */
export function printRowSelection({
  table,
  where: conditions,
  order = [],
  limit,
}: RowSelection): string {
  const by = printOrderBy(order, { columns: 'all', table });
  return `${printWhere(conditions)}${by}${printLimit(limit ?? null, undefined)}`;
}

export function printArithmetic(term: ArithmeticExpr, isInner = false): string {
  if (typeof term === 'string' && /^-?\d+\.\d+$/.test(term)) return term;
  if (typeof term !== 'object' || term === null) return printLiteral(term);
  if ('of' in term) return printIdentifier(term.of);
  if ('inserted' in term) return `VALUES(${printIdentifier(term.inserted)})`;
  const text = `${printArithmetic(term.left, true)} ${term.op} ${printArithmetic(term.right, true)}`;
  return isInner ? `(${text})` : text;
}

function printSelectList(columns: Select['columns']): string {
  if (columns === 'all') return '*';
  return columns === 'count' ? 'COUNT(*)' : columns.map(printSelectItem).join(', ');
}

function printSelectItem(output: SelectItem): string {
  if (typeof output === 'string') return printIdentifier(output);
  if ('all' in output) return '*';
  const text = printExpression(output);
  return output.as === undefined ? text : `${text} AS ${printIdentifier(output.as)}`;
}

type Expression = Exclude<SelectItem, string | { readonly all: true }>;

function printExpression(output: Expression): string {
  if ('value' in output) return printLiteral(output.value);
  if (!('of' in output)) return printIdentifier(output.column);
  const { of, column, distinct } = output;
  const argument = column === null ? '*' : printIdentifier(column);
  return `${of.toUpperCase()}(${distinct ? 'DISTINCT ' : ''}${argument})`;
}

/**
 * Formats an ORDER BY item. The column is qualified with its table if a select alias has the same
 * name, because the alias would take precedence.
 */
function printOrderItem(
  { by, descending }: OrderByItem,
  { columns, table }: Pick<Select, 'columns' | 'table'>,
): string {
  const isShadowedByAlias =
    typeof columns !== 'string' &&
    columns.some((output) => typeof output !== 'string' && 'as' in output && output.as === by);
  const column = isShadowedByAlias
    ? `${printIdentifier(table.table)}.${printIdentifier(by)}`
    : printIdentifier(by);
  return descending ? `${column} DESC` : column;
}

/** MySQL does not allow OFFSET without LIMIT, so a very large limit is printed if there is none. */
function printLimit(limit: number | null, offset: number | undefined): string {
  if (offset !== undefined) return ` LIMIT ${limit ?? Number.MAX_SAFE_INTEGER} OFFSET ${offset}`;
  return limit === null ? '' : ` LIMIT ${limit}`;
}

/**
 * Formats a WHERE clause with a leading space, or returns an empty string if there are no
 * conditions.
 */
function printWhere(conditions: readonly WhereCondition[]): string {
  const [first, second] = conditions;
  if (first === undefined) return '';
  if (second !== undefined) return ` WHERE ${printAnd(conditions)}`;
  return ` WHERE ${first.is === 'any' ? printOr(first, false) : printCondition(first)}`;
}

const printAnd = (conditions: readonly WhereCondition[]): string =>
  conditions.length === 0 ? 'TRUE' : conditions.map(printCondition).join(' AND ');

function printCondition(condition: WhereCondition): string {
  if (condition.is === 'any') return printOr(condition, true);
  if (condition.is === 'compare') return printComparison(condition);
  const column = printIdentifier(condition.column);
  if (!('value' in condition)) return `${column} IS ${condition.is === 'null' ? '' : 'NOT '}NULL`;
  return `${column} ${condition.is.toUpperCase().replace('-', ' ')} ${printOperand(condition)}`;
}

const printOperand = (condition: Pick<ColumnComparison, 'value' | 'isNumber'>): string =>
  condition.isNumber ? `${condition.value}` : printLiteral(condition.value);

function printComparison({ left, op, right }: ExpressionComparison): string {
  if (right === null && op.endsWith('<=>'))
    return `${printArithmetic(left)} IS ${op === '<=>' ? '' : 'NOT '}NULL`;
  const text = `${printArithmetic(left)} ${op.replace('not ', '')} ${printArithmetic(right)}`;
  return op === 'not <=>' ? `NOT (${text})` : text;
}

function printOr({ of }: OrCondition, parenthesize: boolean): string {
  if (of.length === 0) return 'FALSE';
  const list = printInList(of);
  if (list !== null) return list;
  const text = of.map(printAnd).join(' OR ');
  return parenthesize ? `(${text})` : text;
}

/**
 * Formats the alternatives as an IN list if they are all equality tests on the same column.
 * Otherwise returns null.
 */
function printInList(alternatives: OrCondition['of']): string | null {
  const values: string[] = [];
  let column: string | null = null;
  for (const [condition, second] of alternatives) {
    if (condition?.is !== '=' || second !== undefined) return null;
    column ??= condition.column;
    if (condition.column !== column) return null;
    values.push(printOperand(condition));
  }
  return column === null ? null : `${printIdentifier(column)} IN (${values.join(', ')})`;
}
