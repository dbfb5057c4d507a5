import type { ColumnDefinition } from '../../sim/database/statements/definition.ts';
import type { Assignment, Statement } from '../../sim/database/statements/statement.ts';
import type { Cell, Change, RowHistory, RowState } from './rows.ts';
import { hasKey, type KeySet, storedCell, type TableModel, type Tables } from './tables.ts';
import { EVERY_KEY, keyFilter } from './where.ts';

export type Dml = Extract<Statement, { readonly kind: 'insert' | 'update' | 'delete' }>;
type Insert = Extract<Dml, { readonly kind: 'insert' }>;

export const isDml = (statement: Statement): statement is Dml =>
  statement.kind === 'insert' || statement.kind === 'update' || statement.kind === 'delete';

/** One change, applied to each of some rows. */
export interface Write {
  readonly table: TableModel;
  readonly keys: KeySet;
  readonly change: Change;
}

const UNKNOWN: Change = () => undefined;
const DELETED: Change = () => null;
const MAYBE_DELETED: Change = (before) => (before === null ? null : undefined);
const MAYBE_INSERTED: Change = (before) => before ?? undefined;

/**
 * The writes of a statement that changed this many rows. With a null count the reply is missing, and the result
 * describes the statement in case it changed anything.
 */
export function writesOf(tables: Tables, statement: Dml, changed: number | null): readonly Write[] {
  const table = tables.find(statement.table);
  if (table === null) return [];
  if (statement.kind === 'insert') return inserts(table, statement, changed);
  const { keys } = keyFilter(table, statement.where);
  const hitsAll = typeof keys !== 'function' && keys.length === (changed ?? 1);
  if (statement.kind === 'delete')
    return [{ table, keys, change: hitsAll ? DELETED : MAYBE_DELETED }];
  const setters = settersOf(table, statement.set, []);
  const change: Change = hitsAll
    ? (before) => assigned(setters, before ?? [])
    : (before) => (before ? before.map((cell, i) => (setters[i] ? undefined : cell)) : before);
  return [{ table, keys, change }];
}

function inserts(table: TableModel, statement: Insert, changed: number | null): readonly Write[] {
  const { columns, rows, onDuplicate } = statement;
  const places = columns?.map((name) => table.columnIndex(name));
  const skipsSome =
    changed === null ? onDuplicate === 'ignore' && rows.length > 1 : changed < rows.length;
  const overwrites = onDuplicate !== 'ignore' && onDuplicate.length > 0;
  return rows.map((values): Write => {
    const cells = table.columns.map((column, i) =>
      storedCell(column, values[places ? places.indexOf(i) : i]),
    );
    const key = cells[table.keyColumn] ?? null;
    if (key === null)
      return { table, keys: EVERY_KEY, change: overwrites ? UNKNOWN : MAYBE_INSERTED };
    // From now on, a range read that lacks this row says something about it.
    const keys = [table.row(key).key];
    if (skipsSome) return { table, keys, change: UNKNOWN };
    if (typeof onDuplicate === 'string' || !overwrites) return { table, keys, change: () => cells };
    return { table, keys, change: upsert(cells, settersOf(table, onDuplicate, cells)) };
  });
}

const upsert =
  (inserted: readonly Cell[], setters: Setters): Change =>
  (before) => {
    if (before === null) return inserted;
    const updated = assigned(setters, before ?? []);
    return before ? updated : updated.map((cell, i) => (cell === inserted[i] ? cell : undefined));
  };

/** For each column, its new value as a function of the old one; null where the column is not assigned. */
type Setters = readonly (Setter | null)[];
type Setter = (before: Cell) => Cell;

const assigned = (setters: Setters, before: readonly Cell[]): readonly Cell[] =>
  setters.map((setter, i) => (setter ? setter(before[i]) : before[i]));

const UNKNOWN_CELL = (): Cell => undefined;

function settersOf(
  table: TableModel,
  set: readonly Assignment[],
  inserted: readonly Cell[],
): Setters {
  return table.columns.map((column, i) => {
    const [assignment, second] = set.filter((each) => table.columnIndex(each.column) === i);
    if (assignment === undefined) return column.renews ? UNKNOWN_CELL : null;
    return second === undefined ? setterOf(column, assignment, inserted[i]) : UNKNOWN_CELL;
  });
}

/** Models literals, `n = n + 1` and `c = VALUES(c)`. Any other assignment makes the column unknown. */
function setterOf(column: ColumnDefinition, assignment: Assignment, inserted: Cell): Setter {
  const isSelf = (name: string): boolean => name.toLowerCase() === column.name.toLowerCase();
  if ('term' in assignment) return UNKNOWN_CELL;
  if ('inserted' in assignment) return isSelf(assignment.inserted) ? () => inserted : UNKNOWN_CELL;
  if ('value' in assignment) {
    const cell = storedCell(column, assignment.value);
    return () => cell;
  }
  const { of, plus } = assignment;
  if (!isSelf(of) || typeof plus !== 'number') return UNKNOWN_CELL;
  return (before) => (typeof before === 'number' ? storedCell(column, before + plus) : undefined);
}

/** What some writes leave of a row, whatever it was before; null if they do not touch it. */
export function resultOf(
  writes: readonly Write[],
  { table, key }: RowHistory,
): { readonly row: RowState } | null {
  let isTouched = false;
  let row: RowState;
  for (const write of writes) {
    if (write.table.name !== table || !hasKey(write.keys, key)) continue;
    isTouched = true;
    row = write.change(row);
  }
  return isTouched ? { row } : null;
}
