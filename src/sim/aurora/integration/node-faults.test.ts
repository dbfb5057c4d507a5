import { describe, expect, it } from 'vitest';
import { transmitMessage } from '../cluster/network.ts';
import { DEFAULT_CLUSTER_TUNING } from '../settings/config.ts';
import { buildClusterView } from '../view/cluster-view.ts';
import { hostView } from '../view/view-storage.ts';
import { actAt, idleConfig, TestCluster } from './test-cluster.testkit.ts';

const slowAndPartitioned = [
  actAt(1, { op: 'slow', target: 'B2', on: true }),
  actAt(2, { op: 'isolate', target: 'B2', on: true }),
] as const;

it('a slow, partitioned storage node shows both faults in its chart state and its flags', () => {
  const cluster = new TestCluster(idleConfig(), slowAndPartitioned).runTo(3);
  expect(cluster.stateOf('B2')).toBe('up › slow · isolated');
  expect(hostView(cluster.kernel, 'B2')).toMatchObject({ slow: true, isolated: true });
});

it.each([
  ['by itself', actAt(4, { op: 'crash', target: 'B2' }), actAt(5, { op: 'restore', target: 'B2' })],
  [
    'with its zone',
    actAt(4, { op: 'crash-zone', az: 'B' }),
    actAt(5, { op: 'restore-zone', az: 'B' }),
  ],
])('a storage node restored %s restarts without its earlier faults', (_, crash, restore) => {
  const cluster = new TestCluster(idleConfig(), [...slowAndPartitioned, crash, restore]).runTo(4);
  expect(hostView(cluster.kernel, 'B2')).toMatchObject({ state: 'down' });
  cluster.runTo(100);
  expect(cluster.stateOf('B2')).toBe('up › normal · connected');
  expect(hostView(cluster.kernel, 'B2')).toMatchObject({ slow: false, isolated: false });
});

it('restoring a running storage node clears its faults in both its chart state and its flags', () => {
  const restore = actAt(4, { op: 'restore-zone', az: 'B' });
  const cluster = new TestCluster(idleConfig(), [...slowAndPartitioned, restore]).runTo(5);
  expect(cluster.stateOf('B2')).toBe('up › normal · connected');
  expect(hostView(cluster.kernel, 'B2')).toMatchObject({ slow: false, isolated: false });
});

it('faults injected while a storage node is restarting are in effect once it is up', () => {
  const cluster = new TestCluster(idleConfig(), [
    actAt(1, { op: 'crash', target: 'B2' }),
    actAt(2, { op: 'restore', target: 'B2' }),
    actAt(3, { op: 'slow', target: 'B2', on: true }),
    actAt(4, { op: 'isolate', target: 'B2', on: true }),
  ]).runTo(100);
  expect(cluster.stateOf('B2')).toBe('up › slow · isolated');
  expect(hostView(cluster.kernel, 'B2')).toMatchObject({ slow: true, isolated: true });
});

it.each([
  [
    'one at a time',
    [
      actAt(5, { op: 'slow', target: 'B2', on: false }),
      actAt(6, { op: 'isolate', target: 'B2', on: false }),
    ],
  ],
  ['by a restore', [actAt(5, { op: 'restore', target: 'B2' })]],
])(
  'faults cleared %s while a storage node is restarting stay cleared once it is up',
  (_, undone) => {
    const cluster = new TestCluster(idleConfig(), [
      actAt(1, { op: 'crash', target: 'B2' }),
      actAt(2, { op: 'restore', target: 'B2' }),
      actAt(3, { op: 'slow', target: 'B2', on: true }),
      actAt(4, { op: 'isolate', target: 'B2', on: true }),
      ...undone,
    ]).runTo(100);
    expect(cluster.stateOf('B2')).toBe('up › normal · connected');
    expect(hostView(cluster.kernel, 'B2')).toMatchObject({ slow: false, isolated: false });
  },
);

/** Detects instance failures ten times faster than the default. */
const FAST_DETECTION = {
  ...DEFAULT_CLUSTER_TUNING.detection,
  heartbeatUs: 100_000,
  instanceUs: 500_000,
};

it('an instance launched to replace the writer goes down and restarts with its AZ', () => {
  const cluster = new TestCluster(idleConfig({ replicas: 0, detection: FAST_DETECTION }), [
    actAt(100, { op: 'crash', target: 'W' }),
    actAt(20_000, { op: 'crash-zone', az: 'A' }),
    actAt(20_500, { op: 'restore-zone', az: 'A' }),
  ]);
  cluster.runTo(19_999);
  expect(cluster.stateOf('W2')).toMatch(/^open/);
  cluster.runTo(20_001);
  expect(cluster.stateOf('W2')).toBe('down');
  cluster.runTo(20_501);
  expect(cluster.stateOf('W2')).toBe('restarting');
});

describe('a partitioned AZ', () => {
  const zoneHosts = ['C1', 'C2', 'C3', 'C4'];
  const partition = (ms: number, on: boolean) => actAt(ms, { op: 'isolate-zone', az: 'C', on });
  const isolated = (cluster: TestCluster) =>
    buildClusterView(cluster.kernel).hosts.flatMap((host) => (host.isolated ? [host.id] : []));
  const lossReason = (cluster: TestCluster, from: string, to: string) =>
    transmitMessage(cluster.kernel.network, {
      from,
      to,
      message: { type: 'X' },
      delayRandom: 0,
      lossRandom: 0,
    }).lost;

  it('keeps its internal connectivity, and reconnects all of its nodes at once', () => {
    const cluster = new TestCluster(idleConfig(), [
      partition(1, true),
      partition(100, false),
    ]).runTo(50);
    expect(isolated(cluster)).toEqual(zoneHosts);
    expect(buildClusterView(cluster.kernel).groups[0]).toMatchObject({
      healthy: 4,
      writesOk: true,
    });
    expect([
      lossReason(cluster, 'C1', 'C2'),
      lossReason(cluster, 'W', 'C1'),
      lossReason(cluster, 'C1', 'control'),
    ]).toEqual([null, 'C1 is partitioned', 'C1 is partitioned']);
    cluster.runTo(101);
    expect([isolated(cluster), cluster.stateOf('C1')]).toEqual([[], 'up › normal · connected']);
    expect(cluster.kernel.network.isolated).toEqual([]);
  });

  it('stops being partitioned as a unit once one of its nodes is reconnected', () => {
    const reconnect = actAt(2, { op: 'isolate', target: 'C1', on: false });
    const cluster = new TestCluster(idleConfig(), [partition(1, true), reconnect]).runTo(3);
    expect(isolated(cluster)).toEqual(zoneHosts.slice(1));
    expect([lossReason(cluster, 'W', 'C1'), lossReason(cluster, 'C1', 'C2')]).toEqual([
      null,
      'C2 is partitioned',
    ]);
  });
});
