import { dsvFormat, greatest } from 'd3';
import { CLUSTER } from '../../protocol/volume/topology.ts';
import { importedSheet } from '../../scenario/sql/import/csv.ts';
import { importedDump } from '../../scenario/sql/import/dump.ts';
import type { Imported } from '../../scenario/sql/import/tables.ts';
import { plural } from '../../scene/drawing/amount-words.ts';
import type { AppParts } from '../../store/app.ts';

type Around = Pick<AppParts, 'player' | 'store' | 'sqlRunner'>;

const STEP_US = 20_000;
/** A script that is not answered in so many steps waits for somebody. */
const MOST_STEPS = 100;

/** Spreadsheets separate by what their language leaves free, and may say so in a first line. */
function sheetOf(text: string): readonly (readonly string[])[] {
  const [said = '', separator] = /^sep=(.)\r?\n/i.exec(text) ?? [];
  const rest = text.slice(said.length);
  const [head = ''] = rest.replace(/"[^"]*"/g, '').split(/[\r\n]/, 1);
  const most = greatest([',', ';', '\t'], (each: string) => head.split(each).length);
  return dsvFormat(separator ?? most ?? ',').parseRows(rest);
}

/** What a `.sql` or `.csv` file has of tables that fit. */
export const tablesIn = (fileName: string, text: string): Promise<Imported> =>
  /\.sql$/i.test(fileName)
    ? importedDump(text)
    : importedSheet(fileName.replace(/\.\w+$/, '').slice(0, 60) || 'sheet', sheetOf(text));

/** Runs a script in a session, and lets time pass until it is answered. Gives what went wrong, or null. */
async function run({ player, store, sqlRunner }: Around, id: number, script: string) {
  const outcome = () =>
    store
      .getState()
      .sessions.find((session) => session.id === id)
      ?.history.at(-1)?.outcome;
  store.getState().setDraft(id, script);
  await sqlRunner.run(id);
  for (let step = 0; step < MOST_STEPS && outcome()?.kind === 'waiting'; step++) {
    player.seek({ timeUs: player.position().timeUs + STEP_US, n: 0 });
    if (!(await player.settled())) return 'Something else was asked for meanwhile.';
    sqlRunner.refresh();
  }
  const came = outcome();
  if (came?.kind === 'result') return null;
  return came?.kind === 'problem' ? came.sentence : 'The database does not answer.';
}

/** Makes tables of a file, in a session of its own, and says what came of it. */
export async function importTables(page: Around, fileName: string, text: string): Promise<void> {
  const { toast, openSession, setSimple, showPanel } = page.store.getState();
  const { scripts, taken, leftOut } = await tablesIn(fileName, text);
  if (taken.length === 0) {
    const why = leftOut[0] ?? 'It has no CREATE TABLE.';
    toast(`No table of ${fileName} fits. ${why}`, { tone: 'problem', details: leftOut });
    return;
  }
  setSimple(false);
  showPanel('sql');
  page.player.pause();
  const id = openSession(CLUSTER);
  for (const script of scripts) {
    const problem = await run(page, id, script);
    if (problem === null) continue;
    toast(`${fileName} went in only in part.`, { tone: 'problem', details: [problem, ...leftOut] });
    return;
  }
  const rows = taken.reduce((sum, table) => sum + table.rows, 0);
  const done = `${fileName}: ${plural(taken.length, 'table')} with ${plural(rows, 'row')}.`;
  if (leftOut.length === 0) toast(done);
  else toast(`${done} Not all of it fits.`, { tone: 'problem', details: leftOut });
}
