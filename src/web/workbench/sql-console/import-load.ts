import type { ImportedTable } from '../../../app/store/file-import.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { quoteName } from '../../../sql/definition/token-reader.ts';
import { MAX_IMPORT_ROWS, type PlannedTable } from '../../../sql/import/tables.ts';
import { parseSql } from '../../../sql/parse-sql.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import type { ImportConnection, ImportReply } from './import-connection.ts';
import { describeBinaryKeys, describeOrphans } from './import-keys.ts';
import { type LoadedRows, loadRows } from './import-rows.ts';

export interface LoadedTables {
  readonly database: string;
  readonly tables: readonly ImportedTable[];
  /** The names of the existing tables that were dropped. */
  readonly dropped: readonly string[];
  readonly warnings: readonly string[];
}

async function sendSql(connection: ImportConnection, sql: string): Promise<ImportReply> {
  await connection.yieldToPage();
  const parsed = await parseSql(sql);
  return parsed.ok ? connection.send(parsed.value, sql) : parsed;
}

/**
 * Finds the database for a file that only writes to existing tables, such as the data file that
 * follows a schema file. Prefers `preferred`, and then the newest database that has one of the
 * tables. Returns `preferred` for any other file.
 */
export async function findDatabaseFor(
  connection: ImportConnection,
  tables: readonly PlannedTable[],
  preferred: string,
): Promise<string> {
  if (tables.some(({ create, dropsExisting }) => create || dropsExisting)) return preferred;
  const listNames = async (...statements: readonly Statement[]) => {
    const reply = await connection.probe(statements);
    return reply.ok ? (reply.value.at(-1)?.rows.flat().map(String) ?? []) : [];
  };
  const databases = await listNames({ kind: 'show-databases' });
  const sameName = databases.filter((name) => isSameName(name, preferred));
  for (const database of [...sameName, ...databases.toReversed()]) {
    const existing = await listNames({ kind: 'use', database }, { kind: 'show-tables' });
    if (tables.some(({ name }) => existing.some((other) => isSameName(other, name))))
      return database;
  }
  return preferred;
}

interface SelectedDatabase {
  readonly database: string;
  hasTable(name: string): boolean;
}

/**
 * Creates and selects the requested database. If it already has a table that the import would
 * create without dropping it first, appends a numeric suffix ("shop_2", "shop_3", ...) until there
 * is no conflict.
 */
async function selectDatabase(
  connection: ImportConnection,
  requestedName: string,
  tables: readonly PlannedTable[],
): Promise<Result<SelectedDatabase>> {
  for (let number = 1; ; number++) {
    const database = number === 1 ? requestedName : `${requestedName}_${number}`;
    const sql = `CREATE DATABASE IF NOT EXISTS ${quoteName(database)};\nUSE ${quoteName(database)}`;
    const select = await parseSql(sql);
    if (!select.ok) return select;
    const shown = await connection.probe([...select.value, { kind: 'show-tables' }]);
    if (!shown.ok) return shown;
    const existing = shown.value.at(-1)?.rows.flat() ?? [];
    const hasTable = (name: string) => existing.some((other) => isSameName(`${other}`, name));
    if (
      tables.some(({ name, create, dropsExisting }) => create && !dropsExisting && hasTable(name))
    )
      continue;
    const selected = await connection.send(select.value, sql);
    return selected.ok ? ok({ database, hasTable }) : selected;
  }
}

/** Drops and creates a table, as far as the file says to. */
async function defineTable(
  connection: ImportConnection,
  { name, create, dropsExisting, rowsInFile }: PlannedTable,
  { database, hasTable }: SelectedDatabase,
): Promise<ImportReply> {
  const drop = dropsExisting && hasTable(name) && `DROP TABLE ${quoteName(name)}`;
  if (!create && rowsInFile > 0 && (drop || !hasTable(name)))
    return err(`It does not exist in database ${database}.`);
  const rewind = connection.checkpoint();
  if (drop) {
    const reply = await sendSql(connection, drop);
    if (!reply.ok) return reply;
    await connection.waitForPurge();
  }
  const reply = create ? await sendSql(connection, create) : ok([]);
  // Keep the existing table if its replacement cannot be created.
  if (!reply.ok) rewind();
  return reply;
}

/** Defines each table. `defined` lists those that are ready for their rows. */
async function defineTables(
  connection: ImportConnection,
  tables: readonly PlannedTable[],
  database: SelectedDatabase,
) {
  const succeeded: PlannedTable[] = [];
  const warnings: string[] = [];
  let blockedReply: ImportReply | null = null;
  for (const table of tables) {
    const reply: ImportReply = blockedReply ?? (await defineTable(connection, table, database));
    if (reply.ok) succeeded.push(table);
    else warnings.push(`Table ${table.name} was not imported. ${reply.problem}`);
    if (!reply.ok && reply.isBlocked) blockedReply = reply;
  }
  const dropped = succeeded.filter((each) => each.dropsExisting && database.hasTable(each.name));
  const defined = succeeded.filter(
    ({ create, rowsInFile, changes }) => create || rowsInFile > 0 || changes?.length,
  );
  return { defined, dropped: dropped.map(({ name }) => name), warnings };
}

function describeMissingRows(
  { rows, rowsInFile }: PlannedTable,
  { count, skipped, fatalProblem }: LoadedRows,
  isOnlyTable: boolean,
): string | null {
  const total = formatCount(rowsInFile, 'row');
  if (fatalProblem !== null)
    return `The import stopped after ${formatNumber(count)} of ${total}. ${fatalProblem}`;
  if (rows.length === rowsInFile) return null;
  const limit = `the limit is ${MAX_IMPORT_ROWS}${isOnlyTable ? '' : ' for all tables together'}`;
  return `${skipped.length > 0 ? 'Read' : 'Imported'} the first ${rows.length} of ${total} (${limit}).`;
}

/**
 * Loads the tables into a database. All tables are created before any row is inserted, so that a
 * full volume costs rows but no definitions. `onProgress` receives the number of rows handled.
 */
export async function loadTables(
  connection: ImportConnection,
  requestedDatabase: string,
  planned: readonly PlannedTable[],
  isDump: boolean,
  onProgress: (count: number) => void,
): Promise<Result<LoadedTables>> {
  const selected = await selectDatabase(connection, requestedDatabase, planned);
  if (!selected.ok) return selected;
  // A CSV file has no constraints, so its import needs no action that skips them.
  if (isDump)
    await connection.send([{ kind: 'set-foreign-key-checks', on: false, isImport: true }], '');
  const { defined, dropped, warnings } = await defineTables(connection, planned, selected.value);
  const tables: ImportedTable[] = [];
  let earlierRows = 0;
  let fatalProblem: string | null = null;
  for (const table of defined) {
    const { name, columns, rows } = table;
    const loaded: LoadedRows =
      fatalProblem === null || rows.length === 0
        ? await loadRows(connection, table, (count) => onProgress(earlierRows + count))
        : { count: 0, skipped: [], warnings: [], fatalProblem };
    fatalProblem ??= loaded.fatalProblem;
    warnings.push(...loaded.warnings);
    if (isDump && loaded.count > 1) warnings.push(...(await describeBinaryKeys(connection, name)));
    earlierRows += rows.length;
    const notice = describeMissingRows(table, loaded, defined.length === 1);
    tables.push({ name, columns, rows: loaded.count, notice, skipped: loaded.skipped });
  }
  if (isDump && (await connection.send([{ kind: 'set-foreign-key-checks', on: true }], '')).ok)
    warnings.push(...(await describeOrphans(connection)));
  return ok({ database: selected.value.database, tables, dropped, warnings });
}
