import type { SkippedRow } from '../../../app/store/file-import.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { err } from '../../../sim/engine/result.ts';
import { type PlannedTable, parseImportedSql } from '../../../sql/import/tables.ts';
import type { ImportConnection, ImportReply } from './import-connection.ts';
import { distinctRowCounter } from './import-keys.ts';

/** INSERT statements are kept small because each transaction must fit in the undo pages. */
const ROWS_PER_INSERT = 8;
/** A script is small enough to move the progress bar often, and to fit in a link by itself. */
const MAX_SCRIPT_ROWS = 48;
const MAX_SCRIPT_CHARACTERS = 32_000;
const EXCERPT_LENGTH = 60;

interface ParsedRow {
  /** The row's position in its table, starting at 1. */
  readonly number: number;
  /** The statement prefix. Only rows with the same prefix can share a statement. */
  readonly into: string;
  readonly values: string;
  readonly statements: readonly Statement[];
}

export interface LoadedRows {
  count: number;
  readonly skipped: SkippedRow[];
  /** Messages about the UPDATE, DELETE and TRUNCATE statements that failed. */
  readonly warnings: string[];
  /** The reason why the import cannot continue, or null. */
  fatalProblem: string | null;
}

const excerptOf = (text: string): string =>
  text.length > EXCERPT_LENGTH ? `${text.slice(0, EXCERPT_LENGTH)}…` : text;

const skippedRow = (number: number, values: string, problem: string): SkippedRow => ({
  number,
  excerpt: excerptOf(values),
  problem,
});

/** A file's row may omit its trailing values. */
function allowShortRows(statement: Statement): Statement {
  if (statement.kind !== 'insert') return statement;
  const { isComplete: _, ...insert } = statement;
  return insert;
}

/** Merges rows into multi-row statements. Their order determines the AUTO_INCREMENT values. */
function mergeRows(rows: readonly ParsedRow[]): readonly Statement[] {
  const merged: Statement[] = [];
  for (const [i, { into, statements }] of rows.entries()) {
    for (const next of statements) {
      const last = merged.at(-1);
      const canMerge =
        last?.kind === 'insert' &&
        next.kind === 'insert' &&
        into === rows[i - 1]?.into &&
        last.rows.length < ROWS_PER_INSERT &&
        JSON.stringify(last.onDuplicate) === JSON.stringify(next.onDuplicate);
      if (canMerge) merged[merged.length - 1] = { ...last, rows: [...last.rows, ...next.rows] };
      else merged.push(next);
    }
  }
  return merged;
}

type CountDistinct = Awaited<ReturnType<typeof distinctRowCounter>>;

/**
 * Sends the rows. To check a unique key, the database would scan the table for each of them. So
 * several rows skip that check, and are taken back unless each has added a distinct row.
 */
async function sendRows(
  connection: ImportConnection,
  rows: readonly ParsedRow[],
  countDistinct: CountDistinct,
): Promise<ImportReply> {
  const statements = mergeRows(rows);
  // The script has no text, because a second copy of every value would double the size of the run.
  if (!countDistinct || rows.length === 1) return connection.send(statements, '');
  const rewind = connection.checkpoint();
  const before = await countDistinct();
  const reply = await connection.send(
    statements.map((each) => (each.kind === 'insert' ? { ...each, isDistinct: true } : each)),
    '',
  );
  if (!reply.ok || (before !== null && (await countDistinct()) === before + rows.length))
    return reply;
  rewind();
  return err('Two rows may be duplicates.');
}

/** Inserts the rows. If the database rejects the script, bisects it to find the rows at fault. */
async function insertRows(
  connection: ImportConnection,
  rows: readonly ParsedRow[],
  loaded: LoadedRows,
  countDistinct: CountDistinct,
): Promise<void> {
  const [first] = rows;
  if (!first || loaded.fatalProblem !== null) return;
  const reply = await sendRows(connection, rows, countDistinct);
  if (reply.ok) loaded.count += rows.length;
  else if (rows.length > 1 && !reply.isBlocked) {
    const half = Math.ceil(rows.length / 2);
    await insertRows(connection, rows.slice(0, half), loaded, countDistinct);
    await insertRows(connection, rows.slice(half), loaded, countDistinct);
  } else if (reply.isBlocked || reply.isVolumeFull) loaded.fatalProblem = reply.problem;
  else loaded.skipped.push(skippedRow(first.number, first.values, reply.problem));
}

/** Runs the UPDATE, DELETE and TRUNCATE statements that come after exactly `count` rows. */
async function runChanges(
  connection: ImportConnection,
  table: PlannedTable,
  count: number,
  loaded: LoadedRows,
): Promise<void> {
  for (const { sql } of changesAfter(table, count)) {
    if (loaded.fatalProblem !== null) return;
    const parsed = await parseImportedSql(sql);
    const reply: ImportReply = parsed.ok ? await connection.send(parsed.value, sql) : parsed;
    if (reply.ok) continue;
    if (reply.isBlocked) loaded.fatalProblem = reply.problem;
    else loaded.warnings.push(`Skipped ${excerptOf(sql)}: ${reply.problem}`);
  }
}

/** A change that follows rows beyond the row limit runs after the last imported row. */
const changesAfter = ({ rows, changes = [] }: PlannedTable, count: number) =>
  changes.filter(({ afterRows }) => Math.min(afterRows, rows.length) === count);

/** Counts a new table's rows if they may differ from the number of rows that were inserted. */
async function recountRows(
  connection: ImportConnection,
  { name, create, rows, changes = [] }: PlannedTable,
): Promise<number | null> {
  const mayDiffer = ([into, values]: PlannedTable['rows'][0]): boolean =>
    !into.startsWith('INSERT INTO') || /duplicate key/i.test(values);
  if (create === null || (changes.length === 0 && !rows.some(mayDiffer))) return null;
  const table = { database: null, table: name };
  const reply = await connection.probe([
    { kind: 'select', table, columns: 'count', where: [], limit: null },
  ]);
  return reply.ok ? Number(reply.value[0]?.rows[0]?.[0]) : null;
}

/**
 * Loads a table's rows, skipping those that cannot be parsed or that the database rejects.
 * `onProgress` receives the number of rows that have been handled.
 */
export async function loadRows(
  connection: ImportConnection,
  table: PlannedTable,
  onProgress: (count: number) => void,
): Promise<LoadedRows> {
  const { rows } = table;
  const loaded: LoadedRows = { count: 0, skipped: [], warnings: [], fatalProblem: null };
  await runChanges(connection, table, 0, loaded);
  let script: ParsedRow[] = [];
  let characters = 0;
  for (const [i, [into, values]] of rows.entries()) {
    await connection.yieldToPage();
    const number = i + 1;
    const parsed = await parseImportedSql(`${into} ${values}`);
    if (parsed.ok)
      script.push({ number, into, values, statements: parsed.value.map(allowShortRows) });
    else loaded.skipped.push(skippedRow(number, values, parsed.problem));
    characters += values.length;
    const isFull = script.length === MAX_SCRIPT_ROWS || characters >= MAX_SCRIPT_CHARACTERS;
    if (!isFull && number < rows.length && changesAfter(table, number).length === 0) continue;
    await insertRows(connection, script, loaded, await distinctRowCounter(connection, table.name));
    await runChanges(connection, table, number, loaded);
    if (loaded.fatalProblem !== null) break;
    onProgress(number);
    [script, characters] = [[], 0];
  }
  if (loaded.fatalProblem === null)
    loaded.count = (await recountRows(connection, table)) ?? loaded.count;
  loaded.skipped.sort((a, b) => a.number - b.number);
  return loaded;
}
