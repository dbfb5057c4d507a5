import { err, ok, type Result } from '../../engine/result.ts';
import { requireExactArithmetic } from '../exact/expressions.ts';
import { coerceForColumn, requireExactCopy, toColumnValue } from '../exact/store.ts';
import type { Value } from '../ids.ts';
import { evaluateArithmetic, type OperandResolver } from '../statements/arithmetic.ts';
import { isIntegerType, isNumberType } from '../statements/column-type.ts';
import { simTimeToDateTime } from '../statements/date-text.ts';
import { validateLegacyColumnCopy } from '../statements/legacy-type-checks.ts';
import type { ArithmeticExpr } from '../statements/select.ts';
import type { Assignment } from '../statements/statement.ts';
import { type Column, isSameName, type Table } from '../statements/table.ts';
import { addToStoredValue, toLiteral, toStoredValue } from '../statements/typed-value.ts';
import { findColumnIndex } from './catalog-lookup.ts';
import type { EvalContext } from './value-expr.ts';

/** An assignment of a SET clause, with column names resolved to indexes. */
export interface PlannedAssignment {
  readonly column: number;
  /**
   * The index of the source column, to which `value` is added. Null if `value` is assigned as a
   * constant.
   */
  readonly of: number | null;
  readonly value: Value;
  /**
   * If set, the source column is read from the row that the INSERT tried to add, as with
   * VALUES(col).
   */
  readonly inserted?: true;
  /** An arithmetic expression to evaluate. If present, it overrides `of` and `value`. */
  readonly term?: ArithmeticExpr;
  /** Why the constant does not fit its column. As in MySQL, this fails only if a row matches. */
  readonly problem?: string;
  /** Marks an implicit assignment from ON UPDATE CURRENT_TIMESTAMP. */
  readonly renews?: true;
}

/** Checks that every column referenced by a SET expression exists. */
export function validateSetExpression(table: Table, term: ArithmeticExpr): Result<unknown> {
  if (typeof term !== 'object' || term === null) return ok(null);
  if (!('op' in term)) return findColumnIndex(table, 'of' in term ? term.of : term.inserted);
  const left = validateSetExpression(table, term.left);
  return left.ok ? validateSetExpression(table, term.right) : left;
}

/** Returns a function that looks up an expression's columns in a row. */
export const rowOperands =
  (columns: readonly Column[], row: readonly Value[], inserted = row): OperandResolver =>
  (operand) => {
    const [name, values] = 'of' in operand ? [operand.of, row] : [operand.inserted, inserted];
    const at = columns.findIndex((column) => isSameName(column.name, name));
    const type = columns[at]?.type;
    const value = type ? toLiteral(type, values[at] ?? null) : null;
    const integer =
      type && isIntegerType(type) ? ('unsigned' in type ? 'unsigned' : 'signed') : undefined;
    return { value, isDouble: type?.kind === 'double', integer };
  };

/** Evaluates a SET expression for one row. `inserted` is the row that VALUES(col) refers to. */
const evaluateSetExpression = (
  { columns, exact }: Table,
  term: ArithmeticExpr,
  row: readonly Value[],
  inserted: readonly Value[],
): Result<Value> =>
  evaluateArithmetic(term, exact ? 'exact' : 'stored', rowOperands(columns, row, inserted));

/**
 * Returns implicit assignments for the ON UPDATE CURRENT_TIMESTAMP columns that the SET clause
 * omits.
 */
export function onUpdateTimestampSetters(
  table: Table,
  setters: readonly PlannedAssignment[],
  { atUs }: EvalContext,
): readonly PlannedAssignment[] {
  return table.columns.flatMap((column, at) => {
    if (!column.renews || setters.some((setter) => setter.column === at)) return [];
    const now = toStoredValue(column, simTimeToDateTime(atUs));
    return now.ok ? [{ column: at, of: null, value: now.value, renews: true as const }] : [];
  });
}

export function planExpression(
  table: Table,
  at: number,
  term: ArithmeticExpr,
): Result<PlannedAssignment> {
  const found = validateSetExpression(table, term);
  if (!found.ok) return found;
  requireExactArithmetic(table, term, table.columns[at]);
  return ok({ column: at, of: null, value: null, term });
}

/** Plans an assignment that reads a column, such as `a = b`, `a = a + 1` or `a = VALUES(a)`. */
export function planColumnCopy(
  table: Table,
  assignment: Exclude<Assignment, { readonly value: unknown } | { readonly term: unknown }>,
  at: number,
  column: Column,
): Result<PlannedAssignment> {
  const isInserted = 'inserted' in assignment;
  const name = isInserted ? assignment.inserted : assignment.of;
  const sourceIndex = findColumnIndex(table, name);
  if (!sourceIndex.ok) return sourceIndex;
  const source = table.columns[sourceIndex.value] ?? column;
  const plus = isInserted ? 0 : assignment.plus;
  if (plus === 0) requireExactCopy(table, column, source);
  else if (table.exact)
    return planExpression(table, at, { op: '+', left: { of: name }, right: plus });
  if (isInserted) return ok({ column: at, of: sourceIndex.value, value: 0, inserted: true });
  const problem = table.collated ? null : validateLegacyColumnCopy(column, source, name);
  if (problem !== null) return err(problem);
  const types = [column.type, source.type];
  if (plus === 0 || types.every(isNumberType))
    return ok({ column: at, of: sourceIndex.value, value: plus });
  return err(`Only numbers can be added: ${column.name} and ${name} must be numeric columns.`);
}

export function evaluateSetter(
  table: Table,
  setter: PlannedAssignment,
  mysqlSemantics: boolean,
  row: readonly Value[],
  inserted: readonly Value[],
): Result<Value> {
  const { column: at, value, term } = setter;
  const column = table.columns[at];
  if (setter.problem) return err(setter.problem);
  if (column === undefined || (setter.of === null && term === undefined)) return ok(value);
  const input =
    term === undefined
      ? ok(copiedValue(table, setter, setter.inserted ? inserted : row))
      : evaluateSetExpression(table, term, row, inserted);
  if (!input.ok) return input;
  const literal = mysqlSemantics ? coerceForColumn(table, column, input.value) : input.value;
  return table.exact ? toColumnValue(table, column, literal) : toStoredValue(column, literal);
}

function copiedValue(
  { columns }: Table,
  { of, value }: PlannedAssignment,
  from: readonly Value[],
): Value {
  const source = of === null ? undefined : columns[of];
  if (of === null || source === undefined) return value;
  const old = from[of] ?? null;
  return value === 0 ? toLiteral(source.type, old) : addToStoredValue(source.type, old, value);
}
