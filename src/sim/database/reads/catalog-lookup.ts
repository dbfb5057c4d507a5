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

/** The catalogue's entry of a database, or a sentence that names those there are. */
export function findDatabase(catalog: CatalogBody, name: string): Result<DatabaseEntry> {
  const found = catalog.databases.find((each) => isSameName(each.name, name));
  if (found !== undefined) return ok(found);
  const names = catalog.databases.map((each) => each.name);
  return err(`Database ${name} does not exist. Available databases: ${formatNames(names)}.`);
}

/** The database a statement means: the one it names, or the session's. */
export function resolveDatabase(
  catalog: CatalogBody,
  named: string | null,
  current: string | null,
): Result<DatabaseEntry> {
  const name = named ?? current;
  if (name === null) return err('No database selected: run USE with a database name first.');
  return findDatabase(catalog, name);
}

/** The catalogue's entry of a table, or a sentence that says what is missing. */
export function findTable(
  catalog: CatalogBody,
  name: TableName,
  current: string | null,
): Result<Table> {
  const database = resolveDatabase(catalog, name.database, current);
  if (!database.ok) return database;
  const found = database.value.tables.find((each) => isSameName(each.name, name.table));
  if (found !== undefined) return ok(catalog.collated ? asCollated(found, catalog) : found);
  const names = formatNames(database.value.tables.map((each) => each.name));
  return err(
    `Table ${name.table} does not exist in database ${database.value.name}. Available tables: ${names}.`,
  );
}

const collatedTables = new WeakMap<Table, Table>();

/** The table as one whose text is collated: made once, because every statement asks for it. */
function asCollated(table: Table, { exactTimes }: ComparisonOptions): Table {
  let cached = collatedTables.get(table);
  // The tables that a volume begins with are shared by runs of all engines.
  if (cached === undefined || cached.exactTimes !== exactTimes) {
    cached = { ...table, collated: true, ...(exactTimes && { exactTimes }) };
    collatedTables.set(table, cached);
  }
  return cached;
}

/** Where a column stands in a table's rows, or a sentence that names those there are. */
export function findColumnIndex(table: Table, name: string): Result<number> {
  const at = table.columns.findIndex((column) => isSameName(column.name, name));
  if (at >= 0) return ok(at);
  const names = formatNames(table.columns.map((column) => column.name));
  return err(`Table ${table.name} has no column ${name}. Available columns: ${names}.`);
}
