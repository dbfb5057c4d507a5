import { describe, expect, it } from 'vitest';
import { transmitMessage } from '../cluster/network.ts';
import { DEFAULT_CLUSTER_TUNING } from '../settings/config.ts';
import { buildClusterView } from '../view/cluster-view.ts';
import { hostView } from '../view/view-storage.ts';
import { actAt, idleConfig, TestCluster } from './test-cluster.testkit.ts';

const slowAndCutOff = [
  actAt(1, { op: 'slow', target: 'B2', on: true }),
  actAt(2, { op: 'isolate', target: 'B2', on: true }),
] as const;

it('a host that is slow and cut off says so in its chart as in its flags', () => {
  const trial = new TestCluster(idleConfig(), slowAndCutOff).runTo(3);
  expect(trial.stateOf('B2')).toBe('up › slow · isolated');
  expect(hostView(trial.kernel, 'B2')).toMatchObject({ slow: true, isolated: true });
});

it.each([
  ['by itself', actAt(4, { op: 'crash', target: 'B2' }), actAt(5, { op: 'restore', target: 'B2' })],
  [
    'with its zone',
    actAt(4, { op: 'crash-zone', az: 'B' }),
    actAt(5, { op: 'restore-zone', az: 'B' }),
  ],
])('a host brought back %s comes back whole', (_, crash, restore) => {
  const trial = new TestCluster(idleConfig(), [...slowAndCutOff, crash, restore]).runTo(4);
  expect(hostView(trial.kernel, 'B2')).toMatchObject({ state: 'down' });
  trial.runTo(100);
  expect(trial.stateOf('B2')).toBe('up › normal · connected');
  expect(hostView(trial.kernel, 'B2')).toMatchObject({ slow: false, isolated: false });
});

it('a host that never went down is made whole by restoring it, in its chart as in its flags', () => {
  const restore = actAt(4, { op: 'restore-zone', az: 'B' });
  const trial = new TestCluster(idleConfig(), [...slowAndCutOff, restore]).runTo(5);
  expect(trial.stateOf('B2')).toBe('up › normal · connected');
  expect(hostView(trial.kernel, 'B2')).toMatchObject({ slow: false, isolated: false });
});

it('what is done to a host that is starting holds once it is up, in its chart as in its flags', () => {
  const trial = new TestCluster(idleConfig(), [
    actAt(1, { op: 'crash', target: 'B2' }),
    actAt(2, { op: 'restore', target: 'B2' }),
    actAt(3, { op: 'slow', target: 'B2', on: true }),
    actAt(4, { op: 'isolate', target: 'B2', on: true }),
  ]).runTo(100);
  expect(trial.stateOf('B2')).toBe('up › slow · isolated');
  expect(hostView(trial.kernel, 'B2')).toMatchObject({ slow: true, isolated: true });
});

it.each([
  [
    'each by itself',
    [
      actAt(5, { op: 'slow', target: 'B2', on: false }),
      actAt(6, { op: 'isolate', target: 'B2', on: false }),
    ],
  ],
  ['by restoring it', [actAt(5, { op: 'restore', target: 'B2' })]],
])('what is undone while a host is starting, %s, is undone once it is up', (_, undone) => {
  const trial = new TestCluster(idleConfig(), [
    actAt(1, { op: 'crash', target: 'B2' }),
    actAt(2, { op: 'restore', target: 'B2' }),
    actAt(3, { op: 'slow', target: 'B2', on: true }),
    actAt(4, { op: 'isolate', target: 'B2', on: true }),
    ...undone,
  ]).runTo(100);
  expect(trial.stateOf('B2')).toBe('up › normal · connected');
  expect(hostView(trial.kernel, 'B2')).toMatchObject({ slow: false, isolated: false });
});

/** A failure is noticed ten times as fast as usual. */
const QUICK = { ...DEFAULT_CLUSTER_TUNING.detection, heartbeatUs: 100_000, instanceUs: 500_000 };

it('an instance made in the writer’s place goes down with its zone, and comes back with it', () => {
  const trial = new TestCluster(idleConfig({ replicas: 0, detection: QUICK }), [
    actAt(100, { op: 'crash', target: 'W' }),
    actAt(20_000, { op: 'crash-zone', az: 'A' }),
    actAt(20_500, { op: 'restore-zone', az: 'A' }),
  ]);
  trial.runTo(19_999);
  expect(trial.stateOf('W2')).toMatch(/^open/);
  trial.runTo(20_001);
  expect(trial.stateOf('W2')).toBe('down');
  trial.runTo(20_501);
  expect(trial.stateOf('W2')).toBe('restarting');
});

describe('a zone that is cut off', () => {
  const there = ['C1', 'C2', 'C3', 'C4'];
  const cut = (ms: number, on: boolean) => actAt(ms, { op: 'isolate-zone', az: 'C', on });
  const isolated = (trial: TestCluster) =>
    buildClusterView(trial.kernel).hosts.flatMap((host) => (host.isolated ? [host.id] : []));
  const lost = (trial: TestCluster, from: string, to: string) =>
    transmitMessage(
      trial.kernel.network,
      { from, to, message: { type: 'X' }, delayRandom: 0, lossRandom: 0 },
      trial.kernel.network.cluster.placeOf,
    ).lost;

  it('lives on as an island, and comes back as a whole', () => {
    const trial = new TestCluster(idleConfig(), [cut(1, true), cut(100, false)]).runTo(50);
    expect(isolated(trial)).toEqual(there);
    expect(buildClusterView(trial.kernel).groups[0]).toMatchObject({ healthy: 4, writesOk: true });
    expect([lost(trial, 'C1', 'C2'), lost(trial, 'W', 'C1'), lost(trial, 'C1', 'control')]).toEqual(
      [null, 'C1 is partitioned', 'C1 is partitioned'],
    );
    trial.runTo(101);
    expect([isolated(trial), trial.stateOf('C1')]).toEqual([[], 'up › normal · connected']);
    expect(trial.kernel.network.isolated).toEqual([]);
  });

  it('is no island any more once one of its machines is reconnected', () => {
    const back = actAt(2, { op: 'isolate', target: 'C1', on: false });
    const trial = new TestCluster(idleConfig(), [cut(1, true), back]).runTo(3);
    expect(isolated(trial)).toEqual(there.slice(1));
    expect([lost(trial, 'W', 'C1'), lost(trial, 'C1', 'C2')]).toEqual([null, 'C2 is partitioned']);
  });
});
