/** Plans and evaluates WHERE conditions that compare two expressions over a row's columns. */

import { err, ok, type Result } from '../../../engine/result.ts';
import { requireKnownEquality, requireKnownOrder } from '../../collation/doubts.ts';
import { type Collation, comparisonKey, isCaseSensitive } from '../../collation/sort-keys.ts';
import { requireExactArithmetic, requireExactColumnPair } from '../../exact/expressions.ts';
import type { Value } from '../../ids.ts';
import { compareArithmetic, evaluateArithmetic, isOrderedAs } from '../../statements/arithmetic.ts';
import { isNumberType, isTextType } from '../../statements/column-type.ts';
import { normalizeDateTime } from '../../statements/date-text.ts';
import { printColumnType } from '../../statements/print-column-type.ts';
import type { ArithmeticExpr, ExpressionComparison } from '../../statements/select.ts';
import { type Column, collationOf, isSameName, type Table } from '../../statements/table.ts';
import { compareValues } from '../order.ts';
import { rowOperands, validateSetExpression } from '../set-expression.ts';

type ValueClass = 'number' | 'text' | 'time';

/** A comparison whose operands have been checked against the table. */
export interface ExpressionFilter extends ExpressionComparison {
  readonly columns: readonly Column[];
  /** How the operands are compared. Text and times occur only as plain columns. */
  readonly as: ValueClass;
  readonly collation: Collation;
  readonly use: 'exact' | 'compared';
}

const valueClassOf = ({ type }: Column): ValueClass =>
  isNumberType(type) ? 'number' : isTextType(type) ? 'text' : 'time';

const isColumnName = (term: ArithmeticExpr): term is { readonly of: string } =>
  typeof term === 'object' && term !== null && 'of' in term;

/** Returns the column that the expression consists of, if it is a plain column. */
const plainColumn = ({ columns }: Table, term: ArithmeticExpr): Column | undefined =>
  columns.find(({ name }) => isColumnName(term) && isSameName(name, term.of));

const describeColumn = ({ name, type }: Column): string => `${name} is ${printColumnType(type)}`;

/** Returns an error message if an operand of the expression is not a number. */
function findNonNumber(table: Table, term: ArithmeticExpr): string | null {
  if (typeof term !== 'object' || term === null) {
    const literal = evaluateArithmetic(term, 'compared', rowOperands([], []));
    return literal.ok ? null : literal.problem;
  }
  if ('op' in term) return findNonNumber(table, term.left) ?? findNonNumber(table, term.right);
  if ('inserted' in term) return 'VALUES() can be used only in ON DUPLICATE KEY UPDATE.';
  const column = plainColumn(table, term);
  return column === undefined || isNumberType(column.type)
    ? null
    : `Column ${describeColumn(column)}, but Redoscope needs numeric columns for arithmetic in a condition.`;
}

function findUnknownColumn(table: Table, { left, right }: ExpressionComparison): string | null {
  for (const term of [left, right]) {
    const found = validateSetExpression(table, term);
    if (found.ok) continue;
    // A bare word on the right is often text whose quotes were forgotten.
    return term === right && isColumnName(term)
      ? `${found.problem} If it is text, put it in quotes: '${term.of}'.`
      : found.problem;
  }
  return null;
}

export function planExpressionFilter(
  table: Table,
  condition: ExpressionComparison,
): Result<ExpressionFilter> {
  const { left, right } = condition;
  const unknown = findUnknownColumn(table, condition);
  if (unknown !== null) return err(unknown);
  const [a, b] = [plainColumn(table, left), plainColumn(table, right)];
  const collation =
    table.exact && a
      ? collationOf(table, table.columns.indexOf(a))
      : [a, b].every((column) => table.collated && !isCaseSensitive(column?.collate));
  const use = table.exact ? 'exact' : 'compared';
  const filter = { ...condition, columns: table.columns, collation, use } as const;
  if (a === undefined || b === undefined || [a, b].every(({ type }) => isNumberType(type))) {
    const problem = findNonNumber(table, left) ?? findNonNumber(table, right);
    if (problem !== null) return err(problem);
    requireExactArithmetic(table, { op: '-', left, right });
    return ok({ ...filter, as: 'number' });
  }
  if (table.exact) requireExactColumnPair(table, a, b);
  if (valueClassOf(a) === valueClassOf(b)) return ok({ ...filter, as: valueClassOf(a) });
  return err(
    `Column ${describeColumn(a)} and ${describeColumn(b)}: Redoscope compares two columns only if both are numbers, text or dates.`,
  );
}

/** Evaluates one side of the comparison for a row. A division by zero yields an error. */
function evaluateSide(
  { columns, as, collation, use }: ExpressionFilter,
  term: ArithmeticExpr,
  row: readonly Value[],
): Result<Value> {
  const operands = rowOperands(columns, row);
  if (as === 'number' || !isColumnName(term)) return evaluateArithmetic(term, use, operands);
  const { value } = operands(term);
  return ok(as === 'text' ? comparisonKey(value, collation) : normalizeDateTime(String(value), 6));
}

export const comparisonDividesByZero = (row: readonly Value[], filter: ExpressionFilter): boolean =>
  [filter.left, filter.right].some((term) => !evaluateSide(filter, term, row).ok);

/** True if the row satisfies the comparison. The result of a division by zero counts as NULL. */
export function matchesExpressionFilter(row: readonly Value[], filter: ExpressionFilter): boolean {
  const { left, op, right, as, columns } = filter;
  const [a = null, b = null] = [left, right].map((term) => {
    const side = evaluateSide(filter, term, row);
    return side.ok ? side.value : null;
  });
  if (as === 'text' && isColumnName(left) && isColumnName(right)) {
    const [x = null, y = null] = [left, right].map((each) => rowOperands(columns, row)(each).value);
    (/^[<>]=?$/.test(op) ? requireKnownOrder : requireKnownEquality)(x, y, filter.collation);
  }
  const order =
    as === 'number' && a !== null && b !== null
      ? Number(compareArithmetic(left, right, rowOperands(columns, row)))
      : compareValues(a, b);
  if (op === '<=>' || op === 'not <=>') return (order === 0) === (op === '<=>');
  return a !== null && b !== null && isOrderedAs(order, op);
}
