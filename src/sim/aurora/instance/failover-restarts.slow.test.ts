import { describe, expect, it } from 'vitest';
import { seconds } from '../../engine/time.ts';
import {
  actAt,
  type ConfigOverrides,
  TestCluster,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import type { Intervention } from '../intervention.ts';
import { DEFAULT_CLUSTER_TUNING } from '../settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../settings/deployment.ts';
import { demotionTimeUs, promotionTimeUs } from '../settings/promotion.ts';
import { bufferCacheOf } from './surviving-cache.ts';

const KILL = actAt(500, { op: 'crash', target: 'W' });
const FAIL_OVER = actAt(500, { op: 'promote', target: null });

const killAndRestore = (target: string, killMs: number, restoreMs: number) => [
  actAt(killMs, { op: 'crash', target }),
  actAt(restoreMs, { op: 'restore', target }),
];

const configWith = (overrides: ConfigOverrides = {}) =>
  testConfig({
    groups: 1,
    pagesPerGroup: 31,
    hostsPerZone: 2,
    replicas: 1,
    detection: DEFAULT_CLUSTER_TUNING.detection,
    workload: { perSecond: 10, readPermille: 500 },
    ...overrides,
  });

const clusterWith = (acts: readonly Intervention[], overrides?: ConfigOverrides) =>
  new TestCluster(configWith(overrides), acts);

const promotedUs = (cluster: TestCluster) =>
  cluster.notesOf('failover').findLast(({ step }) => step === 'promoting')!.atUs;
const openedUs = (cluster: TestCluster) => cluster.notesOf('endpoint').at(-1)!.atUs;

/** Counts the replies that replicas send while R1 restarts. */
function repliesDuringRestart(replicas: number) {
  let replies = 0;
  const cluster = clusterWith([KILL], { replicas }).runTo(8_000);
  cluster.watch(({ envelope: { type, from, message } }) => {
    if (type === 'REPLY' && from.startsWith('R') && JSON.stringify(message).includes('"rows":[['))
      replies++;
  });
  cluster.runTo(17_000);
  return replies;
}

describe('a failover without a deployment', () => {
  it('has the default times of a deployment', () => {
    expect(promotionTimeUs(configWith())).toBe(DEFAULT_DEPLOYMENT_TUNING.promotionUs);
    expect(demotionTimeUs(configWith())).toBe(DEFAULT_DEPLOYMENT_TUNING.demotionUs);
  });

  it('restarts its target for 11 s, which keeps its cache', () => {
    const cluster = clusterWith([KILL]).runTo(6_000);
    const cachedPages = cluster.replica('R1').cache.size;
    expect(cluster.runTo(17_000).stateOf('R1')).toBe('restarting');
    expect(cachedPages).toBeGreaterThan(0);
    expect(bufferCacheOf(cluster.replica('R1')).size).toBe(cachedPages);
    expect(cluster.runTo(19_000).writer.id).toBe('R1');
    expect((openedUs(cluster) - promotedUs(cluster)) / seconds(1)).toBeCloseTo(11, 1);
  });

  it('stops reads with one replica, and not with two', () => {
    expect(repliesDuringRestart(1)).toBe(0);
    expect(repliesDuringRestart(2)).toBeGreaterThan(20);
  });

  it('promotes the next replica if the target dies while it restarts', () => {
    const cluster = clusterWith([KILL, actAt(9_000, { op: 'crash', target: 'R1' })], {
      replicas: 2,
    });
    expect(cluster.runTo(27_000).writer.id).toBe('R2');
    expect(cluster.stateOf('R2')).toBe('open');
  });

  it('stops the writer on request, which returns as a replica', () => {
    const cluster = clusterWith([FAIL_OVER]).runTo(11_000);
    expect([cluster.stateOf('W'), cluster.stateOf('R1')]).toEqual(['restarting', 'restarting']);
    cluster.runTo(15_000);
    expect([cluster.stateOf('W'), cluster.stateOf('R1')]).toEqual(['following', 'open']);
    expect(cluster.notesOf('fenced')).toEqual([]);
  });

  it('promotes the old writer again if the requested target dies', () => {
    const cluster = clusterWith([FAIL_OVER, actAt(2_000, { op: 'crash', target: 'R1' })]);
    expect(cluster.runTo(30_000).stateOf('W')).toBe('open');
  });

  it('leaves the writer running while its successor is created', () => {
    expect(clusterWith([FAIL_OVER], { replicas: 0 }).runTo(5_000).stateOf('W')).toBe('open');
  });

  it.each([
    ['early in its restart', 8_500, 9_000],
    ['so late that the control plane would give up on it', 17_000, 17_500],
    ['before it is chosen', 6_000, 8_000],
  ])('restarts a target in full that was killed %s', (_, killMs, restoreMs) => {
    const cluster = clusterWith([KILL, ...killAndRestore('R1', killMs, restoreMs)]).runTo(30_000);
    expect(cluster.writer.id).toBe('R1');
    expect(cluster.notesOf('failover').filter(({ step }) => step === 'promoting')).toHaveLength(1);
    expect(openedUs(cluster) / seconds(1)).toBeCloseTo(restoreMs / 1_000 + 11.1, 1);
  });

  it('restarts the old writer in full if it is promoted again, and killed', () => {
    const acts = [FAIL_OVER, actAt(600, { op: 'crash', target: 'R1' })];
    const cluster = clusterWith([...acts, ...killAndRestore('W', 15_000, 15_100)]).runTo(40_000);
    expect(cluster.writer.id).toBe('W');
    expect(openedUs(cluster) / seconds(1)).toBeCloseTo(26.2, 1);
  });

  it('creates an instance no sooner if it is killed meanwhile', () => {
    const open = (acts: readonly Intervention[]) =>
      openedUs(
        clusterWith([KILL, ...acts], { replicas: 0, workload: { on: false } }).runTo(130_000),
      );
    expect(open(killAndRestore('W2', 20_000, 21_000)) / seconds(1)).toBeCloseTo(
      open([]) / seconds(1),
      1,
    );
  });

  it('restarts a writer in place in 100 ms, also one that it has just promoted', () => {
    const first = clusterWith(killAndRestore('W', 500, 1_000)).runTo(2_000);
    expect(openedUs(first) / seconds(1)).toBeCloseTo(1.1, 1);
    const second = clusterWith([KILL, ...killAndRestore('R1', 19_000, 20_000)]).runTo(21_000);
    expect(openedUs(second) / seconds(1)).toBeCloseTo(20.1, 1);
  });

  it('promotes at once on engine 12', () => {
    const cluster = clusterWith([KILL], { engine: 12 }).runTo(8_000);
    expect(openedUs(cluster) - promotedUs(cluster)).toBeLessThan(seconds(0.1));
  });
});
