import { err, ok, type Result } from '../../engine/result.ts';
import type { CatalogBody } from '../pages/page.ts';
import type { TableName } from '../statements/table.ts';
import {
  type ComparisonOptions,
  type DatabaseEntry,
  isSameName,
  type Table,
} from '../statements/table.ts';

const formatNames = (names: readonly string[]): string => names.join(', ') || 'none';

/** Looks up a database by name. The error lists the available databases. */
export function findDatabase(catalog: CatalogBody, name: string): Result<DatabaseEntry> {
  const found = catalog.databases.find((each) => isSameName(each.name, name));
  if (found !== undefined) return ok(found);
  const names = catalog.databases.map((each) => each.name);
  return err(`Database ${name} does not exist. Available databases: ${formatNames(names)}.`);
}

/** Looks up the database named in a statement, falling back to the session's current database. */
export function resolveDatabase(
  catalog: CatalogBody,
  named: string | null,
  current: string | null,
): Result<DatabaseEntry> {
  const name = named ?? current;
  if (name === null) return err('No database selected: run USE with a database name first.');
  return findDatabase(catalog, name);
}

/** Looks up a table by name. Returns an error if the database or the table does not exist. */
export function findTable(
  catalog: CatalogBody,
  name: TableName,
  current: string | null,
): Result<Table> {
  const database = resolveDatabase(catalog, name.database, current);
  if (!database.ok) return database;
  const isNamed = (each: Table) => isSameName(each.name, name.table);
  const found = database.value.tables.find(isNamed);
  if (found !== undefined) return ok(catalog.collated ? asCollated(found, catalog) : found);
  const names = formatNames(database.value.tables.map((each) => each.name));
  const other =
    name.database === null && catalog.databases.findLast(({ tables }) => tables.some(isNamed));
  const hint = other
    ? `It is in another database: run USE \`${other.name}\` first.`
    : `Available tables: ${names}.`;
  return err(`Table ${name.table} does not exist in database ${database.value.name}. ${hint}`);
}

const collatedTables = new WeakMap<Table, Table>();

/**
 * Returns a copy of the table that compares text by collation and has the volume's other
 * options. The copy is cached because every statement looks up its table.
 */
function asCollated(table: Table, { exactTimes, exact }: ComparisonOptions): Table {
  let cached = collatedTables.get(table);
  // Runs with different engine versions share the initial `Table` objects, so the cached copy may
  // have different options.
  if (cached === undefined || cached.exactTimes !== exactTimes || cached.exact !== exact) {
    cached = {
      ...table,
      collated: true,
      ...(exactTimes && { exactTimes }),
      ...(exact && { exact }),
    };
    collatedTables.set(table, cached);
  }
  return cached;
}

/** Returns the index of a column in the table's rows. The error lists the available columns. */
export function findColumnIndex(table: Table, name: string): Result<number> {
  const at = table.columns.findIndex((column) => isSameName(column.name, name));
  if (at >= 0) return ok(at);
  const names = formatNames(table.columns.map((column) => column.name));
  return err(`Table ${table.name} has no column ${name}. Available columns: ${names}.`);
}
