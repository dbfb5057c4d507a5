import { greatest, sum } from 'd3-array';
import { dsvFormat } from 'd3-dsv';
import type { AppServices } from '../../../app/app.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { printIdentifier } from '../../../sim/database/statements/print-tokens.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { importCsvRows } from '../../../sql/import/csv.ts';
import { importSqlDump } from '../../../sql/import/dump.ts';
import type { ImportPlan } from '../../../sql/import/tables.ts';
import { formatCount } from '../../../text/format.ts';

type ImportContext = Pick<AppServices, 'player' | 'store' | 'sqlRunner'>;

const STEP_US = 20_000;
/** A script that is not answered in so many steps waits for somebody. */
const MAX_STEPS = 100;

interface Failure {
  readonly message: string;
  /** True if the import cannot continue with the next table. */
  readonly isFatal: boolean;
}

const INTERRUPTED: Failure = { message: 'Another action interrupted the import.', isFatal: true };
const NO_RESPONSE: Failure = { message: 'The database did not respond.', isFatal: true };

/** Spreadsheets separate by what their language leaves free, and may say so in a first line. */
function parseDelimited(text: string): readonly (readonly string[])[] {
  const [directive = '', separator] = /^sep=(.)\r?\n/i.exec(text) ?? [];
  const rest = text.slice(directive.length);
  const [firstLine = ''] = rest.replace(/"[^"]*"/g, '').split(/[\r\n]/, 1);
  const likeliest = greatest([',', ';', '\t'], (each: string) => firstLine.split(each).length);
  return dsvFormat(separator ?? likeliest ?? ',').parseRows(rest);
}

const nameFromFile = (fileName: string): string =>
  fileName
    .replace(/\.\w+$|`/g, '')
    .trim()
    .slice(0, 60) || 'sheet';

/** What a `.sql` or `.csv` file has of tables that fit. */
export const planFileImport = (fileName: string, text: string): Promise<ImportPlan> =>
  /\.sql$/i.test(fileName)
    ? importSqlDump(text)
    : importCsvRows(nameFromFile(fileName), parseDelimited(text));

const lastOutcome = ({ store }: ImportContext, id: number) =>
  store
    .getState()
    .sessions.find((session) => session.id === id)
    ?.history.at(-1)?.outcome;

/** Runs a script in a session, and lets time pass until it is answered. Gives what went wrong, or null. */
async function runScript(page: ImportContext, id: number, script: string): Promise<Failure | null> {
  const { player, store, sqlRunner } = page;
  store.getState().setDraft(id, script);
  await sqlRunner.run(id);
  for (let step = 0; step < MAX_STEPS && lastOutcome(page, id)?.kind === 'waiting'; step++) {
    player.seek({ timeUs: player.position().timeUs + STEP_US, n: 0 });
    if (!(await player.settled())) return INTERRUPTED;
    sqlRunner.refresh();
  }
  const outcome = lastOutcome(page, id);
  if (outcome?.kind === 'result') return null;
  return outcome?.kind === 'problem' ? { message: outcome.message, isFatal: false } : NO_RESPONSE;
}

async function runScripts(page: ImportContext, id: number, scripts: readonly string[]) {
  for (const script of scripts) {
    const problem = await runScript(page, id, script);
    if (problem !== null) return problem;
  }
  return null;
}

/** Uses the database of this name, or with a number behind it the first that has none of the tables to be made. */
async function selectDatabase(
  page: ImportContext,
  id: number,
  requestedName: string,
  tables: ImportPlan['tables'],
) {
  for (let number = 1; ; number++) {
    const database = number === 1 ? requestedName : `${requestedName}_${number}`;
    const script = `CREATE DATABASE IF NOT EXISTS ${printIdentifier(database)}; USE ${printIdentifier(database)}; SHOW TABLES`;
    const failure = await runScript(page, id, script);
    const outcome = lastOutcome(page, id);
    const existing = (outcome?.kind === 'result' && outcome.tables.at(-1)?.rows.flat()) || [];
    const isTaken = tables.some(
      (table) => table.hasCreate && existing.some((other) => isSameName(`${other}`, table.name)),
    );
    if (failure !== null || !isTaken) return { database, failure };
  }
}

/** A table that is refused keeps no other from going in. */
async function runTables(page: ImportContext, id: number, tables: ImportPlan['tables']) {
  const imported: ImportPlan['tables'][0][] = [];
  const problems: string[] = [];
  for (const table of tables) {
    const problem = await runScripts(page, id, table.scripts);
    if (problem === null) imported.push(table);
    else problems.push(`Table ${table.name} was not fully imported. ${problem.message}`);
    if (problem?.isFatal) break;
  }
  return { whole: imported, problems };
}

/** Makes tables of a file, in the database that it uses or one of its name, in a session of its own, and says what came of it. */
export async function importTables(
  page: ImportContext,
  fileName: string,
  text: string,
): Promise<void> {
  const { toast, openSession, setDraft, setLanding, showPanel } = page.store.getState();
  const { database, tables, warnings } = await planFileImport(fileName, text);
  if (tables.length === 0) {
    const reason = warnings[0] ?? 'The file has no CREATE TABLE statement.';
    toast(`No tables were imported from ${fileName}. ${reason}`, {
      tone: 'problem',
      details: warnings,
    });
    return;
  }
  setLanding(false);
  showPanel('sql');
  page.player.pause();
  const id = openSession(CLUSTER_ENDPOINT);
  const requestedName = database ?? nameFromFile(fileName);
  const { database: used, failure } = await selectDatabase(page, id, requestedName, tables);
  const { whole: imported, problems } =
    failure === null
      ? await runTables(page, id, tables)
      : { whole: [], problems: [failure.message] };
  if (imported[0]) setDraft(id, `SELECT * FROM ${printIdentifier(imported[0].name)} LIMIT 10`);
  const details = [...problems, ...warnings];
  const rows = sum(imported, (table) => table.rows);
  const where = used === requestedName ? '' : ` into database ${used}`;
  const message = `${fileName}: imported ${formatCount(imported.length, 'table')} with ${formatCount(rows, 'row')}${where}.`;
  if (details.length === 0) toast(message);
  else toast(`${message} Some parts were changed or skipped.`, { tone: 'problem', details });
}
