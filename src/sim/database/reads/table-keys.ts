/** Lists the keys that a table has in MySQL, of which Redoscope builds at most one. */
import {
  type Column,
  type ForeignKey,
  isRowId,
  isSameName,
  isStorageKey,
  isTableKey,
  type Table,
  type TableKey,
} from '../statements/table.ts';

/** The parts of a table that its keys depend on. An import has them before the table exists. */
export interface KeyedTable extends Pick<Table, 'name' | 'key' | 'constraints'> {
  readonly columns: readonly Pick<Column, 'name' | 'type' | 'nullable' | 'collate' | 'invisible'>[];
}

export const columnNamed = <C extends { readonly name: string }>(
  { columns }: { readonly columns: readonly C[] },
  name = '',
): C | undefined => columns.find((column) => isSameName(column.name, name));

/** Returns the table's keys, including the primary key that its rows are stored by. */
export function keysOf({ columns, key, constraints = [] }: KeyedTable): readonly TableKey[] {
  const keys = constraints.filter(isTableKey);
  const column = columns[key];
  return !column || isRowId(column) || keys.some(isStorageKey)
    ? keys
    : [{ kind: 'unique', name: 'PRIMARY', sql: '', columns: [column.name] }, ...keys];
}

/** Returns the table's keys, and the index that MySQL adds for each foreign key. */
export const indexesOfTable = (table: KeyedTable): readonly (TableKey | ForeignKey)[] => [
  ...keysOf(table),
  ...(table.constraints ?? []).filter((each) => each.kind === 'foreign-key'),
];
