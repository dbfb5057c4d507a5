/**
 * Imports a file's tables into the run.
 *
 * `planFileImport` reads the file. `import-load.ts` and `import-rows.ts` then send its SQL to a fork
 * of the run (`import-connection.ts`), and the scripts that succeeded are added to the real run as
 * one undo step. `import-dialog.tsx` shows the progress, and then the report.
 */
import { sum } from 'd3-array';
import type { AppServices } from '../../../app/app.ts';
import { TimeSlice, yieldToPage } from '../../../app/clock/sliced-task.ts';
import type { ImportReport } from '../../../app/store/file-import.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { quoteName } from '../../../sql/definition/token-reader.ts';
import { nameFromFile, planFileImport, type TableFile } from '../../../sql/import/plan-file.ts';
import type { ReadingOptions } from '../../../sql/import/reading.ts';
import type { ImportPlan } from '../../../sql/import/tables.ts';
import { toPlainSql } from '../../../sql/parse-sql.ts';
import { findPreviewProblem } from '../../../sql/text/preview.ts';
import type { SqlReading } from '../../../sql/text/sql-reading.ts';
import { onDialogClosed } from '../../kit/on-dialog-closed.ts';
import { ImportConnection } from './import-connection.ts';
import { findDatabaseFor, type LoadedTables, loadTables } from './import-load.ts';
import { openPreview } from './preview/open-preview.ts';

type ImportContext = Pick<AppServices, 'player' | 'director' | 'store' | 'frames'>;

/** A finished import, which a second reading of the same file replaces. */
interface EarlierImport {
  readonly session: SessionId;
  readonly database: string;
  readonly firstIntervention: Intervention | undefined;
}

interface ImportJob {
  readonly file: TableFile;
  readonly options: ReadingOptions;
  readonly plan: ImportPlan;
  readonly session: SessionId;
  /** True if the tables to drop are those of an earlier reading of the file. */
  readonly isReplacement: boolean;
}

const INTERRUPTED = err('Another action interrupted the import.');
const CANCELED_MESSAGE = 'The import was canceled. The run is unchanged.';
/** Reading this much takes up to half a second. */
const LARGE_FILE_CHARACTERS = 500_000;
/** Time for the dialog to appear, because some steps of reading block the page. */
const PAINT_DELAY_MS = 150;
const NO_TABLES_MESSAGE = 'The file has no CREATE TABLE statement.';

/** Adds the connection's scripts to the run and replays them. Removes them again on cancel. */
async function addToRun(
  { player, director }: ImportContext,
  { interventions, position }: ImportConnection,
  signal: AbortSignal,
): Promise<void> {
  const start = player.position();
  const rollBack = (): void => {
    player.undo();
    director.seek(start);
  };
  player.interveneAll(interventions, position);
  signal.addEventListener('abort', rollBack);
  await player.settled();
  signal.removeEventListener('abort', rollBack);
  signal.throwIfAborted();
}

function buildReport(
  page: ImportContext,
  { file, options, plan, session, isReplacement }: ImportJob,
  { database, tables, dropped, warnings }: LoadedTables,
  firstIntervention: Intervention | undefined,
): ImportReport {
  const drops = dropped.map((name) => `The existing table ${name} was dropped, as the file says.`);
  const earlier = { session, database, firstIntervention };
  return {
    fileName: file.name,
    database,
    tables,
    facts: plan.reading?.facts ?? [],
    choices: plan.reading?.choices ?? [],
    warnings: [...warnings, ...(isReplacement ? [] : drops), ...plan.warnings],
    importAgain: (answers) => importTables(page, file, { ...options, ...answers }, earlier),
  };
}

/** Runs the import. The run changes only if this succeeds. Throws if `signal` aborts. */
async function runImport(
  page: ImportContext,
  job: ImportJob,
  signal: AbortSignal,
): Promise<Result<ImportReport>> {
  const { player, store } = page;
  const { file, plan, session } = job;
  const totalRows = sum(plan.tables, ({ rows }) => rows.length);
  const showProgress = (completedRows: number): void =>
    store.getState().setImportProgress({ fileName: file.name, completedRows, totalRows });
  showProgress(0);
  const [run, start] = [player.run(), player.position()];
  const connection = new ImportConnection(page, session, signal);
  const database =
    plan.database ?? (await findDatabaseFor(connection, plan.tables, nameFromFile(file.name)));
  const isDump = file.format === 'sql';
  const loaded = await loadTables(connection, database, plan.tables, isDump, showProgress);
  signal.throwIfAborted();
  if (!loaded.ok) return loaded;
  const { tables, dropped, warnings } = loaded.value;
  if (tables.length + dropped.length === 0) return err(warnings.join(' ') || NO_TABLES_MESSAGE);
  if (player.run() !== run || comparePositions(player.position(), start) !== 0) return INTERRUPTED;
  await addToRun(page, connection, signal);
  const [first] = connection.interventions;
  if (!player.run().interventions.some((each) => each === first)) return INTERRUPTED;
  return ok(buildReport(page, job, loaded.value, first));
}

/** Runs `work` in the import's dialog. Returns null if the user cancels, which closes the dialog. */
async function runInDialog<T>(
  { store }: ImportContext,
  work: (signal: AbortSignal) => Promise<Result<T>>,
): Promise<Result<T> | null> {
  const controller = new AbortController();
  store.getState().openDialog('import');
  const unsubscribe = onDialogClosed(store, 'import', () => controller.abort());
  const result = await work(controller.signal).catch((error: unknown) =>
    controller.signal.aborted ? null : err(`An internal error stopped the import. ${error}`),
  );
  unsubscribe();
  if (result?.ok === false) store.getState().openDialog(null);
  return result;
}

/** Reads a file. A large one shows the dialog meanwhile. Returns null if the user cancels. */
async function readFile(
  page: ImportContext,
  file: TableFile,
  options: ReadingOptions,
): Promise<ImportPlan | null> {
  const { importProgress, setImportProgress, openDialog } = page.store.getState();
  if (importProgress || file.text.length < LARGE_FILE_CHARACTERS)
    return planFileImport(file, options);
  setImportProgress({ fileName: file.name, completedRows: 0, totalRows: null });
  const plan = await runInDialog(page, async (signal) => {
    await new Promise((resolve) => setTimeout(resolve, PAINT_DELAY_MS));
    const slice = new TimeSlice(() => page.frames.now());
    const pause = () => yieldToPage(slice, signal);
    const read = await planFileImport(file, options, pause);
    // A click on Cancel may be waiting.
    await pause();
    return ok(read);
  });
  if (plan?.ok) openDialog(null);
  setImportProgress(null);
  return plan && (plan.ok ? plan.value : { tables: [], warnings: [plan.problem] });
}

/**
 * Makes the job replace the tables of an earlier import. If that import has been undone, a table of
 * the same name did not come from the file, so it must not be dropped.
 */
function replacing(
  { player }: ImportContext,
  job: ImportJob,
  earlier: EarlierImport | null,
): ImportJob {
  if (!earlier) return job;
  const appliedCount = player.inspect((world) => world.applied);
  const applied = player.run().interventions.slice(0, appliedCount);
  if (!applied.some((each) => each === earlier.firstIntervention)) return job;
  const tables = job.plan.tables.map((table) => ({ ...table, dropsExisting: true }));
  return { ...job, plan: { ...job.plan, database: earlier.database, tables }, isReplacement: true };
}

function showReport({ store }: ImportContext, session: SessionId, report: ImportReport): void {
  const { dismissActions, setDraft, setImportReport } = store.getState();
  // An earlier toast's Undo would now undo the import, and the report has its own Save button.
  dismissActions();
  const [table] = report.tables;
  if (table) setDraft(session, `SELECT * FROM ${quoteName(table.name)} LIMIT 10`);
  setImportReport(session, report);
}

async function previewAndImport(
  page: ImportContext,
  file: TableFile,
  reading: SqlReading,
): Promise<void> {
  const text = await openPreview(page.store, {
    text: reading.preview(),
    notices: reading.notices ?? [],
    fileName: file.name,
    // The report lists the statements that cannot be imported.
    check: async (edited) => findPreviewProblem(await toPlainSql(edited)),
  });
  if (text !== null) await importTables(page, { ...file, text });
}

/**
 * Imports a file's tables in a new SQL session and shows a report. Uses the database that the file
 * selects, the one that has the tables it writes to, or else one named after the file. If nothing
 * is imported, a toast says why.
 */
export async function importTables(
  page: ImportContext,
  file: TableFile,
  options: ReadingOptions = {},
  earlier: EarlierImport | null = null,
): Promise<void> {
  const plan = await readFile(page, file, options);
  if (!plan) return page.store.getState().toast(CANCELED_MESSAGE);
  if (plan.toPreview) return previewAndImport(page, file, plan.toPreview);
  const { director, store } = page;
  const state = store.getState();
  const refuse = (reason: string): void =>
    state.toast(`No tables were imported from ${file.name}. ${reason}`, {
      tone: 'problem',
      details: plan.warnings.filter((warning) => warning !== reason),
    });
  if (state.importProgress) return refuse('Another import is still running.');
  if (plan.tables.length === 0) return refuse(plan.warnings[0] ?? NO_TABLES_MESSAGE);
  state.setHidesTools(false);
  state.showPanel('sql');
  director.pause();
  const session = earlier?.session ?? state.openSession(CLUSTER_ENDPOINT);
  const job = { file, options, plan, session, isReplacement: false };
  const result = await runInDialog(page, (signal) =>
    runImport(page, replacing(page, job, earlier), signal),
  );
  if (result?.ok) showReport(page, session, result.value);
  else {
    if (!earlier) state.closeSession(session);
    state.activateSession(state.activeSession);
  }
  if (!result) state.toast(CANCELED_MESSAGE);
  else if (!result.ok) refuse(result.problem);
  state.setImportProgress(null);
}
