import { formatCount } from '../../../text/format.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import { toColumnValue } from '../exact/store.ts';
import type { Value } from '../ids.ts';
import { findColumnIndex } from '../reads/catalog-lookup.ts';
import { type EvalContext, evaluateForColumn } from '../reads/value-expr.ts';
import type { Statement } from '../statements/statement.ts';
import { primaryKeyOf, type Table } from '../statements/table.ts';

/** The complete rows of an INSERT, and the resulting AUTO_INCREMENT state. */
export interface InsertPlan {
  readonly rows: readonly (readonly Value[])[];
  /**
   * The table's next AUTO_INCREMENT value after the insert, or undefined if it has no such column.
   */
  readonly nextAutoIncrement: number | undefined;
  /** The first AUTO_INCREMENT value that the insert generated, or null if it generated none. */
  readonly firstId: number | null;
}

/**
 * Builds complete rows for an INSERT, filling omitted columns with their defaults. If `names` is
 * null, the values are in table order. `first` is the first key to generate. If it is 0, all stay 0.
 */
export function planInsert(
  table: Table,
  { columns: names, rows, isComplete }: Extract<Statement, { readonly kind: 'insert' }>,
  context: EvalContext,
  first = table.next,
): Result<InsertPlan> {
  const columnIndexes = planColumns(table, names);
  if (!columnIndexes.ok) return columnIndexes;
  const fullRows: (readonly Value[])[] = [];
  let nextAutoIncrement = first;
  let firstId: number | null = null;
  for (const row of rows) {
    const problem = validateValueCount(
      table,
      columnIndexes.value.length,
      row.length,
      names !== null || isComplete === true,
    );
    if (problem !== null) return err(problem);
    const input = table.columns.map((column, i) =>
      evaluateForColumn(table, column, row[columnIndexes.value.indexOf(i)], context),
    );
    const numbered = withAutoIncrement(table, input, nextAutoIncrement, context);
    // A key that was added for the user must not change LAST_INSERT_ID().
    if (numbered !== input && !table.columns[table.key]?.invisible)
      firstId ??= nextAutoIncrement ?? null;
    const filled = buildStoredRow(table, numbered, context);
    if (!filled.ok) return filled;
    fullRows.push(filled.value);
    nextAutoIncrement =
      nextAutoIncrement &&
      Math.max(nextAutoIncrement, Number(primaryKeyOf(table, filled.value)) + 1);
  }
  return ok({ rows: fullRows, nextAutoIncrement, firstId });
}

type InputRow = readonly (Value | undefined)[];

/** Sets the primary key to the next AUTO_INCREMENT value if it is missing, NULL or 0. A dump keeps its 0. */
function withAutoIncrement(
  { key, exact }: Table,
  input: InputRow,
  next: number | undefined,
  { isImport }: EvalContext,
): InputRow {
  const isGiven = input[key] === 0 ? exact && isImport : (input[key] ?? null) !== null;
  return next === undefined || isGiven ? input : input.with(key, next);
}

function planColumns(table: Table, names: readonly string[] | null): Result<readonly number[]> {
  if (names === null) return ok(table.columns.flatMap((column, i) => (column.invisible ? [] : i)));
  const columnIndexes: number[] = [];
  for (const name of names) {
    const at = findColumnIndex(table, name);
    if (!at.ok) return at;
    if (columnIndexes.includes(at.value)) return err(`Column ${name} is listed twice: remove one.`);
    columnIndexes.push(at.value);
  }
  return ok(columnIndexes);
}

function validateValueCount(
  { name }: Table,
  columnCount: number,
  valueCount: number,
  exact: boolean,
): string | null {
  if (exact ? valueCount === columnCount : valueCount <= columnCount) return null;
  return `Got ${formatCount(valueCount, 'value')} for ${formatCount(columnCount, 'column')} of ${name}: give one value per column.`;
}

/**
 * Converts a row to its stored form. `input` has one SQL literal per column, or undefined to use
 * the column's default.
 */
function buildStoredRow(
  table: Table,
  input: InputRow,
  { isImport }: EvalContext,
): Result<readonly Value[]> {
  const values: Value[] = [];
  for (const [i, column] of table.columns.entries()) {
    const value = input[i];
    if (value === undefined && column.required) {
      return err(`Column ${column.name} of ${table.name} has no default: give it a value.`);
    }
    const stored =
      value === undefined ? ok(column.default) : toColumnValue(table, column, value, isImport);
    if (!stored.ok) return stored;
    values.push(stored.value);
  }
  return ok(values);
}
