import { err, ok, type Result } from '../../engine/result.ts';
import { toColumnValue } from '../exact/store.ts';
import type { Row, Value } from '../ids.ts';
import { rejectUnsupported } from '../refusal.ts';
import type { Assignment } from '../statements/statement.ts';
import { isSameName, type Table } from '../statements/table.ts';
import { toLiteral } from '../statements/typed-value.ts';
import { findColumnIndex } from './catalog-lookup.ts';
import {
  evaluateSetter,
  onUpdateTimestampSetters,
  type PlannedAssignment,
  planColumnCopy,
  planExpression,
} from './set-expression.ts';
import { type EvalContext, evaluateForColumn } from './value-expr.ts';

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
    if (setters.some(({ column }) => column === setter.value.column))
      rejectIfNarrowed(table, assignment.column);
    setters.push(setter.value);
  }
  if (setters.length === 0 || !table.columns.some(({ renews }) => renews)) return ok(setters);
  return ok([...setters, ...onUpdateTimestampSetters(table, setters, context)]);
}

/** An implied check sees only the last value that a statement assigns to its column. */
function rejectIfNarrowed({ exact, constraints = [] }: Table, name: string): void {
  if (
    exact &&
    constraints.some((each) => 'isImplied' in each && isSameName(each.columns[0] ?? '', name))
  )
    rejectUnsupported(`Assigning twice to the column ${name}`, 'keep one assignment');
}

const describeKeyChange = ({ exact }: Table): string =>
  `The primary key cannot be changed${exact ? ' in Redoscope' : ''}: delete the row and insert a new one.`;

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
    return err(describeKeyChange(table));
  }
  if ('term' in assignment) return planExpression(table, at.value, assignment.term);
  if (!('value' in assignment)) return planColumnCopy(table, assignment, at.value, column);
  const input = evaluateForColumn(table, column, assignment.value, context);
  const value = toColumnValue(
    table,
    column,
    input === undefined ? toLiteral(column.type, column.default) : input,
    context.isImport,
  );
  if (value.ok) return ok({ column: at.value, of: null, value: value.value });
  return table.exact
    ? ok({ column: at.value, of: null, value: null, problem: value.problem })
    : value;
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
