import { describe, expect, it } from 'vitest';
import { selectOrders } from '../integration/faults.testkit.ts';
import {
  actAt,
  idleConfig,
  rawLogConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../settings/deployment.ts';

describe("an instance's single redo sender", () => {
  it('adds no commit latency while it is idle', () => {
    const waits = (engine: 4 | 5) =>
      new TestCluster(rawLogConfig({ engine }))
        .runTo(200)
        .notesOf('commit-returned')
        .map(({ waitedUs }) => waitedUs);
    expect(waits(5).length).toBeGreaterThan(60);
    expect(waits(5)).toEqual(waits(4));
  });

  it('uses 0.95 I/Os per transaction at the rate of SIGMOD’17 Table 1, and six at a low rate', () => {
    const ios = (perSecond: number) => {
      const testCluster = new TestCluster(rawLogConfig({ workload: { perSecond } })).runTo(200);
      return (
        (6 * testCluster.notesOf('batch-sent').length) / testCluster.notesOf('mtr-closed').length
      );
    };
    expect(ios(200)).toBeCloseTo(6, 0);
    expect(ios(27_378_000 / 1_800)).toBeCloseTo(0.95, 1);
  });

  it('is shared by all protection groups', () => {
    const workload = { perSecond: 8_000, readPermille: 0, skewPermille: 0 };
    const batches = (engine: 4 | 5) =>
      new TestCluster(
        testConfig({ engine, connections: 64, cachePages: 64, replicas: 0, workload }),
      )
        .runTo(100)
        .notesOf('batch-sent');
    const sent = batches(5);
    expect(new Set(sent.map(({ group }) => group)).size).toBeGreaterThan(1);
    expect(sent.length).toBeLessThanOrEqual(241);
    expect(sent.length).toBeGreaterThan(230);
    expect(batches(4).length).toBeGreaterThan(500);
  });
});

describe.each(['W', 'R1'])('the vCPUs of %s', (target) => {
  const reads = Array.from({ length: 640 }, () => actAt(1, { op: 'read', target }));
  const tookUs = (vcpus: number, engine: 4 | 5 = 5) => {
    const config = idleConfig({ engine, vcpus, connections: 64, cachePages: 64 });
    const replies = new TestCluster(config, reads).runTo(100).notesOf('replied');
    expect(replies).toHaveLength(640);
    return (replies.at(-1)?.atUs ?? 0) - (replies[0]?.atUs ?? 0);
  };

  it.each([1, 2])(
    'each serve 1/32 of the published 600,000 reads per second (vCPU count: %i)',
    (vcpus) => {
      expect(640e6 / tookUs(vcpus) / vcpus / (600_000 / 32)).toBeCloseTo(1, 1);
    },
  );

  it('add a deployment’s scaled CPU time to the latency of a statement', () => {
    const instances = (['A', 'B', 'C'] as const).map((az) => ({ az, tier: 1, size: 'r6g.large' }));
    const deployment = { ...DEFAULT_DEPLOYMENT_TUNING, instances, statementCostFactor: 100 };
    const cluster = new TestCluster(idleConfig({ deployment, cachePages: 64 }), [
      actAt(1, sqlAct(101, [selectOrders(1000)], target)),
    ]).runTo(100);
    const [started, replied] = [cluster.notesOf('statement')[0], cluster.notesOf('replied')[0]];
    expect((replied?.atUs ?? 0) - (started?.atUs ?? 0)).toBe(100 * 53);
  });

  it('are unlimited in engine version 4', () => {
    expect(tookUs(1, 4)).toBe(tookUs(32, 4));
  });
});
