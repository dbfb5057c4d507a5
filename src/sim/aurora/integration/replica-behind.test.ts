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

/** One replica that hears nothing of the writer, nor the writer of it, for a while; storage stays in reach. */
function cutOff(
  fromMs: number,
  toMs: number,
  more: readonly Intervention[] = [],
  changes: ConfigOverrides = {},
): TestCluster {
  const cut = (on: boolean) => [
    actAt(on ? fromMs : toMs, { op: 'partition', from: ['W'], to: ['R1'], on }),
    actAt(on ? fromMs : toMs, { op: 'partition', from: ['R1'], to: ['W'], on }),
  ];
  return new TestCluster(testConfig({ replicas: 1, workload: LOAD, ...changes }), [
    ...cut(true),
    ...cut(false),
    ...more,
  ]);
}

const cachedIn = (trial: TestCluster): number => cachedPages(trial.replica('R1').cache).length;
const isCurrent = (trial: TestCluster): boolean =>
  trial.writer.volume.vdl - trial.replica('R1').vdl < 20;

describe('a replica that missed part of the stream', () => {
  it.each([20, 1_000, 10_000])('for %i ms is given it, and keeps its cache', (ms) => {
    const trial = cutOff(200, 200 + ms);
    attachChecker(trial);
    trial.runTo(199);
    const pages = cachedIn(trial);
    expect(pages).toBeGreaterThan(10);
    trial.runTo(1_700 + ms);
    expect(trial.stateOf('R1')).toBe('following');
    expect(isCurrent(trial)).toBe(true);
    expect(trial.notesOf('stream-resumed')).toHaveLength(1);
    expect(trial.notesOf('fallen-behind')).toEqual([]);
    expect(cachedIn(trial)).toBeGreaterThanOrEqual(pages);
  });

  it('for longer than the limit restarts, drops its outdated pages, and says so', () => {
    const trial = cutOff(200, 3_000, [], { replicaBehindUs: seconds(2) });
    attachChecker(trial);
    expect(trial.runUntil(() => trial.notesOf('fallen-behind').length > 0)).toBe(true);
    expect(trial.stateOf('R1')).toBe('restarting');
    const survived = cachedIn(trial);
    const { lagUs, limitUs, atUs } = trial.notesOf('fallen-behind')[0]!;
    expect(limitUs).toBe(seconds(2));
    expect(lagUs).toBeGreaterThan(limitUs);
    expect(atUs).toBeGreaterThan(millis(3_000));
    expect(trial.runUntil(() => trial.stateOf('R1') === 'following')).toBe(true);
    expect(cachedIn(trial)).toBeLessThan(survived);
    trial.runTo(6_000);
    expect(trial.stateOf('R1')).toBe('following');
    expect(isCurrent(trial)).toBe(true);
  });

  it('is not waited for longer than that: the writer keeps no stream for it', () => {
    const trial = cutOff(200, 20_000, [], { replicaBehindUs: seconds(2) });
    trial.runTo(2_000);
    expect(trial.writer.streamParts.length).toBeGreaterThan(100);
    trial.runTo(4_000);
    expect(trial.writer.streamParts.length).toBeLessThan(50);
  });

  it('keeps nothing back when all replicas have everything', () => {
    const trial = new TestCluster(testConfig({ replicas: 2, workload: LOAD }));
    trial.runTo(5_000);
    expect(trial.writer.streamParts.length).toBeLessThan(60);
  });
});

describe('a transaction on a replica that was cut off', () => {
  const reading = [
    actAt(100, sqlAct(101, [begin, selectOrders(1_000, 1_200)], 'R1')),
    actAt(8_000, sqlAct(101, [selectOrders(1_000, 1_200)], 'R1')),
  ];

  function answers(trial: TestCluster): readonly (string | null)[] {
    const problems: (string | null)[] = [];
    trial.watch(({ envelope }) => {
      if (envelope.type === 'REPLY' && envelope.to === 'you1')
        problems.push(envelope.message.problem);
    });
    return problems;
  }

  it('for a moment goes on with the read view it had', () => {
    const trial = cutOff(200, 700, reading);
    const problems = answers(trial);
    const snapshots = new SnapshotReadChecker(trial);
    trial.runTo(9_000);
    expect(problems).toEqual([null, null, null]);
    expect(snapshots.checkedInReusedView).toBe(1);
  });

  it('for so long that its read point counts no more is over, and is told so', () => {
    const trial = cutOff(200, 6_000, reading);
    const problems = answers(trial);
    trial.runTo(5_000);
    expect(minReadPoint(trial.writer)).toBeGreaterThan(trial.replica('R1').vdl);
    trial.runTo(9_000);
    expect(problems.slice(0, 2)).toEqual([null, null]);
    expect(problems[2]).toMatch(/lost this transaction’s snapshot\. Start the transaction again/);
  });
});

it('a replica that storage refuses an old page asks the writer where to go on', () => {
  const reads = Array.from({ length: 200 }, (_, i) =>
    actAt(3_000 + i * 20, { op: 'read', target: 'R1' }),
  );
  const trial = cutOff(200, 9_000, reads, { cachePages: 16, backupEveryUs: 200_000 });
  attachChecker(trial);
  const refused = (): boolean =>
    trial.notesOf('page-refused').some(({ reason }) => reason === 'below-floor');
  expect(trial.runUntil(refused, 8)).toBe(true);
  trial.runTo(trial.kernel.position.timeUs / 1_000 + 5);
  expect(trial.stateOf('R1')).toBe('attaching');
  trial.runTo(12_000);
  expect(trial.stateOf('R1')).toBe('following');
  expect(isCurrent(trial)).toBe(true);
});

it('fifteen replicas attach, and come back after a crash, without a page being copied', () => {
  const names = Array.from({ length: 15 }, (_, i) => `R${i + 1}`);
  const trial = new TestCluster(testConfig({ replicas: 15, workload: LOAD }), [
    ...names.map((target) => actAt(300, { op: 'crash', target })),
    ...names.map((target) => actAt(600, { op: 'restore', target })),
  ]);
  const attached: object[] = [];
  trial.watch(({ envelope }) => {
    if (envelope.type === 'ATTACHED') attached.push(envelope.message);
  });
  trial.runTo(599);
  const asked = trial.notesOf('page-requested').length;
  trial.runTo(1_500);
  expect(attached).toHaveLength(15);
  for (const message of attached) expect(message).not.toHaveProperty('pages');
  for (const name of names) {
    expect(trial.stateOf(name)).toBe('following');
    expect(cachedPages(trial.replica(name).cache)).toEqual([]);
    expect(trial.writer.volume.vdl - trial.replica(name).vdl).toBeLessThan(20);
  }
  // Nobody reads, so nobody asks storage for anything.
  expect(trial.notesOf('page-requested').filter(({ instance }) => instance !== 'W')).toEqual([]);
  expect(trial.notesOf('page-requested').length).toBeLessThan(asked + 20);
});

it('replicas keep their caches when the writer restarts, as the recovered volume has them', () => {
  const trial = new TestCluster(testConfig(), [
    actAt(100, { op: 'crash', target: 'W' }),
    actAt(200, { op: 'restore', target: 'W' }),
  ]);
  attachChecker(trial);
  trial.runTo(199);
  const pages = cachedIn(trial);
  expect(pages).toBeGreaterThan(10);
  trial.runTo(800);
  expect(trial.replica('R1').epoch).toBe(2);
  expect(trial.notesOf('cache-kept')).toMatchObject([
    { pages, dropped: 0 },
    { pages, dropped: 0 },
  ]);
  expect(cachedIn(trial)).toBeGreaterThanOrEqual(pages);
});
