import { expect, test } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { assert } from '../../../sim/engine/assert.ts';
import { parseSql } from '../../../sql/parse-sql.ts';
import { presetWith } from '../clients/record-clients.testkit.ts';
import {
  compare,
  kill,
  restart,
  type Script,
  scriptedRun,
  ZONE_AND_NODE,
} from './without.testkit.ts';

/** In engine 11, reads wait behind a stuck write, and stay with their replica. */
const HOME_IN_ENGINE_11 = {
  ...presetWith('one-row', [], { engine: 11 }),
  seed: createHomeRun().seed,
};
const THREE_DOWN: Script = [
  [500, kill('A1')],
  [500, kill('B1')],
  [500, kill('C1')],
];
const ALL_DESTROYED: Script = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].map((target) => [
  500,
  { op: 'lose', target },
]);

test.each<[string, Script, number, number]>([
  ['same-so-far', [[500, kill('A1')]], 0, 500.001],
  ['few', [[500, kill('A1')]], 0, 670],
  ['unblocked', THREE_DOWN, 0, 500.001],
  ['recoverable', ALL_DESTROYED.slice(0, 4), 3, 1_000],
  ['writes-later', [...THREE_DOWN, [800, kill('C2')]], 0, 1_200],
  ['same', [[2_000, kill('C1')]], 0, 5_000],
  ['writes-longer', [...THREE_DOWN, [800, restart('A1')], [2_000, restart('B1')]], 3, 3_000],
  ['writes-new-outage', [[10, kill('A2')], [20, restart('A2')], ...THREE_DOWN.slice(1)], 1, 1_500],
  ['writes-count', [...THREE_DOWN, [700, restart('A1')], [1_200, kill('W')]], 0, 9_000],
  ['no-loss', ALL_DESTROYED, 0, 1_000],
  [
    'more-commits',
    [[500, { op: 'workload', workload: { ...ZONE_AND_NODE.scenario.config.workload, on: false } }]],
    0,
    1_500,
  ],
  ['fewer-commits', [[500, { op: 'write', count: 1 }]], 0, 1_000],
])('on the first screen: %s', (id, script, index, ms) => {
  expect(compare(scriptedRun(script, 'one-row'), index, ms).id).toBe(`without.${id}`);
});

test.each([
  [
    "UPDATE orders SET item = 'x' WHERE id = 1900",
    'SELECT item FROM orders WHERE id = 1900',
    'Without the UPDATE, the SELECT returns different values.',
  ],
  [
    'CREATE TABLE t (id INT PRIMARY KEY)',
    'INSERT INTO t VALUES (1)',
    'Without the CREATE TABLE, the INSERT ends with an error.',
  ],
])('compares the answer to a statement after %s', async (first, second, headline) => {
  const typed = async (text: string): Promise<Act> => {
    const parsed = await parseSql(text);
    assert(parsed.ok, 'the SQL must parse');
    return { op: 'sql', session: 101, endpoint: 'W', statements: parsed.value, text };
  };
  const run = scriptedRun(
    [
      [10, await typed(first)],
      [50, await typed(second)],
    ],
    'quiet',
  );
  expect(compare(run, 0, 100).headline).toBe(headline);
  expect(compare(run, 1, 100).id).not.toBe('without.answer');
});

test.each([500.001, 670])('says what the cluster can do at %d ms, with too few writes', (ms) => {
  const { headline, detail } = compare(scriptedRun([[500, kill('A1')]], 'one-row'), 0, ms);
  expect(headline).toBe('Without killing A1, writes can commit either way.');
  expect(detail).not.toMatch(/\d/);
});

test.each<[string, string, Script, number]>([
  ['unblocked', 'one-row', THREE_DOWN, 500],
  ['unblocked', 'quiet', THREE_DOWN, 501],
  ['quorum', 'one-row', [...THREE_DOWN, [500, kill('W')]], 501],
  ['undelayed', 'quiet', [[500, { op: 'slow', target: 'W', on: true }]], 501],
])(
  'compares the clusters before a write shows the difference: %s in %s',
  (id, preset, script, ms) => {
    expect(compare(scriptedRun(script, preset), 0, ms).id).toBe(`without.${id}`);
  },
);

test('claims no difference in reads from a client that sent none', () => {
  const { interventions } = scriptedRun([...THREE_DOWN, [800, kill('R1')]]);
  const { id, detail } = compare({ ...HOME_IN_ENGINE_11, interventions }, 2, 3_000);
  expect(id).toBe('without.writes-no-outage');
  expect(detail).not.toContain('reads');
});

test('still finds the reads that a replica’s death stopped before writes did', () => {
  const { interventions } = scriptedRun([
    [10, kill('R1')],
    ...THREE_DOWN.map(([, act]) => [3_000, act] as const),
  ]);
  const { headline, detail } = compare({ ...HOME_IN_ENGINE_11, interventions }, 0, 5_000);
  expect(headline + detail).toMatch(/reads.* do not stop/);
});

test('keeps the caveat of a failover’s length', () => {
  expect(compare(scriptedRun([[100, kill('W')]], 'one-row'), 0, 19_000).detail).toContain(
    'not counting',
  );
});

test('says plainly that nothing changed', () => {
  const run = scriptedRun([...THREE_DOWN, [700, kill('C2')]], 'one-row');
  expect(compare(run, 3, 1_000).headline).toBe('Without killing C2, nothing has changed so far.');
});

test('says that a kill of the new writer now kills a replica', () => {
  const run = scriptedRun(
    [
      [100, { op: 'promote', target: 'R1' }],
      [19_000, kill('R1')],
    ],
    'one-row',
  );
  expect(compare(run, 0, 19_500).detail).toMatch(/Action 2 is now .*replica R1/);
});

test('states a caveat of both outages once, after their lengths', () => {
  const script: Script = [...THREE_DOWN, [5_000, restart('A1')], [6_000, kill('W')]];
  const { detail } = compare(scriptedRun(script, 'one-row'), 1, 25_000);
  expect(detail?.replace(/\s/g, ' ')).toMatch(
    /^Writes stop for 18 s instead of 2\d s in all, not counting DNS \(about 10 s\)\./,
  );
});
