/** Asks for a row at a read point. The solution is the row that a lagging replica's query returns. */
import { pageScene, type RowChange } from '../../graphics/scene/practice/page-scene.ts';
import type { Row } from '../../sim/database/ids.ts';
import { assert } from '../../sim/engine/assert.ts';
import type { Problem, ProblemScene, SolutionStep } from './problem.ts';
import { type Recording, recordRun, type TimedNote } from './recording.ts';
import { readRowOnReplica, Script, SETTLE_US, updateRow } from './script.ts';

/** The first keys of the pages that the replica has not cached. */
const UNCACHED_PAGES = [1_840, 1_960, 2_080];
/** None of these is in the initial table, so an answer identifies one record. */
const ITEMS = ['apple', 'bell', 'comb', 'drum', 'fork', 'hat', 'map', 'pen', 'soap', 'tea', 'vase'];

const RULE =
  'Start from the old page and apply its redo records in LSN order, up to the read point. Ignore the records above it. The last applied record for a row decides its value. If there is none, the row keeps its old value.';

function scriptPage(seed: number) {
  const script = new Script(seed);
  const firstKey = script.pick(UNCACHED_PAGES);
  const keys = [0, 10, 20, 30].map((offset) => firstKey + offset);
  const key = script.pick(keys);
  const updatedKeys = script.shuffle([key, key, ...keys]);
  const items = script.shuffle(ITEMS);
  const streamedCount = script.integer(2, 5);
  updatedKeys.forEach((each, i) => {
    // The replica's read point stays here, while storage receives the remaining records.
    if (i === streamedCount)
      script.add([{ op: 'partition', from: ['W'], to: ['R1'], on: true }], 0);
    script.add([updateRow(each, items[i] ?? '')], SETTLE_US);
  });
  const reading = script.add([readRowOnReplica(key)], 2 * SETTLE_US);
  return { run: script.toRun(), key: `${key}`, reading };
}

const rowOf = ({ values: [key, item] }: Row) => ({ key: `${key}`, item: `${item}` });

interface PageCase {
  readonly key: string;
  readonly solution: string;
  readonly base: TimedNote<'page-base'>;
  readonly applied: readonly TimedNote<'record-applied'>[];
  readonly changes: readonly RowChange[];
}

function readCase({ notes, returnedRows: [row] }: Recording, key: string): PageCase {
  const base = notes('page-base').find(({ instance }) => instance === 'R1');
  assert(base && row, 'the replica reads the page from storage');
  const applied = notes('record-applied').filter(
    ({ instance, segment }) => instance === base.instance && segment === base.segment,
  );
  const changes = notes('mtr-closed')
    .flatMap(({ records }) => records)
    .flatMap(({ page, lsn, delta }) =>
      page === base.page && delta.kind === 'put-row' ? { lsn, ...rowOf(delta.row) } : [],
    );
  return { key, solution: `${row[1]}`, base, applied, changes };
}

function explain({ key, solution, base, changes }: PageCase): string {
  const source = changes.find(({ item }) => item === solution);
  return source
    ? `Up to read point ${base.readPoint}, the last redo record for row ${key} is ${source.lsn}, which sets it to “${solution}”.`
    : `No redo record up to read point ${base.readPoint} changes row ${key}, so it is still “${solution}”.`;
}

function judgeItem({ key, solution, base, changes }: PageCase, answer: string): string {
  if (answer === solution) return `Right: row ${key} is “${solution}”.`;
  const source = changes.find(({ item }) => item === answer);
  if (!source) return 'You read the old page without applying its redo records.';
  if (source.key !== key) return `You applied a record for another row, ${source.key}.`;
  return source.lsn > base.readPoint
    ? 'You applied a record above the read point.'
    : 'You stopped early: the row changes again by the read point.';
}

function stepsOf(problem: PageCase, endUs: number): readonly SolutionStep[] {
  const { base, applied, solution } = problem;
  return [
    {
      toUs: base.timeUs,
      headline: 'A storage node loads the old page.',
      detail: `R1 lags behind the writer, so it asked for the page as of LSN ${base.readPoint}.`,
    },
    {
      fromUs: base.timeUs,
      toUs: (applied.at(-1) ?? base).timeUs,
      headline: 'It applies the redo records up to the read point.',
      detail: 'It applies them in LSN order, and leaves out the newer ones.',
    },
    { toUs: endUs, headline: `R1’s query returns “${solution}”.`, detail: explain(problem) },
  ];
}

function figureOf({ base, applied, changes }: PageCase, { answer, step, view }: ProblemScene) {
  const done = applied.filter(({ timeUs }) => (step ? timeUs <= view.timeUs : answer !== null));
  const last = done.at(-1);
  return {
    oldRows: base.rows.map(rowOf),
    rows: (last?.after ?? base.rows).map(rowOf),
    pageLsn: (last ?? base).lsn,
    changes,
    readPoint: base.readPoint,
    marksReadPoint: step !== null || answer !== null,
  };
}

export function createPageProblem(seed: number): Problem {
  const { run, key, reading } = scriptPage(seed);
  const recording = recordRun(run, reading.fromUs, reading.toUs);
  const problem = readCase(recording, key);
  const { base, changes, solution } = problem;
  const oldRows = base.rows.map(rowOf);
  const candidates = [...oldRows.filter((row) => row.key === key), ...changes];
  return {
    run,
    view: recording.view,
    prompt: {
      headline: `What is row ${key} at read point ${base.readPoint}?`,
      detail:
        'A read replica asks a storage node for this page as of that LSN. Each redo record is a committed update.',
    },
    facts: [
      ...oldRows.map((row) => `On the old page, row ${row.key} is ${row.item}.`),
      ...changes.map((each) => `Redo record ${each.lsn} sets row ${each.key} to ${each.item}.`),
    ],
    rule: RULE,
    choices: candidates.map(({ item }) => item).toSorted(),
    isMultiple: false,
    solution,
    steps: stepsOf(problem, reading.toUs),
    judge: (answer) => ({ headline: judgeItem(problem, answer), detail: explain(problem) }),
    draw: (scene, viewport) => pageScene(figureOf(problem, scene), viewport),
  };
}
