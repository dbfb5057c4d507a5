/** Asks for a row at a read point. The solution is the row that a lagging replica's query returns. */
import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import type { PageImage, RecordListInterior } from '../../analysis/cluster/interior-model.ts';
import type { ClusterModel } from '../../analysis/cluster/model.ts';
import type { Lsn, Row } from '../../sim/database/ids.ts';
import { assert } from '../../sim/engine/assert.ts';
import { segmentsOf } from './logs.ts';
import type { Problem, ProblemScene, SolutionStep } from './problem.ts';
import { type Recording, recordRun } from './recording.ts';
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

type PageCase = ReturnType<typeof readCase>;

function readCase({ notes, returnedRows: [row] }: Recording, key: string) {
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

/** Until there is an answer or a step, no record is applied or marked as above the read point. */
function recordList(
  { base, applied, changes }: PageCase,
  { answer, step, source }: ProblemScene,
): RecordListInterior {
  const imageOf = (lsn: Lsn, rows: readonly Row[]): PageImage => ({
    no: base.page,
    lsn,
    kind: '',
    lines: rows.map(rowOf).map(({ key, item }) => ({ id: key, key, text: item })),
  });
  const isRevealed = step !== null || answer !== null;
  const last = applied.findLast(({ timeUs }) => (step ? timeUs <= source.view.timeUs : isRevealed));
  const built = imageOf((last ?? base).lsn, last?.after ?? base.rows);
  const stateOf = (lsn: Lsn) =>
    lsn <= built.lsn ? 'applied' : isRevealed && lsn > base.readPoint ? 'later' : 'waiting';
  return {
    kind: 'record list',
    stored: imageOf(base.lsn, base.rows),
    built: isRevealed ? built : null,
    records: changes.map(({ lsn, key, item }) => ({
      lsn,
      lineId: key,
      text: `row ${key} = ${item}`,
      state: stateOf(lsn),
    })),
    readPoint: base.readPoint,
  };
}

function modelOf(problem: PageCase, scene: ProblemScene): ClusterModel {
  const { source, step } = scene;
  const { segment, instance } = problem.base;
  const id = segmentsOf(source.view).find((each) => each.id === segment)?.host;
  assert(id, 'a storage node serves the read');
  const model = deriveClusterModel(source, {
    follows: step ? 'read' : null,
    subject: { parts: [`machine:${id}`, `machine:${instance}`, 'messages:read'], label: '' },
    // The row's values in the other machines would give the answer away.
    hide: [
      'values',
      'client',
      'count',
      'durable line',
      'services',
      ...(step ? [] : (['messages'] as const)),
    ],
  });
  return { ...model, opened: { id, interior: recordList(problem, scene) } };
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
    posed: recording.posed,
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
    otherAnswers: [],
    steps: stepsOf(problem, reading.toUs),
    judge: (answer) => ({ headline: judgeItem(problem, answer), detail: explain(problem) }),
    modelOf: (scene) => modelOf(problem, scene),
  };
}
