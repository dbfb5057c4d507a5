import { formatCount } from '../../../text/format.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import { storedIn } from '../statements/column-value.ts';
import type { ValueExpr } from '../statements/statement.ts';
import { keyOf, type Table } from '../statements/table.ts';
import { type Circumstances, evaluateForColumn } from './given.ts';
import { columnIndex } from './plan.ts';

/** Rows to insert, and what AUTO_INCREMENT had to do with them. */
export interface Inserts {
  readonly rows: readonly (readonly Value[])[];
  /** What it gives next. */
  readonly next: number | undefined;
  /** The first number that it gave. */
  readonly firstId: number | null;
}

/** Full rows for an INSERT: columns named or in table order, the missing ones at their defaults. */
export function planInsert(
  table: Table,
  names: readonly string[] | null,
  rows: readonly (readonly ValueExpr[])[],
  when: Circumstances,
): Result<Inserts> {
  const places = planColumns(table, names);
  if (!places.ok) return places;
  const full: (readonly Value[])[] = [];
  let { next } = table;
  let firstId: number | null = null;
  for (const row of rows) {
    const problem = problemOfLength(table, places.value.length, row.length, names !== null);
    if (problem !== null) return err(problem);
    const input = table.columns.map((column, i) =>
      evaluateForColumn(column, row[places.value.indexOf(i)], when),
    );
    const numbered = withNumber(table, input, next);
    if (numbered !== input) firstId ??= next ?? null;
    const filled = filledRow(table, numbered);
    if (!filled.ok) return filled;
    full.push(filled.value);
    next = next && Math.max(next, Number(keyOf(table, filled.value)) + 1);
  }
  return ok({ rows: full, next, firstId });
}

type InputRow = readonly (Value | undefined)[];

/** A row with the number of AUTO_INCREMENT, which takes NULL and 0 for no value. */
const withNumber = ({ key }: Table, input: InputRow, next: number | undefined): InputRow =>
  next === undefined || (input[key] ?? 0) !== 0 ? input : input.with(key, next);

function planColumns(table: Table, names: readonly string[] | null): Result<readonly number[]> {
  if (names === null) return ok(table.columns.map((_, i) => i));
  const places: number[] = [];
  for (const name of names) {
    const at = columnIndex(table, name);
    if (!at.ok) return at;
    if (places.includes(at.value)) return err(`Column ${name} is listed twice: remove one.`);
    places.push(at.value);
  }
  return ok(places);
}

function problemOfLength(
  { name }: Table,
  places: number,
  values: number,
  exact: boolean,
): string | null {
  if (exact ? values === places : values <= places) return null;
  return `Got ${formatCount(values, 'value')} for ${formatCount(places, 'column')} of ${name}: give one value per column.`;
}

/** The row as it is kept. `input`: a value for each column as SQL writes it, undefined for none. */
function filledRow(table: Table, input: InputRow): Result<readonly Value[]> {
  const values: Value[] = [];
  for (const [i, column] of table.columns.entries()) {
    const value = input[i];
    if (value === undefined && column.required) {
      return err(`Column ${column.name} of ${table.name} has no default: give it a value.`);
    }
    const stored =
      value === undefined ? ok(column.default) : storedIn(column, value, table.collated === true);
    if (!stored.ok) return stored;
    values.push(stored.value);
  }
  return ok(values);
}
