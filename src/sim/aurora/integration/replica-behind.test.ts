import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { cachedPages } from '../../database/pages/page-cache.ts';
import { millis, seconds } from '../../engine/time.ts';
import type { Intervention } from '../intervention.ts';
import { minReadPoint } from '../writer/min-read-point.ts';
import { begin, selectOrders } from './faults.testkit.ts';
import { SnapshotReadChecker } from './snapshots.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  sqlAct,
  TestCluster,
  testConfig,
} from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const LOAD = { perSecond: 100, readPermille: 0 };

/**
 * Creates a cluster whose only replica is partitioned from the writer, in both directions, from
 * `fromMs` to `toMs`. The replica can still reach storage.
 */
function withPartitionedReplica(
  fromMs: number,
  toMs: number,
  extraActs: readonly Intervention[] = [],
  overrides: ConfigOverrides = {},
): TestCluster {
  const partition = (on: boolean) => [
    actAt(on ? fromMs : toMs, { op: 'partition', from: ['W'], to: ['R1'], on }),
    actAt(on ? fromMs : toMs, { op: 'partition', from: ['R1'], to: ['W'], on }),
  ];
  return new TestCluster(testConfig({ replicas: 1, workload: LOAD, ...overrides }), [
    ...partition(true),
    ...partition(false),
    ...extraActs,
  ]);
}

const cachedPageCount = (cluster: TestCluster): number =>
  cachedPages(cluster.replica('R1').cache).length;
const isCurrent = (cluster: TestCluster): boolean =>
  cluster.writer.volume.vdl - cluster.replica('R1').vdl < 20;

describe('a replica that missed part of the redo stream', () => {
  it.each([20, 1_000, 10_000])(
    'for %i ms receives the missing records and keeps its cache',
    (ms) => {
      const cluster = withPartitionedReplica(200, 200 + ms);
      attachChecker(cluster);
      cluster.runTo(199);
      const pages = cachedPageCount(cluster);
      expect(pages).toBeGreaterThan(10);
      cluster.runTo(1_700 + ms);
      expect(cluster.stateOf('R1')).toBe('following');
      expect(isCurrent(cluster)).toBe(true);
      expect(cluster.notesOf('stream-resumed')).toHaveLength(1);
      expect(cluster.notesOf('fallen-behind')).toEqual([]);
      expect(cachedPageCount(cluster)).toBeGreaterThanOrEqual(pages);
    },
  );

  it('for longer than the lag limit restarts, drops its stale pages, and reports that it fell behind', () => {
    const cluster = withPartitionedReplica(200, 3_000, [], { replicaBehindUs: seconds(2) });
    attachChecker(cluster);
    expect(cluster.runUntil(() => cluster.notesOf('fallen-behind').length > 0)).toBe(true);
    expect(cluster.stateOf('R1')).toBe('restarting');
    const survived = cachedPageCount(cluster);
    const { lagUs, limitUs, atUs } = cluster.notesOf('fallen-behind')[0]!;
    expect(limitUs).toBe(seconds(2));
    expect(lagUs).toBeGreaterThan(limitUs);
    expect(atUs).toBeGreaterThan(millis(3_000));
    expect(cluster.runUntil(() => cluster.stateOf('R1') === 'following')).toBe(true);
    expect(cachedPageCount(cluster)).toBeLessThan(survived);
    cluster.runTo(6_000);
    expect(cluster.stateOf('R1')).toBe('following');
    expect(isCurrent(cluster)).toBe(true);
  });

  it('for longer than the lag limit is dropped from the writer’s resend buffer', () => {
    const cluster = withPartitionedReplica(200, 20_000, [], { replicaBehindUs: seconds(2) });
    cluster.runTo(2_000);
    expect(cluster.writer.streamParts.length).toBeGreaterThan(100);
    cluster.runTo(4_000);
    expect(cluster.writer.streamParts.length).toBeLessThan(50);
  });

  it('relies on the writer’s resend buffer, which stays small while all replicas are up to date', () => {
    const cluster = new TestCluster(testConfig({ replicas: 2, workload: LOAD }));
    cluster.runTo(5_000);
    expect(cluster.writer.streamParts.length).toBeLessThan(60);
  });
});

describe('a transaction on a replica that was partitioned from the writer', () => {
  const reading = [
    actAt(100, sqlAct(101, [begin, selectOrders(1_000, 1_200)], 'R1')),
    actAt(8_000, sqlAct(101, [selectOrders(1_000, 1_200)], 'R1')),
  ];

  function collectProblems(cluster: TestCluster): readonly (string | null)[] {
    const problems: (string | null)[] = [];
    cluster.watch(({ envelope }) => {
      if (envelope.type === 'REPLY' && envelope.to === 'you1')
        problems.push(envelope.message.problem);
    });
    return problems;
  }

  it('keeps its read view after a short partition', () => {
    const cluster = withPartitionedReplica(200, 700, reading);
    const problems = collectProblems(cluster);
    const snapshots = new SnapshotReadChecker(cluster);
    cluster.runTo(9_000);
    expect(problems).toEqual([null, null, null]);
    expect(snapshots.checkedInReusedView).toBe(1);
  });

  it('fails with an error if the partition lasts until the writer releases the replica’s read point', () => {
    const cluster = withPartitionedReplica(200, 6_000, reading);
    const problems = collectProblems(cluster);
    cluster.runTo(5_000);
    expect(minReadPoint(cluster.writer)).toBeGreaterThan(cluster.replica('R1').vdl);
    cluster.runTo(9_000);
    expect(problems.slice(0, 2)).toEqual([null, null]);
    expect(problems[2]).toMatch(/lost contact with the writer for too long/);
  });
});

it('a replica reattaches to the writer when storage rejects its read as too old', () => {
  const reads = Array.from({ length: 200 }, (_, i) =>
    actAt(3_000 + i * 20, { op: 'read', target: 'R1' }),
  );
  const cluster = withPartitionedReplica(200, 9_000, reads, {
    cachePages: 16,
    backupEveryUs: 200_000,
  });
  attachChecker(cluster);
  const refused = (): boolean =>
    cluster.notesOf('page-refused').some(({ reason }) => reason === 'below-floor');
  expect(cluster.runUntil(refused, 8)).toBe(true);
  cluster.runTo(cluster.kernel.position.timeUs / 1_000 + 5);
  expect(cluster.stateOf('R1')).toBe('attaching');
  cluster.runTo(12_000);
  expect(cluster.stateOf('R1')).toBe('following');
  expect(isCurrent(cluster)).toBe(true);
});

it('fifteen replicas reattach after a crash without copying any pages', () => {
  const names = Array.from({ length: 15 }, (_, i) => `R${i + 1}`);
  const cluster = new TestCluster(testConfig({ replicas: 15, workload: LOAD }), [
    ...names.map((target) => actAt(300, { op: 'crash', target })),
    ...names.map((target) => actAt(600, { op: 'restore', target })),
  ]);
  const attached: object[] = [];
  cluster.watch(({ envelope }) => {
    if (envelope.type === 'ATTACHED') attached.push(envelope.message);
  });
  cluster.runTo(599);
  const requestCount = cluster.notesOf('page-requested').length;
  cluster.runTo(1_500);
  expect(attached).toHaveLength(15);
  for (const message of attached) expect(message).not.toHaveProperty('pages');
  for (const name of names) {
    expect(cluster.stateOf(name)).toBe('following');
    expect(cachedPages(cluster.replica(name).cache)).toEqual([]);
    expect(cluster.writer.volume.vdl - cluster.replica(name).vdl).toBeLessThan(20);
  }
  // The workload has no reads, so the replicas request no pages from storage.
  expect(cluster.notesOf('page-requested').filter(({ instance }) => instance !== 'W')).toEqual([]);
  expect(cluster.notesOf('page-requested').length).toBeLessThan(requestCount + 20);
});

it('replicas keep their cached pages across a writer restart if the pages match the recovered volume', () => {
  const cluster = new TestCluster(testConfig(), [
    actAt(100, { op: 'crash', target: 'W' }),
    actAt(200, { op: 'restore', target: 'W' }),
  ]);
  attachChecker(cluster);
  cluster.runTo(199);
  const pages = cachedPageCount(cluster);
  expect(pages).toBeGreaterThan(10);
  cluster.runTo(800);
  expect(cluster.replica('R1').epoch).toBe(2);
  expect(cluster.notesOf('cache-kept')).toMatchObject([
    { pages, dropped: 0 },
    { pages, dropped: 0 },
  ]);
  expect(cachedPageCount(cluster)).toBeGreaterThanOrEqual(pages);
});
