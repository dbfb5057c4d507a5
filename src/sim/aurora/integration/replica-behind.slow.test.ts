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

describe('a replica that gets no redo', () => {
  const DETECTION = { ...testConfig().detection, on: true };
  const SLOW_LOAD = { perSecond: 5, readPermille: 0 };
  const cut = (ms: number, on: boolean, isBothWays = false) => [
    actAt(ms, { op: 'partition', from: ['W'], to: ['R1'], on }),
    ...(isBothWays ? [actAt(ms, { op: 'partition', from: ['R1'], to: ['W'], on })] : []),
  ];

  function clusterWith(acts: readonly Intervention[], overrides: ConfigOverrides = {}) {
    const config = { replicas: 1, detection: DETECTION, workload: SLOW_LOAD, ...overrides };
    const cluster = new TestCluster(testConfig(config), acts);
    attachChecker(cluster);
    return cluster;
  }

  it.each([false, true])(
    'restarts once after 30 s, and serves again only when it is current (cut both ways: %s)',
    (isBothWays) => {
      const cluster = clusterWith([
        ...cut(1_000, true, isBothWays),
        ...cut(70_000, false, isBothWays),
      ]);
      expect(cluster.runTo(30_900).stateOf('R1')).toBe('following');
      expect(cluster.runTo(33_500).stateOf('R1')).toBe('attaching');
      expect(cluster.runUntil(() => cluster.stateOf('R1') !== 'attaching')).toBe(true);
      expect(cluster.kernel.position.timeUs).toBeGreaterThan(seconds(70));
      expect(cluster.stateOf('R1')).toBe('following');
      expect(cluster.replica('R1').vdl).toBe(cluster.writer.volume.vdl);
      expect(cluster.notesOf('fallen-behind')).toHaveLength(1);
    },
  );

  it.each([
    { op: 'isolate', target: 'R1' },
    { op: 'isolate-zone', az: 'B' },
  ] as const)('restarts by itself if no notice can reach it ($op)', (fault) => {
    const cutUntil = (ms: number, overrides?: ConfigOverrides) =>
      clusterWith(
        [actAt(1_000, { ...fault, on: true }), actAt(ms, { ...fault, on: false })],
        overrides,
      );
    const cluster = cutUntil(40_000);
    expect(cluster.runTo(30_900).stateOf('R1')).toBe('following');
    expect(cluster.runTo(31_100).stateOf('R1')).toBe('restarting');
    expect(cluster.runTo(45_000).stateOf('R1')).toBe('following');
    expect(cluster.notesOf('fallen-behind')).toHaveLength(1);
    const reconnected = cutUntil(20_000, { workload: { on: false } }).runTo(40_000);
    expect(reconnected.notesOf('fallen-behind')).toEqual([]);
  });

  it('is not confused with a healthy one whose feedback is not due yet', () => {
    const detection = { ...DETECTION, heartbeatUs: 10_000 };
    const workload = { perSecond: 40, readPermille: 0 };
    const cluster = clusterWith([], { replicaBehindUs: 20_000, detection, workload }).runTo(2_000);
    expect(cluster.notesOf('fallen-behind')).toEqual([]);
  });

  it('restarts during a simulated replica failure', () => {
    const fault = {
      kind: 'system',
      does: 'simulate',
      fault: { is: 'replica-failure', replica: null },
      ppm: 1_000_000,
      seconds: 120,
    } as const;
    const cluster = clusterWith([actAt(1_000, sqlAct(101, [fault]))]).runTo(34_000);
    expect(cluster.notesOf('fallen-behind')).toHaveLength(1);
  });

  it('keeps serving if the writer is idle, because it lacks nothing', () => {
    const cluster = clusterWith(cut(1_000, true, true), { workload: { on: false } });
    expect(cluster.runTo(70_000).stateOf('R1')).toBe('following');
    expect(cluster.notesOf('fallen-behind')).toEqual([]);
  });

  it('keeps serving while no writer can open the volume, and after one has', () => {
    const hosts = ['A1', 'A2', 'B1', 'B2'];
    const cluster = clusterWith(
      [
        ...['W', ...hosts].map((target) => actAt(1_000, { op: 'crash', target })),
        ...hosts.map((target) => actAt(50_000, { op: 'restore', target })),
      ],
      { replicas: 2, hostsPerZone: 2 },
    );
    expect(cluster.runTo(49_000).stateOf('R2')).toBe('following');
    expect(cluster.runTo(60_000).replica('R2').epoch).toBeGreaterThan(1);
    expect(cluster.notesOf('fallen-behind')).toEqual([]);
  });

  it('keeps serving old data on engine 12', () => {
    const cluster = clusterWith(cut(1_000, true), { engine: 12 });
    expect(cluster.runTo(40_000).stateOf('R1')).toBe('following');
  });
});

it('a replica applies a durable record only after a delay, except on engine 12', () => {
  const [before, now] = ([12, 13] as const).map((engine) => {
    const types = new Set<string>();
    new TestCluster(testConfig({ engine, workload: LOAD }))
      .watch(({ envelope, notes, timeUs }) => {
        if (notes.some(({ type }) => type === 'read-view'))
          types.add(`${envelope.type} ${timeUs > envelope.sentUs}`);
      })
      .runTo(300);
    return [...types];
  });
  expect([before, now]).toEqual([['STREAM true'], ['REDO_APPLIED true']]);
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
