import { describe, expect, it } from 'vitest';
import { selectOrders } from '../integration/faults.testkit.ts';
import {
  actAt,
  sqlAct,
  type TestCluster,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import { buildClusterView } from '../view/cluster-view.ts';
import {
  DEMOTION_MS,
  deployedCluster,
  instanceOf,
  PROMOTION_MS,
  spec,
  targetsOf,
} from './deployment.testkit.ts';

const THREE = [spec('B', 1, 'r6g.xlarge'), spec('C', 0), spec('A', 2)];
const remove = (ms: number, target: string) => actAt(ms, { op: 'remove-instance', target });
const idsOf = ({ kernel }: TestCluster) => buildClusterView(kernel).instances.map(({ id }) => id);
const refusalsOf = (cluster: TestCluster) =>
  cluster.notesOf('instance-not-removed').map(({ instance, reason }) => `${instance} ${reason}`);

describe('adding an instance', () => {
  it('defaults to tier 1 and the writer’s size, and joins the failover order once it has started', () => {
    const cluster = deployedCluster(THREE, [actAt(1, { op: 'add-instance', az: 'A' })]);
    const orderAt = (ms: number) =>
      buildClusterView(cluster.runTo(ms).kernel).control.failoverOrder.filter((id) => id !== 'W');
    expect(orderAt(2)).toEqual(['R1', 'R2', 'R3']);
    expect(orderAt(12_100)).toEqual(['R1', 'R3', 'R2']);
    expect(instanceOf(cluster, 'R3')).toMatchObject({
      az: 'A',
      tier: 1,
      size: 'r6g.xlarge',
      state: 'open',
    });
  });

  it('fits 15 replicas into one zone, and another only after a deletion', () => {
    const add = (ms: number) => actAt(ms, { op: 'add-instance', az: 'B' });
    const cluster = deployedCluster(
      [spec('B')],
      [
        ...Array.from({ length: 16 }, () => add(1)),
        remove(2, 'R1'),
        add(3),
        actAt(10, { op: 'crash-zone', az: 'B' }),
      ],
    ).runTo(20);
    const { instances, zones } = buildClusterView(cluster.kernel);
    expect(instances.map(({ az, state }) => `${az} ${state}`)).toEqual(Array(16).fill('B down'));
    expect(zones.map(({ isFull }) => isFull)).toEqual([true, true, true]);
    expect(cluster.notesOf('instance-not-started')).toMatchObject([{ reason: 'limit' }]);
    expect(cluster.stateOf('R1')).toBe('deleted');
  });
});

describe('deleting an instance', () => {
  it('stops a reader even if it is partitioned, and nothing restarts it', () => {
    const cluster = deployedCluster(THREE, [
      actAt(1, { op: 'isolate', target: 'R1', on: true }),
      remove(10, 'R1'),
      actAt(20, { op: 'restore-zone', az: 'C' }),
      actAt(30, sqlAct(101, [selectOrders(1_000)], 'R1')),
      actAt(100, { op: 'promote', target: null }),
    ]).runTo(99);
    expect([idsOf(cluster), cluster.stateOf('R1')]).toEqual([['W', 'R2'], 'deleted']);
    expect(cluster.writer.replicas.map(({ id }) => id)).toEqual(['R2']);
    expect(targetsOf(cluster.runTo(101))).toEqual(['promoting R2']);
  });

  it('reaches a writer that was partitioned from the control plane, with its next write', () => {
    const cut = (ms: number, on: boolean) =>
      actAt(ms, { op: 'partition', from: ['control'], to: ['W'], on });
    const write = actAt(10, { op: 'write', count: 1 });
    const cluster = deployedCluster(THREE, [cut(1, true), remove(2, 'R1'), cut(5, false), write]);
    const linksAt = (ms: number) => cluster.runTo(ms).writer.replicas.map(({ id }) => id);
    expect(linksAt(9)).toEqual(['R1', 'R2']);
    expect(linksAt(100)).toEqual(['R2']);
  });

  it('moves the workload’s reads to the remaining replicas', () => {
    const { workload } = testConfig({ workload: { readPermille: 1_000 } });
    const reading = deployedCluster(THREE, [
      remove(1, 'R1'),
      actAt(10, { op: 'workload', workload }),
    ]);
    const readers = new Set<string>();
    reading
      .watch(({ envelope }) => envelope.type === 'QUERY' && readers.add(envelope.to))
      .runTo(100);
    expect([...readers]).toEqual(['R2']);
  });

  it('fails over first if it is the writer, and keeps counting its commits', () => {
    const cluster = deployedCluster(THREE, [actAt(1, { op: 'write', count: 2 }), remove(100, 'W')]);
    expect(idsOf(cluster.runTo(PROMOTION_MS))).toEqual(['W', 'R1', 'R2']);
    expect(idsOf(cluster.runTo(DEMOTION_MS + 1_000))).toEqual(['R1', 'R2']);
    expect([cluster.writer.id, cluster.stateOf('W')]).toEqual(['R1', 'deleted']);
    expect(buildClusterView(cluster.kernel).counters.commits).toBe(2);
  });

  it('is refused for a lone writer, and for both sides of a failover', () => {
    expect(refusalsOf(deployedCluster([spec('A')], [remove(1, 'W')]).runTo(2))).toEqual([
      'W no-replica',
    ]);
    const cluster = deployedCluster(THREE, [
      actAt(1, { op: 'promote', target: null }),
      ...['W', 'R1', 'R2'].map((id) => remove(10, id)),
    ]).runTo(11);
    expect([refusalsOf(cluster), idsOf(cluster)]).toEqual([
      ['W failover', 'R1 failover'],
      ['W', 'R1'],
    ]);
  });

  it('keeps a writer whose only replacement dies', () => {
    const cluster = deployedCluster(
      [spec('A'), spec('B')],
      [remove(1, 'W'), actAt(100, { op: 'crash', target: 'R1' })],
    ).runTo(DEMOTION_MS + PROMOTION_MS + 100);
    expect([refusalsOf(cluster), cluster.stateOf('W')]).toEqual([['W no-replica'], 'open']);
  });
});

it('changing a tier causes no failover, but decides the next one', () => {
  const cluster = deployedCluster(THREE, [
    actAt(1, { op: 'set-tier', target: 'R1', tier: 15 }),
    actAt(1_000, { op: 'promote', target: null }),
  ]).runTo(999);
  expect([instanceOf(cluster, 'R1')?.tier, cluster.notesOf('failover')]).toEqual([15, []]);
  expect(targetsOf(cluster.runTo(1_001))).toEqual(['promoting R2']);
});
