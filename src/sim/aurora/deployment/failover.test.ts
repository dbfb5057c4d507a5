import { describe, expect, it } from 'vitest';
import { millis } from '../../engine/time.ts';
import { compareForPromotion } from '../control/failover-order.ts';
import { selectOrders } from '../integration/faults.testkit.ts';
import { actAt, sqlAct, type TestCluster } from '../integration/test-cluster.testkit.ts';
import { buildClusterView } from '../view/cluster-view.ts';
import {
  DEMOTION_MS,
  deployedCluster,
  instanceOf,
  PROMOTION_MS,
  spec,
  targetsOf,
} from './deployment.testkit.ts';

const THREE = [spec('B'), spec('C', 0), spec('A', 2)];
const crashWriter = actAt(100, { op: 'crash', target: 'W' });
const failOver = actAt(100, { op: 'promote', target: null });
function statesOf(cluster: TestCluster, ms: number): readonly string[] {
  cluster.runTo(ms);
  return ['W', 'R1', 'R2'].map((id) => cluster.stateOf(id));
}

describe('placement', () => {
  it('follows the deployment, with defaults for instances that it does not list', () => {
    const cluster = deployedCluster([spec('C', 3, 'r6g.4xlarge'), spec('C', 0)], [], {
      replicas: 3,
    }).runTo(1);
    const { instances } = buildClusterView(cluster.kernel);
    expect(
      instances.map(({ id, az, tier, size }) => [
        id,
        az,
        tier,
        size,
        cluster.replica(id).settings.vcpus,
      ]),
    ).toEqual([
      ['W', 'C', 3, 'r6g.4xlarge', 16],
      ['R1', 'C', 0, 'r6g.large', 2],
      ['R2', 'C', 1, 'r6g.4xlarge', 16],
      ['R3', 'A', 1, 'r6g.4xlarge', 16],
    ]);
  });

  it('makes an instance prefer the segments in its own zone', () => {
    const { hosts, latencyUs } = deployedCluster(THREE).writer.groups.at(0)!;
    expect(hosts.filter((_, i) => latencyUs[i] === Math.min(...latencyUs))).toEqual(['B1', 'B2']);
  });

  it('takes down all 16 instances with the zone that they share', () => {
    const instances = Array.from({ length: 16 }, () => spec('B'));
    const cluster = deployedCluster(instances, [actAt(1, { op: 'crash-zone', az: 'B' })]).runTo(
      2_000,
    );
    const view = buildClusterView(cluster.kernel);
    expect(view.instances.map(({ state }) => state)).toEqual(instances.map(() => 'down'));
    expect(view.control.failover?.isBlocked).toBe(true);
  });
});

describe('the failover order', () => {
  it('ranks by tier, then memory, then vCPUs', () => {
    const ranked = [
      spec('A', 0, 't3.small'),
      spec('A', 1, 'r6g.2xlarge'),
      spec('A', 1, 'x2g.xlarge'),
      spec('A', 1, 'm5.2xlarge'),
      spec('A', 2, 'r6g.16xlarge'),
    ];
    expect(ranked.toReversed().toSorted(compareForPromotion)).toEqual(ranked);
    expect(compareForPromotion(spec('A'), spec('B'))).toBe(0);
  });

  it('breaks a tie by seed, as the view predicts before the first event', () => {
    const winners = [1, 2, 3, 4, 5, 6].map((seed) => {
      const cluster = deployedCluster([spec('A'), spec('B', 2), spec('B'), spec('C')], [failOver], {
        seed,
      });
      const predicted = buildClusterView(cluster.kernel).control.failoverOrder.find(
        (id) => id !== 'W',
      );
      expect(targetsOf(cluster.runTo(101))).toEqual([`promoting ${predicted}`]);
      return predicted;
    });
    expect(new Set(winners)).toEqual(new Set(['R2', 'R3']));
  });

  it('is overridden by a named target', () => {
    expect(
      deployedCluster(THREE, [actAt(1, { op: 'promote', target: 'R2' })]).runTo(7_000).writer.id,
    ).toBe('R2');
  });
});

describe('a failover', () => {
  it.each([
    ['planned', failOver],
    ['after a crash', crashWriter],
  ])('%s restarts the target, then the old writer', (_, start) => {
    const cluster = deployedCluster(THREE, [start]).runTo(1_000);
    const startMs =
      cluster.notesOf('failover').find(({ step }) => step === 'promoting')!.atUs / 1_000;
    const cached = instanceOf(cluster, 'R1')!.cache.length;
    expect(cached).toBeGreaterThan(0);
    expect(statesOf(cluster, Math.floor(startMs + PROMOTION_MS))).toEqual([
      'down',
      'restarting',
      'following',
    ]);
    expect(statesOf(cluster, Math.floor(startMs + DEMOTION_MS))).toEqual([
      'down',
      'open',
      'following',
    ]);
    expect(cluster.notesOf('recovery')[0]!.atUs).toBeLessThan(
      millis(Math.ceil(startMs + PROMOTION_MS + 10)),
    );
    expect(instanceOf(cluster, 'R1')!.cache.length).toBeGreaterThanOrEqual(cached);
    expect(statesOf(cluster, Math.ceil(startMs + DEMOTION_MS + 20))).toEqual([
      'following',
      'open',
      'following',
    ]);
    expect(instanceOf(cluster, 'W')).toMatchObject({ role: 'replica', cache: [] });
    expect(targetsOf(cluster)).toEqual(['promoting R1']);
  });

  it('holds a query that reaches another reader while it attaches to the new writer', () => {
    const start = [failOver, actAt(1, sqlAct(101, [selectOrders(1_000)], 'R2'))];
    const probe = deployedCluster(THREE, start);
    expect(probe.runUntil(() => probe.stateOf('R2') === 'attaching', 10)).toBe(true);
    const at = { timeUs: probe.kernel.position.timeUs, n: 0 };
    const cluster = deployedCluster(THREE, [
      ...start,
      { at, act: sqlAct(101, [selectOrders(1_000)], 'R2') },
    ]);
    const states: string[] = [];
    cluster
      .watch(({ envelope: { type, to } }) => type === 'QUERY' && states.push(cluster.stateOf(to)))
      .runTo(PROMOTION_MS + 300);
    expect(states).toEqual(['following', 'attaching', 'following']);
    expect(cluster.notesOf('replied').map(({ rows }) => rows)).toEqual([1, 1]);
  });

  it('refuses a held query if the reader cannot attach', () => {
    const cluster = deployedCluster(THREE, [
      actAt(1, { op: 'partition', from: ['R2'], to: ['W'], on: true }),
      actAt(1, { op: 'crash', target: 'R2' }),
      actAt(2, { op: 'restore', target: 'R2' }),
      actAt(200, sqlAct(101, [selectOrders(1_000)], 'R2')),
    ]);
    const replies: unknown[] = [];
    cluster.watch(
      ({ envelope: { message } }) => message.type === 'REPLY' && replies.push(message.refused),
    );
    expect(cluster.runTo(249).replica('R2').statusQueries).toHaveLength(1);
    expect(cluster.runTo(260).replica('R2').statusQueries).toEqual([]);
    expect(replies).toEqual(['not-serving']);
  });

  it('leaves a crashed reader down, even if it was once the writer', () => {
    const cluster = deployedCluster(THREE, [
      failOver,
      actAt(1_000, { op: 'restore', target: 'W' }),
      actAt(2_000, { op: 'crash', target: 'W' }),
      actAt(2_000, { op: 'crash', target: 'R2' }),
    ]);
    expect(statesOf(cluster, 12_000)).toEqual(['down', 'open', 'down']);
  });

  it('does not restart the old writer while its zone is down', () => {
    const cluster = deployedCluster(THREE, [
      actAt(100, { op: 'crash-zone', az: 'B' }),
      actAt(11_000, { op: 'restore', target: 'B1' }),
    ]);
    expect(statesOf(cluster, 10_999)[0]).toBe('down');
    expect(statesOf(cluster, 12_000)[0]).toBe('following');
  });

  it('leaves a partitioned writer running until it is reachable', () => {
    const cluster = deployedCluster(THREE, [
      actAt(100, { op: 'isolate', target: 'W', on: true }),
      actAt(11_000, { op: 'isolate', target: 'W', on: false }),
    ]);
    expect(statesOf(cluster, 10_999)).toEqual(['open', 'open', 'following']);
    expect(statesOf(cluster, 12_000)).toEqual(['following', 'open', 'following']);
  });

  it('moves on as soon as a target that died during its restart times out', () => {
    const cluster = deployedCluster(THREE, [failOver, actAt(1_000, { op: 'crash', target: 'R1' })]);
    expect(statesOf(cluster, 1_700 + PROMOTION_MS)).toEqual(['down', 'down', 'open']);
    expect(statesOf(cluster, 200 + DEMOTION_MS)[0]).toBe('following');
  });

  it('promotes the old writer again if its only target dies', () => {
    const cluster = deployedCluster(
      [spec('A'), spec('B')],
      [failOver, actAt(1_000, { op: 'crash', target: 'R1' })],
    ).runTo(DEMOTION_MS + PROMOTION_MS + 1_000);
    expect(targetsOf(cluster)).toEqual(['promoting R1', 'promoting W']);
    expect(instanceOf(cluster, 'W')).toMatchObject({ role: 'writer', state: 'open', epoch: 2 });
  });

  it('ignores a second request during the restart, and accepts one after it', () => {
    const cluster = deployedCluster(
      [spec('B', 0), spec('C', 1), spec('A', 2)],
      [
        failOver,
        actAt(1_000, { op: 'promote', target: 'R2' }),
        actAt(PROMOTION_MS + 300, { op: 'promote', target: null }),
      ],
    );
    expect(statesOf(cluster, 15_000)).toEqual(['following', 'following', 'open']);
    // W has the lowest tier, but it was still down when the second failover started.
    expect(targetsOf(cluster)).toEqual(['promoting R1', 'promoting R2']);
  });

  it('waits out a control plane outage without changing its target', () => {
    const cluster = deployedCluster(THREE, [
      failOver,
      actAt(200, { op: 'control', on: false }),
      actAt(15_000, { op: 'control', on: true }),
    ]);
    expect(statesOf(cluster, 14_999)).toEqual(['down', 'restarting', 'following']);
    expect(statesOf(cluster, 17_000)).toEqual(['following', 'open', 'following']);
    expect(targetsOf(cluster)).toEqual(['promoting R1']);
  });

  it('recreates a lone writer with its zone, tier and size', () => {
    const writer = spec('C', 4, 'r6g.xlarge');
    const cluster = deployedCluster([writer], [crashWriter]).runTo(14_000);
    expect(instanceOf(cluster, 'W2')).toMatchObject({ ...writer, role: 'writer', state: 'open' });
    expect([cluster.writer.settings.vcpus, cluster.stateOf('W')]).toEqual([4, 'down']);
  });

  it('recreates a promoted replica in its own zone', () => {
    const cluster = deployedCluster(
      [spec('A'), spec('C', 3, 'r6g.xlarge')],
      [failOver, ...['W', 'R1'].map((target) => actAt(9_000, { op: 'crash', target }))],
    ).runTo(23_000);
    expect(instanceOf(cluster, cluster.writer.id)).toMatchObject({
      az: 'C',
      tier: 3,
      state: 'open',
    });
    expect(cluster.writer.settings.vcpus).toBe(4);
  });

  it('is blocked while the only zone is down, until an instance is added elsewhere', () => {
    const cluster = deployedCluster(
      [spec('B'), spec('B')],
      [
        actAt(100, { op: 'crash-zone', az: 'B' }),
        actAt(3_000, { op: 'add-instance', az: 'A', tier: 5, size: 'r6g.2xlarge' }),
      ],
    );
    expect(targetsOf(cluster.runTo(2_999))).toEqual([]);
    expect(instanceOf(cluster.runTo(16_000), 'R3')).toMatchObject({
      role: 'writer',
      state: 'open',
      az: 'A',
      tier: 5,
    });
    expect(cluster.writer.settings.vcpus).toBe(8);
  });
});
