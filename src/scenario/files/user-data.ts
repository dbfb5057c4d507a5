/**
 * Decides what a run holds of the user's. A link, a scenario file or a saved page exists to carry
 * the run, and says what it includes. Any other export leaves out the link if there is anything.
 */

import { deepEqual } from '../../base/json-values.ts';
import type { Act, SqlAct } from '../../sim/aurora/intervention.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { DEFAULT_WORD, quoteWord } from '../../text/word.ts';
import { allActsOf } from '../acts/left-out.ts';
import { writtenWords } from '../acts/written-words.ts';
import { findPresetRun } from '../preset-run.ts';
import { DEFAULT_RUN } from '../presets.ts';
import type { Run, Scenario } from '../run.ts';

const MAX_QUOTED_WORDS = 2;

const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);

/** The statement that the stepper sends to read a row of the built-in table. */
const BUILT_IN_READ = /^SELECT \* FROM shop\.orders WHERE id = \d{1,4}$/;

/** True for that read, and for the settings that an import sends around its rows. */
const isBuiltIn = ({ statements, text }: SqlAct): boolean =>
  text === ''
    ? statements.every(({ kind }) => kind === 'set-foreign-key-checks')
    : statements.length === 1 && BUILT_IN_READ.test(text);

/** An import sends its rows in INSERT statements without text. */
const importsOf = ({ statements, text }: SqlAct) =>
  text === '' ? statements.filter((each) => each.kind === 'insert') : [];

/** Returns the items of `runs` that no built-in run has. An item that runs share is returned once. */
function ownItems<Item>(
  runs: readonly Run[],
  builtIn: readonly Run[],
  itemsOf: (run: Run) => readonly Item[],
): readonly Item[] {
  const known = builtIn.flatMap(itemsOf);
  return runs.flatMap((run) => {
    const own = itemsOf(run).filter((item) => !known.some((each) => deepEqual(each, item)));
    known.push(...own);
    return own;
  });
}

const sqlActsOf = (run: Run) =>
  allActsOf(run).flatMap(({ at, act }) => (act.op === 'sql' ? { at, act } : []));

const tablesOf = ({ scenario }: Run) =>
  scenario.config.volume.databases.flatMap(({ tables }) => tables);

const textOf = ({ id, title, says }: Scenario) => [id, title, says];

function describeWords(words: readonly string[]): string | false {
  if (words.length > MAX_QUOTED_WORDS) return formatCount(words.length, 'typed word');
  const noun = words.length > 1 ? 'words' : 'word';
  return words.length > 0 && `the ${noun} ${formatList(words.map(quoteWord))}`;
}

/** Finds the words, the other SQL and the tables that no preset or lesson already has. */
export function findUserSql(runs: readonly Run[], lessonRuns: readonly Run[] = []) {
  const presets = runs.flatMap(({ scenario }) => findPresetRun(scenario.id)?.run ?? []);
  const builtIn = [DEFAULT_RUN, ...presets, ...lessonRuns];
  const own = <Item>(itemsOf: (run: Run) => readonly Item[]) => ownItems(runs, builtIn, itemsOf);
  const wordOf = new Map<Act, string>(
    runs.flatMap((run) => writtenWords(allActsOf(run)).map((each) => [each.update.act, each.word])),
  );
  const acts = own(sqlActsOf).map(({ act }) => act);
  const isWord = (act: SqlAct) => act.statements.length === 1 && wordOf.has(act);
  const words = new Set(acts.filter(isWord).flatMap((act) => wordOf.get(act) ?? []));
  words.delete(DEFAULT_WORD);
  const scripts = acts.filter((act) => !isWord(act) && !isBuiltIn(act));
  return { words, scripts, tables: own(tablesOf), own };
}

/** Each import has its own session, where another reading of the file creates and fills the table again. */
function countImportedRows(scripts: readonly SqlAct[]): number {
  const [filled, largest] = [new Map<string, number>(), new Map<string, number>()];
  for (const act of scripts) {
    for (const each of act.statements)
      if (each.kind === 'create-table') filled.delete(`${act.session} ${each.name.table}`);
    for (const { table, rows } of importsOf(act)) {
      const key = `${act.session} ${table.table}`;
      const count = (filled.get(key) ?? 0) + rows.length;
      filled.set(key, count);
      largest.set(key, Math.max(count, largest.get(key) ?? 0));
    }
  }
  return sum([...largest.values()]);
}

/**
 * Lists what the runs hold of the user's, as phrases such as "30 imported rows". A run keeps every
 * statement, so this counts rows that were deleted since, and actions that are left out or still
 * to come. Nothing counts that a preset or one of the `lessonRuns` already has.
 */
export function listUserData(runs: readonly Run[], lessonRuns: readonly Run[] = []): string[] {
  const { words, scripts, tables, own } = findUserSql(runs, lessonRuns);
  const rows = countImportedRows(scripts) + sum(tables.map((table) => table.rows.length));
  const statements = sum(scripts.map((act) => act.statements.length - importsOf(act).length));
  return [
    rows > 0 && formatCount(rows, 'imported row'),
    statements > 0 && formatCount(statements, 'SQL statement'),
    describeWords([...words]),
    own(({ scenario }) => [clusterSettingsOf(scenario.config)]).length > 0 &&
      'your cluster’s settings',
    own(({ scenario }) => [textOf(scenario)]).length > 0 && 'the scenario’s description',
  ].filter((phrase) => phrase !== false);
}

/** Returns a sentence such as "Includes 30 imported rows and 4 SQL statements.", or '' for nothing. */
export const describeUserData = (phrases: readonly string[]): string =>
  phrases.length > 0 ? `Includes ${formatList(phrases)}.` : '';
