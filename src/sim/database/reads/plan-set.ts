import { err, ok, type Result } from '../../engine/result.ts';
import type { Row, Value } from '../ids.ts';
import { isNumberType } from '../statements/column-type.ts';
import {
  coerceToColumnType,
  lazyValueConversion,
  toDisplayValue,
  toStoredValue,
} from '../statements/column-value.ts';
import type { ArithmeticExpr } from '../statements/select.ts';
import type { Assignment } from '../statements/statement.ts';
import { type Column, isSameName, type Table } from '../statements/table.ts';
import { findColumnIndex } from './catalog-lookup.ts';
import { lazyQueries } from './lazy-queries.ts';
import { type EvalContext, evaluateForColumn } from './value-expr.ts';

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
  /** Marks an implicit assignment from ON UPDATE CURRENT_TIMESTAMP. */
  readonly renews?: true;
}

/** Resolves the columns of a SET clause and performs the checks that do not depend on a row. */
export function planSetClause(
  table: Table,
  set: readonly Assignment[],
  context: EvalContext,
): Result<readonly PlannedAssignment[]> {
  const setters: PlannedAssignment[] = [];
  for (const assignment of set) {
    const setter = planAssignment(table, assignment, context);
    if (!setter.ok) return setter;
    setters.push(setter.value);
  }
  return ok(
    setters.length === 0
      ? setters
      : [...setters, ...onUpdateTimestampSetters(table, setters, context)],
  );
}

/**
 * Returns implicit assignments for the ON UPDATE CURRENT_TIMESTAMP columns that the SET clause
 * omits.
 */
function onUpdateTimestampSetters(
  table: Table,
  setters: readonly PlannedAssignment[],
  { atUs }: EvalContext,
): readonly PlannedAssignment[] {
  if (!table.columns.some(({ renews }) => renews)) return [];
  return table.columns.flatMap((column, at) => {
    if (!column.renews || setters.some((setter) => setter.column === at)) return [];
    const now = toStoredValue(column, lazyValueConversion.module.simTimeToDateTime(atUs));
    return now.ok ? [{ column: at, of: null, value: now.value, renews: true as const }] : [];
  });
}

function planAssignment(
  table: Table,
  assignment: Assignment,
  context: EvalContext,
): Result<PlannedAssignment> {
  const at = findColumnIndex(table, assignment.column);
  if (!at.ok) return at;
  const column = table.columns[at.value];
  // `id = id` is allowed because it is the usual way to make an upsert do nothing.
  const isSelfAssignment =
    'of' in assignment && assignment.plus === 0 && isSameName(assignment.of, assignment.column);
  if (
    column === undefined ||
    (at.value === table.key && !(context.mysqlSemantics && isSelfAssignment))
  ) {
    return err(`The primary key cannot be changed: delete the row and insert a new one.`);
  }
  if ('term' in assignment) {
    const { term } = assignment;
    const found = lazyQueries.module.validateSetExpression(table, term);
    return found.ok ? ok({ column: at.value, of: null, value: null, term }) : found;
  }
  if (!('value' in assignment)) return planColumnCopy(table, assignment, at.value, column);
  const input = evaluateForColumn(column, assignment.value, context);
  const value = toStoredValue(
    column,
    input === undefined ? toDisplayValue(column.type, column.default) : input,
    table.collated === true,
  );
  return value.ok ? ok({ column: at.value, of: null, value: value.value }) : value;
}

/** Plans an assignment that reads a column, such as `a = b`, `a = a + 1` or `a = VALUES(a)`. */
function planColumnCopy(
  table: Table,
  assignment: Exclude<Assignment, { readonly value: unknown } | { readonly term: unknown }>,
  at: number,
  column: Column,
): Result<PlannedAssignment> {
  const isInserted = 'inserted' in assignment;
  const name = isInserted ? assignment.inserted : assignment.of;
  const sourceIndex = findColumnIndex(table, name);
  if (!sourceIndex.ok) return sourceIndex;
  if (isInserted) return ok({ column: at, of: sourceIndex.value, value: 0, inserted: true });
  const { plus } = assignment;
  const source = table.columns[sourceIndex.value] ?? column;
  const problem = table.collated
    ? null
    : lazyValueConversion.module.validateLegacyColumnCopy(column, source, name);
  if (problem !== null) return err(problem);
  const types = [column.type, source.type];
  if (plus === 0 || types.every(isNumberType))
    return ok({ column: at, of: sourceIndex.value, value: plus });
  return err(`Only numbers can be added: ${column.name} and ${name} must be numeric columns.`);
}

/**
 * Returns the row's values after applying the SET clause, or an error if a value does not fit its
 * column. `inserted` is the row that VALUES(col) refers to.
 *
 * With `mysqlSemantics`, each assignment sees the results of the earlier ones, and the
 * result is null if the row is unchanged.
 */
export function applySetClause(
  table: Table,
  row: Row,
  setters: readonly PlannedAssignment[],
  mysqlSemantics: boolean,
  inserted: readonly Value[] = row.values,
): Result<readonly Value[] | null> {
  const values = row.values.slice();
  for (const setter of setters) {
    const next = evaluateSetter(
      table,
      setter,
      mysqlSemantics,
      mysqlSemantics ? values : row.values,
      inserted,
    );
    if (!next.ok) return next;
    values[setter.column] = next.value;
  }
  const isSame = ({ column, renews }: PlannedAssignment) =>
    renews || values[column] === row.values[column];
  return ok(mysqlSemantics && setters.every(isSame) ? null : values);
}

function evaluateSetter(
  table: Table,
  setter: PlannedAssignment,
  mysqlSemantics: boolean,
  row: readonly Value[],
  inserted: readonly Value[],
): Result<Value> {
  const { column: at, of, value, term } = setter;
  const column = table.columns[at];
  if (column === undefined || (of === null && term === undefined)) return ok(value);
  const input =
    term === undefined
      ? ok(copiedValue(table, setter, setter.inserted ? inserted : row))
      : lazyQueries.module.evaluateSetExpression(table, term, row, inserted);
  if (!input.ok) return input;
  return toStoredValue(
    column,
    mysqlSemantics ? coerceToColumnType(column, input.value) : input.value,
  );
}

function copiedValue(
  { columns }: Table,
  { of, value }: PlannedAssignment,
  from: readonly Value[],
): Value {
  const source = of === null ? undefined : columns[of];
  if (of === null || source === undefined) return value;
  const old = from[of] ?? null;
  return value === 0
    ? toDisplayValue(source.type, old)
    : lazyValueConversion.module.addToStoredValue(source.type, old, value);
}
