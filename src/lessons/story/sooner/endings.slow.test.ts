import { expect, it } from 'vitest';
import { createWorld } from '../../../scenario/open.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { createItemsTable } from '../../../sim/database/volume.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { statementAct, writeWordAct } from '../../captions/stepper/word-acts.ts';
import { actAt, createWordRun, ORDER_ID } from '../word-run.ts';
import {
  CRASH_WRITER,
  createWriteRun,
  findBaseline,
  runWithFaults,
  UPDATE_US,
} from './crash-run.ts';
import { playToEnding } from './ending.testkit.ts';
import { simulateTrials, stretchesOf } from './endings.ts';
import { simulateTrials as simulateSharedTrials } from './shared-trials.testkit.ts';

const ORDERS = { database: 'shop', table: 'orders' };
const baseline = findBaseline(createWriteRun('mango'))!;

function trialsWith(faults: readonly Act[], instantsUs = baseline.instantsUs) {
  const task = simulateTrials(baseline, faults, instantsUs);
  for (let step = task.next(); ; step = task.next()) if (step.done) return step.value;
}

it('finds three stretches, which change when the redo and the answer are sent', () => {
  expect(stretchesOf(trialsWith([CRASH_WRITER]))).toMatchObject([
    { fromUs: baseline.changedUs, value: 'book', isConfirmed: false },
    { fromUs: baseline.sentUs, value: 'mango', isConfirmed: false },
    { fromUs: baseline.committedUs, value: 'mango', isConfirmed: true },
  ]);
});

it('gives the tests that share trials the same results, in as many slices', () => {
  const record = (simulate: typeof simulateTrials, word: string) => {
    const [write, known] = [findBaseline(createWriteRun(word))!, new Map()];
    return { slices: [...simulate(write, [CRASH_WRITER], [write.sentUs], known)], known };
  };
  for (const word of ['mango', 'plum', 'mango'])
    expect(record(simulateSharedTrials, word)).toEqual(record(simulateTrials, word));
});

const dropAllRedo = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].map(
  (target): Act => ({ op: 'drop-redo', target, group: 0, sentUs: baseline.sentUs }),
);

it.each<[string, readonly Act[]]>([
  ['the writer', [CRASH_WRITER]],
  ['its zone and the redo in flight', [{ op: 'crash-zone', az: 'A' }, ...dropAllRedo]],
])('agrees with a full run just before and after every event, on losing %s', (_, faults) => {
  const trials = trialsWith(faults);
  const times = [...baseline.instantsUs, baseline.endUs].flatMap((each) => [each - 1, each]);
  for (const timeUs of times.slice(1))
    expect(
      trials.findLast(({ fromUs }) => fromUs <= timeUs),
      `${timeUs} µs`,
    ).toMatchObject(playToEnding(runWithFaults(baseline, faults, timeUs)));
});

const kill = (...ids: string[]) => ids.map((target): Act => ({ op: 'crash', target }));

it.each<[string, readonly Act[], string | null]>([
  ['both instances', kill('W', 'R1'), 'mango'],
  ['the write quorum', kill('W', 'A1', 'A2', 'B1'), null],
  ['both instances and the write quorum', kill('W', 'R1', 'A1', 'A2', 'B1'), null],
])(
  'calls the database closed only if a full run stays closed, on losing %s',
  (_, faults, value) => {
    const [trial] = trialsWith(faults, [baseline.sentUs]);
    expect(playToEnding(runWithFaults(baseline, faults, baseline.sentUs)).value).toBe(value);
    expect(trial?.value).toBe(value);
    expect(trial?.obstacle !== undefined).toBe(value === null);
  },
);

/** Crashes the writer with the statement's redo in flight, and repeats the statement on the new writer. */
function retryAfterCrash(statement: Statement) {
  // The table generates its keys, because a repeated key would be refused.
  const table = createItemsTable('shop', 'orders');
  const columns = table.columns.with(0, { ...table.columns[0]!, counts: true });
  const tables = [{ create: { ...table, columns }, rows: [[ORDER_ID, 'book']] }];
  const config = { volume: { databases: [{ name: 'shop', tables }] } };
  const first = actAt(UPDATE_US, statementAct(statement, 'W'));
  const play = (...later: Intervention[]) => [
    ...createWorld(createWordRun(config, [first, ...later])).runUntil(seconds(21)),
  ];
  const sent = play().find(({ notes }) => notes.some(({ type }) => type === 'batch-sent'))!;
  const where = [{ column: 'item', is: '=', value: 'mango' }] as const;
  const select: Statement = { kind: 'select', table: ORDERS, where, columns: 'all', limit: null };
  return play(
    actAt(sent.timeUs + 1, CRASH_WRITER),
    actAt(seconds(19), statementAct(statement, 'R1')),
    actAt(seconds(20), statementAct(select, 'R1')),
  ).flatMap(({ envelope }) => (envelope.type === 'REPLY' && envelope.message.result) || []);
}

it('changes no row when the unconfirmed UPDATE is retried, but adds a second one for an INSERT', () => {
  expect(retryAfterCrash(writeWordAct(ORDER_ID, 'mango').statements[0]!)).toMatchObject([
    { changed: 0 },
    { rows: { length: 1 } },
  ]);
  expect(
    retryAfterCrash({
      kind: 'insert',
      table: ORDERS,
      columns: ['item'],
      rows: [['mango']],
      onDuplicate: [],
    }),
  ).toMatchObject([{ changed: 1 }, { rows: { length: 2 } }]);
});

it('finds no write in a run without the UPDATE', () => {
  expect(findBaseline({ ...baseline.run, interventions: [] })).toBeNull();
});
