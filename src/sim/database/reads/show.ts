import { ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import type { ShowStatement } from '../statements/definition.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import { printDdl, toCreateTable } from '../statements/print-definition.ts';
import type { QueryResult } from '../statements/statement.ts';
import { type Column, isRowId, isSameName, type Table } from '../statements/table.ts';
import { toDisplayValue } from '../statements/typed-value.ts';
import { findTable, resolveDatabase } from './catalog-lookup.ts';
import { matchesLike } from './like.ts';
import { columnNamed, indexesOfTable, keysOf } from './table-keys.ts';

/** Executes SHOW or DESCRIBE, which read only the catalog. */
export function executeShow(
  statement: ShowStatement,
  catalog: CatalogBody,
  current: string | null,
): Result<QueryResult> {
  switch (statement.kind) {
    case 'show-databases':
      return ok(nameListResult('Database', catalog.databases, statement.like));
    case 'show-tables': {
      const database = resolveDatabase(catalog, statement.database ?? null, current);
      return database.ok
        ? ok(nameListResult('Table', database.value.tables, statement.like))
        : database;
    }
    case 'describe': {
      const table = findTable(catalog, statement.table, current);
      return table.ok ? ok(describeTable(table.value)) : table;
    }
    case 'show-create-table': {
      const table = findTable(catalog, statement.table, current);
      if (!table.ok) return table;
      const { name } = table.value;
      const text = printDdl(toCreateTable(table.value));
      return ok({ kind: 'rows', columns: ['Table', 'Create Table'], rows: [[name, text]] });
    }
  }
}

const nameListResult = (
  column: string,
  entries: readonly { readonly name: string }[],
  like = '%',
): QueryResult => ({
  kind: 'rows',
  columns: [column],
  rows: entries.filter(({ name }) => matchesLike(name, like, true)).map(({ name }) => [name]),
});

function describeTable(table: Table): QueryResult {
  const unique = keysOf(table).filter(({ kind }) => kind === 'unique');
  const isRequired = (name: string) => columnNamed(table, name)?.nullable === false;
  // Without a primary key, MySQL shows the first unique key that could be one.
  const primary =
    unique.find(({ name }) => name === 'PRIMARY') ??
    unique.find(({ columns, prefixLengths }) => !prefixLengths && columns.every(isRequired));
  const keyOf = ({ name }: Column): string => {
    const isThis = (other = '') => isSameName(other, name);
    if (primary?.columns.some(isThis)) return 'PRI';
    if (unique.some(({ columns }) => columns.every(isThis))) return 'UNI';
    return indexesOfTable(table).some(({ columns }) => isThis(columns[0])) ? 'MUL' : '';
  };
  // The number of rows is part of a run's hash, so the tables of older engines keep their row_id.
  const columns = table.columns.filter((column) => !(table.definedBy && isRowId(column)));
  return {
    kind: 'rows',
    columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
    rows: columns.map((column) => [
      column.name,
      typeOf(column),
      column.nullable && keyOf(column) !== 'PRI' ? 'YES' : 'NO',
      keyOf(column),
      defaultOf(column),
      extraOf(column),
    ]),
  };
}

const typeOf = ({ type }: Column): string =>
  type.kind === 'boolean'
    ? 'tinyint(1)'
    : printColumnType(type).replace(/^[^']*/, (name) => name.toLowerCase());

const clockOf = ({ type }: Column): string =>
  type.kind === 'date'
    ? 'curdate()'
    : `CURRENT_TIMESTAMP${'fraction' in type ? `(${type.fraction})` : ''}`;

const defaultOf = (column: Column): Value =>
  column.stamps ? clockOf(column) : toDisplayValue(column.type, column.default);

const extraOf = (column: Column): string =>
  [
    column.counts && 'auto_increment',
    column.stamps && 'DEFAULT_GENERATED',
    column.renews && `on update ${clockOf(column)}`,
    column.invisible && 'INVISIBLE',
  ]
    .filter(Boolean)
    .join(' ');
