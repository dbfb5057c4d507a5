import fc from 'fast-check';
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
const changes = {
  replicas: 2,
  cachePages: 16,
  builtPages: 2,
  workload: { perSecond: 800, readPermille: 300, skewPermille: 900 },
};

const run = fc.record({
  seed: fc.nat(0xffff_ffff),
  faults: fc.array(timed(arbitraryFault(testConfig(changes))), { maxLength: 5 }),
  requests: fc.array(timed(arbitraryUserRequest(testConfig(changes))), {
    minLength: 10,
    maxLength: 40,
  }),
});

function timed(act: fc.Arbitrary<Act>): fc.Arbitrary<Intervention> {
  return fc.tuple(fc.nat(LENGTH_MS * 20), act).map(([n, each]) => actAt(n / 20, each));
}

describe('a SELECT', () => {
  it('sees exactly the transactions committed at its read view, on the writer and on replicas', () => {
    let checked = 0;
    fc.assert(
      fc.property(run, ({ seed, faults, requests }) => {
        const trial = new TestCluster(testConfig(changes), [...faults, ...requests], { seed });
        const snapshots = new SnapshotReadChecker(trial);
        trial.runTo(LENGTH_MS + 50);
        checked += snapshots.checked;
      }),
      { numRuns: 25, endOnFailure: true },
    );
    expect(checked).toBeGreaterThan(400);
  }, 60_000);
});

describe('a long statement on a replica', () => {
  it('keeps PGMRPL at its read view until it ends, and sees nothing newer', () => {
    // All storage is cut off from the replica, so the statement cannot end before it is back.
    const hosts = ['A', 'B', 'C'].flatMap((zone) => [1, 2, 3, 4].map((n) => `${zone}${n}`));
    const slow = (ms: number, on: boolean) =>
      hosts.map((target) => actAt(ms, { op: 'slow', target, on }));
    const trial = new TestCluster(
      testConfig({ replicas: 1, cachePages: 16, workload: { perSecond: 300, skewPermille: 900 } }),
      [
        ...slow(100, true),
        actAt(110, sqlAct(101, [selectOrders(1, 3_000)], 'R1')),
        ...slow(400, false),
      ],
    );
    const snapshots = new SnapshotReadChecker(trial);
    trial.runTo(115);
    const { view } = trial.replica('R1').sessions.find(({ id }) => id === 101)!;
    const busy = (): boolean =>
      trial.replica('R1').sessions.some(({ id, work }) => id === 101 && work !== null);
    const { floor } = trial.segment('0/a');
    expect(busy()).toBe(true);
    const highest: number[] = [];
    trial.watch(() => {
      if (busy()) highest.push(minReadPoint(trial.writer));
    });
    expect(trial.runUntil(() => !busy(), 10)).toBe(true);
    expect(Math.max(...highest)).toBeLessThanOrEqual(view);
    expect(trial.replica('R1').vdl).toBeGreaterThan(view + 10);
    expect(snapshots.checked).toBeGreaterThan(0);
    trial.runTo(4_500);
    expect(minReadPoint(trial.writer)).toBeGreaterThan(view);
    expect(trial.segment('0/a').floor).toBeGreaterThan(floor);
  });
});

/** Every group is written to while a read view is open, and never again. */
const readWhileWritten = (reader: ActorId): TestCluster =>
  new TestCluster(idleConfig(), [
    actAt(10, sqlAct(101, [begin, selectOrders(1, 1)], reader)),
    actAt(50, { op: 'write', count: 40 }),
    actAt(3_000, sqlAct(101, [commit], reader)),
  ]);

const logsOf = (trial: TestCluster): readonly number[] =>
  [...trial.writer.groups].flatMap(({ id, members }) =>
    members.map((_, i) => trial.segment(segmentId(id, 'abcdef'[i] as 'a')).log.length),
  );

it.each(['R1', 'W'])(
  'what was written while a read view at %s was open is collected everywhere once it has ended',
  (reader) => {
    const trial = readWhileWritten(reader).runTo(2_900);
    const { db, groups } = trial.writer;
    expect(db.waiting).toEqual([]);
    expect([...groups].filter(({ durableTail }) => durableTail > 1_000).length).toBeGreaterThan(1);
    expect(Math.max(...logsOf(trial))).toBeGreaterThan(5);
    trial.runTo(6_000);
    expect(Math.max(...logsOf(trial))).toBe(0);
  },
);
