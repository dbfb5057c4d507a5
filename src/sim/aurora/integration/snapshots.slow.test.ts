import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import type { ActorId } from '../../engine/effect.ts';
import type { Act, Intervention } from '../intervention.ts';
import { segmentId } from '../volume/topology.ts';
import { minReadPoint } from '../writer/min-read-point.ts';
import {
  arbitraryFault,
  arbitraryUserRequest,
  begin,
  commit,
  selectOrders,
} from './faults.testkit.ts';
import { SnapshotReadChecker } from './snapshots.testkit.ts';
import { actAt, idleConfig, sqlAct, TestCluster, testConfig } from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const LENGTH_MS = 120;
const overrides = {
  replicas: 2,
  cachePages: 16,
  builtPages: 2,
  workload: { perSecond: 800, readPermille: 300, skewPermille: 900 },
};

const arbitraryScenario = fc.record({
  seed: fc.nat(0xffff_ffff),
  faults: fc.array(timed(arbitraryFault(testConfig(overrides))), { maxLength: 5 }),
  requests: fc.array(timed(arbitraryUserRequest(testConfig(overrides))), {
    minLength: 10,
    maxLength: 40,
  }),
});

function timed(act: fc.Arbitrary<Act>): fc.Arbitrary<Intervention> {
  return fc.tuple(fc.nat(LENGTH_MS * 20), act).map(([n, each]) => actAt(n / 20, each));
}

describe('a SELECT', () => {
  it('sees exactly the transactions committed at its read view, on the writer and on replicas', async () => {
    let checked = 0;
    await fc.assert(
      fc.property(arbitraryScenario, ({ seed, faults, requests }) => {
        const cluster = new TestCluster(testConfig(overrides), [...faults, ...requests], { seed });
        const snapshots = new SnapshotReadChecker(cluster);
        cluster.runTo(LENGTH_MS + 50);
        checked += snapshots.checked;
      }),
      { numRuns: 25, endOnFailure: true },
    );
    expect(checked).toBeGreaterThan(400);
  }, 60_000);
});

describe('a long-running statement on a replica', () => {
  it('holds the PGMRPL at its read view until it ends, and sees no newer changes', () => {
    // Every storage node is slowed down so that the statement keeps running while the writer moves
    // ahead.
    const hosts = ['A', 'B', 'C'].flatMap((zone) => [1, 2, 3, 4].map((n) => `${zone}${n}`));
    const slow = (ms: number, on: boolean) =>
      hosts.map((target) => actAt(ms, { op: 'slow', target, on }));
    const cluster = new TestCluster(
      testConfig({ replicas: 1, cachePages: 16, workload: { perSecond: 300, skewPermille: 900 } }),
      [
        ...slow(100, true),
        actAt(110, sqlAct(101, [selectOrders(1, 3_000)], 'R1')),
        ...slow(400, false),
      ],
    );
    const snapshots = new SnapshotReadChecker(cluster);
    cluster.runTo(115);
    const { view } = cluster.replica('R1').sessions.find(({ id }) => id === 101)!;
    const busy = (): boolean =>
      cluster.replica('R1').sessions.some(({ id, work }) => id === 101 && work !== null);
    const { floor } = cluster.segment('0/a');
    expect(busy()).toBe(true);
    const highest: number[] = [];
    cluster.watch(() => {
      if (busy()) highest.push(minReadPoint(cluster.writer));
    });
    expect(cluster.runUntil(() => !busy(), 10)).toBe(true);
    expect(Math.max(...highest)).toBeLessThanOrEqual(view);
    expect(cluster.replica('R1').vdl).toBeGreaterThan(view + 10);
    expect(snapshots.checked).toBeGreaterThan(0);
    cluster.runTo(4_500);
    expect(minReadPoint(cluster.writer)).toBeGreaterThan(view);
    expect(cluster.segment('0/a').floor).toBeGreaterThan(floor);
  });
});

/**
 * Creates a cluster in which every protection group receives writes while a read view is open at
 * `reader`, and none afterward.
 */
const readWhileWritten = (reader: ActorId): TestCluster =>
  new TestCluster(idleConfig(), [
    actAt(10, sqlAct(101, [begin, selectOrders(1, 1)], reader)),
    actAt(50, { op: 'write', count: 40 }),
    actAt(3_000, sqlAct(101, [commit], reader)),
  ]);

const logLengths = (cluster: TestCluster): readonly number[] =>
  [...cluster.writer.groups].flatMap(({ id, members }) =>
    members.map((_, i) => cluster.segment(segmentId(id, 'abcdef'[i] as 'a')).log.length),
  );

it.each(['R1', 'W'])(
  'records written while a read view was open at %s are garbage-collected on all segments after it closes',
  (reader) => {
    const cluster = readWhileWritten(reader).runTo(2_900);
    const { db, groups } = cluster.writer;
    expect(db.waiting).toEqual([]);
    expect([...groups].filter(({ durableTail }) => durableTail > 1_000).length).toBeGreaterThan(1);
    expect(Math.max(...logLengths(cluster))).toBeGreaterThan(5);
    cluster.runTo(6_000);
    expect(Math.max(...logLengths(cluster))).toBe(0);
  },
);
