import { describe, expect, it } from 'vitest';
import { type TestCluster, testConfig } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { cachedPages } from '../../sim/database/pages/page-cache.ts';
import { runFuzzBatch } from '../../verify/fuzz/batch.ts';
import { createScriptedCluster, type ScriptStep } from './cluster.testkit.ts';

const ADD = "INSERT INTO orders VALUES (7, 'tea')";
const CHANGE = "UPDATE orders SET item = 'rum' WHERE id = 7";
const READ = 'SELECT item FROM orders WHERE id = 7';
const CRASH = 'ALTER SYSTEM CRASH INSTANCE';

const pagesFetched = (cluster: TestCluster, id: string, sinceMs: number): number =>
  cluster
    .notesOf('page-admitted')
    .filter(({ instance, atUs }) => instance === id && atUs >= sinceMs * 1_000).length;

const crashAndRestart = (target: string): ScriptStep[] => [
  [100, { op: 'crash', target }],
  [110, { op: 'restore', target }],
];

describe.each(['W', 'R1'])('the buffer cache of %s', (id) => {
  /** Reads a row before and after the fault, and counts the pages that the second read fetches. */
  async function fetchedAfter(fault: readonly ScriptStep[], engine: 6 | 7 = 7): Promise<number> {
    const { cluster, replies } = await createScriptedCluster(
      [[1, ADD], [50, READ, 102, id], ...fault, [3_000, READ, 103, id]],
      { engine },
    );
    cluster.runTo(3_100);
    expect(replies.at(-1)).toEqual([['tea']]);
    return pagesFetched(cluster, id, 3_000);
  }

  it('survives CRASH INSTANCE', async () => {
    expect(await fetchedAfter([[100, CRASH, 104, id]])).toBe(0);
  });

  it('is lost with CRASH INSTANCE in engine 6', async () => {
    expect(await fetchedAfter([[100, CRASH, 104, id]], 6)).toBeGreaterThan(0);
  });

  it('is lost with CRASH NODE', async () => {
    expect(await fetchedAfter([[100, 'ALTER SYSTEM CRASH NODE', 104, id]])).toBeGreaterThan(0);
  });

  it('is lost when the host crashes', async () => {
    expect(await fetchedAfter(crashAndRestart(id))).toBeGreaterThan(0);
  });
});

it.each<string | Act>(['ALTER SYSTEM CRASH DISPATCHER', { op: 'patch', target: 'W' }])(
  'the writer keeps its cache across %j',
  async (restart) => {
    const { cluster, replies } = await createScriptedCluster([
      [1, ADD],
      [100, restart],
      [1_000, READ],
    ]);
    cluster.runTo(1_100);
    expect(cluster.notesOf('volume-opened')).toHaveLength(1);
    expect(replies.at(-1)).toEqual([['tea']]);
    expect(pagesFetched(cluster, 'W', 1_000)).toBe(0);
  },
);

it('a change that recovery truncates does not survive in the cache', async () => {
  const { cluster, replies } = await createScriptedCluster([
    [1, ADD],
    [50, { op: 'loss', ppm: 1_000_000 }],
    [60, CHANGE],
    [100, CRASH, 102],
    [110, { op: 'loss', ppm: 0 }],
    [2_000, READ, 103],
  ]);
  const before = cachedPages(cluster.runTo(90).writer.db.cache);
  const durable = before.filter(({ lsn }) => lsn <= cluster.writer.volume.vdl);
  expect(durable.length).toBeLessThan(before.length);
  expect(cachedPages(cluster.runTo(105).writer.db.cache)).toEqual(durable);
  expect(cluster.notesOf('instance')[0]).toMatchObject({
    state: 'down',
    cachedPages: durable.length,
  });
  cluster.runTo(2_100);
  expect(replies.at(-1)).toEqual([['tea']]);
});

it('a restarted replica updates its surviving cache with the commits it missed', async () => {
  const { cluster, replies } = await createScriptedCluster([
    [1, ADD],
    [50, READ, 102, 'R1'],
    [100, CRASH, 102, 'R1'],
    [150, CHANGE],
    [500, READ, 102, 'R1'],
  ]);
  cluster.runTo(600);
  expect(replies.at(-1)).toEqual([['rum']]);
  expect(pagesFetched(cluster, 'R1', 100)).toBe(0);
  expect(cluster.notesOf('instance').at(-1)).toMatchObject({
    state: 'up',
    cachedPages: cluster.replica('R1').cache.size,
  });
});

it('a replica that restarts because of lag keeps only the pages that are still current', async () => {
  const { cluster, replies } = await createScriptedCluster(
    [
      [1, ADD],
      [50, `SELECT * FROM orders`, 102, 'R1'],
      [200, { op: 'isolate', target: 'R1', on: true }],
      [300, CHANGE],
      [5_000, { op: 'isolate', target: 'R1', on: false }],
      [9_000, READ, 103, 'R1'],
    ],
    { replicaBehindUs: 2_000_000 },
  );
  const before = cluster.runTo(4_000).replica('R1').cache.size;
  const after = cluster.runTo(8_000).replica('R1').cache.size;
  expect(cluster.notesOf('fallen-behind')).toHaveLength(1);
  expect(after).toBeGreaterThan(0);
  expect(after).toBeLessThan(before);
  cluster.runTo(9_100);
  expect(replies.at(-1)).toEqual([['rum']]);
});

it.each<[string, ScriptStep[]]>([
  ['is demoted', []],
  ['is replaced while its engine restarts', [[99, CRASH]]],
])('a writer that %s loses its cache', async (_, steps) => {
  const { cluster } = await createScriptedCluster(
    [[1, ADD], ...steps, [100, { op: 'promote', target: 'R1' }]],
    {
      detection: { ...testConfig().detection, on: true },
    },
  );
  cluster.runTo(15_000);
  expect(cluster.stateOf('W')).toBe('following');
  expect(cluster.replica('W').cache.size).toBe(0);
});

it('every invariant holds while engines restart under load', () => {
  // In seed 32, a replica attaches and applies more redo in the same event.
  expect(
    runFuzzBatch({ faults: 'engine-restarts', mutations: [], from: 31, to: 33 }).failed,
  ).toEqual([]);
});
