import { nameOtherFormat } from '../../../analysis/drill/import/other-tools.ts';
import type { AppServices } from '../../../app/app.ts';
import { showScenarioDescription } from '../../../app/browser/scenario-description.ts';
import { openWhenPrepared } from '../../../app/run/large-run.ts';
import { SANDBOX_SCREEN } from '../../../app/store/navigation/screen.ts';
import { browserUrl } from '../../../app/url/browser-url.ts';
import { notifyAdjustedSettings } from '../../../app/url/show-run.ts';
import {
  NO_LINK_IN_FILE_MESSAGE,
  type ParsedScenarioFile,
  parseScenarioFile,
  SCENARIO_FILE_FORMAT,
} from '../../../scenario/files/file.ts';
import { MAX_FILE_BYTES } from '../../../scenario/files/file-size.ts';
import { decodeFileText } from '../../../scenario/files/file-text.ts';
import { decodeRunFile, maxBytesAfter } from '../../../scenario/files/run-file-text.ts';
import { namesTourFormat, parseTourFile } from '../../../scenario/files/tour-file.ts';
import { findLinkInText, newerEngineWarning } from '../../../scenario/links/link.ts';
import { decodeDump } from '../../../sql/import/dump/decode-dump.ts';
import {
  formatFromFileName,
  formatFromText,
  type TableFileFormat,
} from '../../../sql/import/file-format.ts';
import { loadMarkdownFor, MARKDOWN_LOAD_ERROR } from '../../../sql/text/markdown/load-markdown.ts';
import { decodeOrAsk } from '../../kit/encoding/ask-encoding.ts';
import { LINK_COLUMN_HEADER } from '../../share/export/table-formats.ts';
import { readSavedPage } from '../../share/outputs/saved-screen.ts';

const NO_TABLES_IN_MARKDOWN =
  'This Markdown file has no scenario, and no SQL that creates or fills a table. Paste other SQL into the SQL panel, or save a table as a .csv file.';

type FileOpenContext = Pick<
  AppServices,
  'player' | 'director' | 'store' | 'frames' | 'questions' | 'links' | 'lessons'
>;

const AWS_OUTPUT_PATTERN = /DB(?:Cluster|Instance)|"aws_rds_cluster/i;

/** The drill also takes other infrastructure tools' files, to explain what it needs instead. */
const isForDrill = (name: string, text: string): boolean =>
  AWS_OUTPUT_PATTERN.test(text) ||
  (nameOtherFormat(text) !== null && guessTableFormat(name, text) === null);

const refuse = ({ store }: FileOpenContext, problem: string): void =>
  store.getState().toast(problem, { tone: 'problem' });

function decoderFor(name: string): typeof decodeFileText {
  if (/\.(?:sql|txt)$/i.test(name)) return decodeDump;
  return formatFromFileName(name) ? decodeFileText : decodeRunFile;
}

/** Returns the file's text, up to its size limit. Returns null after a refusal or a cancellation. */
async function readText(page: FileOpenContext, file: File): Promise<string | null> {
  const read = async (maxBytes: number) =>
    new Uint8Array(await file.slice(0, maxBytes).arrayBuffer());
  const start = await read(MAX_FILE_BYTES);
  const bytes = file.size > MAX_FILE_BYTES ? await read(maxBytesAfter(start)) : start;
  const text = await decodeOrAsk(page.store, file, (encoding) =>
    decoderFor(file.name)(bytes, { encoding, isPartial: bytes.length < file.size }),
  );
  if (text?.ok) return text.value;
  if (text) refuse(page, `${file.name} was not opened. ${text.problem}`);
  return null;
}

/**
 * Opens a scenario file, a tour, an exported run or a log, or imports tables from SQL or delimited text. The
 * AWS CLI's output goes to the failover drill, which is the only reader of several files. Shows an
 * error toast if the first file cannot be opened, or if the others are ignored.
 */
export async function openUserFiles(page: FileOpenContext, files: readonly File[]): Promise<void> {
  const [file] = files;
  if (!file) return;
  const text = await readText(page, file);
  if (text === null) return;
  const reportIgnoredFiles = (): void => {
    if (files.length > 1)
      refuse(
        page,
        `Only the first of ${files.length} files was read. Drop the others one at a time.`,
      );
  };
  // A CSV file exported by Redoscope contains a link to its run, so open the run instead of
  // importing the rows.
  const namedFormat = formatFromFileName(file.name);
  if (namedFormat && !text.includes(LINK_COLUMN_HEADER)) {
    reportIgnoredFiles();
    return importTableFile(page, file, namedFormat, text);
  }
  if (openSavedScreen(page, file.name, text)) return reportIgnoredFiles();
  const parsed = parseScenarioFile(text);
  if (parsed.ok) {
    reportIgnoredFiles();
    return openWhenPrepared(parsed.value.run, () => openRun(page, file.name, parsed.value));
  }
  if (namesTourFormat(text) || findLinkInText(text).startsWith('#tour=')) {
    reportIgnoredFiles();
    return openTour(page, file, text);
  }
  if (parsed.problem === NO_LINK_IN_FILE_MESSAGE) return refuse(page, parsed.problem);
  if (!(await loadMarkdownFor(text))) return refuse(page, MARKDOWN_LOAD_ERROR);
  if (isForDrill(file.name, text))
    return (await import('../../drill/inbox.ts')).sendToDrill(page, files);
  reportIgnoredFiles();
  await openOtherText(page, file, text, parsed.problem);
}

/** Opens a text that is no run as tables or as a log. `problem` says why it is no run. */
async function openOtherText(
  page: FileOpenContext,
  file: File,
  text: string,
  problem: string,
): Promise<void> {
  const format = guessTableFormat(file.name, text);
  if (format) return importTableFile(page, file, format, text);
  if (await openLog(page, text, false)) return;
  refuse(page, isTutorial(file.name, text) ? NO_TABLES_IN_MARKDOWN : problem);
}

/** True if the text was meant as a scenario or a link, even if it is damaged. */
const namesRun = (text: string): boolean =>
  text.includes(SCENARIO_FILE_FORMAT) || findLinkInText(text).startsWith('#v1.');

const isTutorial = (name: string, text: string): boolean => /\.md$/i.test(name) && !namesRun(text);

async function openLog(page: FileOpenContext, text: string, canImport: boolean): Promise<boolean> {
  const { openTable } = await import('../../edited-log/open-table.ts');
  return openTable(page, text, { canImport });
}

/** Returns false unless the text is a saved web page that names its screen. */
function openSavedScreen({ links, store }: FileOpenContext, name: string, text: string): boolean {
  const saved = readSavedPage(text, browserUrl);
  if (!saved) return false;
  const { toast, openDialog } = store.getState();
  if (saved.ok) {
    openDialog(null);
    links.openRoute(saved.value.route);
    toast(`Opened ${name}`);
  } else toast(saved.problem, { tone: 'problem' });
  return true;
}

function openTour({ links, store }: FileOpenContext, file: File, text: string): void {
  const { toast, openDialog } = store.getState();
  openDialog(null);
  if (file.size >= MAX_FILE_BYTES)
    toast('This file is too large to be a tour (the limit is 4 MB).', { tone: 'problem' });
  else if (namesTourFormat(text)) {
    const tour = parseTourFile(text);
    const opened = tour.ok ? links.openTour(tour.value) : tour;
    if (!opened.ok) toast(opened.problem, { tone: 'problem' });
  } else links.open(text);
}

function openRun(
  page: FileOpenContext,
  fileName: string,
  { run, lab, at, rateUs, madeWith, adjusted }: ParsedScenarioFile,
): void {
  const { player, store } = page;
  const { toast, linkProblem, setHidesTools } = store.getState();
  if (linkProblem) setHidesTools(false);
  if (rateUs !== null) player.setRate(rateUs);
  // If the file saved a position, stay paused there. Otherwise, keep playing.
  if (at) player.open(run, at);
  else player.keepPlayingAcross(() => player.open(run));
  showScenarioDescription(store, run.scenario, at);
  // Switch to the first screen, which can describe any run. The other lessons
  // have text that is accurate only for their own runs.
  if (store.getState().hidesTools) page.questions.resume(SANDBOX_SCREEN, null);
  if (lab !== '') {
    store.getState().setLabQuery(lab);
    store.getState().setTab('lab');
  }
  toast(`Opened ${fileName}`);
  notifyAdjustedSettings(page, adjusted);
  const notice = newerEngineWarning(madeWith);
  if (notice !== null) toast(notice, { tone: 'problem' });
}

/** Returns the format of a text file that holds tables, as opposed to a damaged run or prose. */
function guessTableFormat(name: string, text: string): TableFileFormat | null {
  if (!/\.(?:txt|md|log)$/i.test(name) || namesRun(text)) return null;
  const format = formatFromText(text);
  // A tutorial or a session's log can hold SQL, but its commas and bars are no CSV.
  return format === 'sql' || /\.txt$/i.test(name) ? format : null;
}

async function importTableFile(
  page: FileOpenContext,
  file: File,
  format: TableFileFormat,
  text: string,
): Promise<void> {
  if (file.size >= MAX_FILE_BYTES)
    return refuse(page, 'This file is too large to import (the limit is 4 MB).');
  if (format === 'csv' && (await openLog(page, text, true))) return;
  const { importTables } = await import('../sql-console/import-tables.ts');
  await importTables(page, { name: file.name, format, text });
}
