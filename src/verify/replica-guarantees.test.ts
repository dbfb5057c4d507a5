import { describe, expect, it } from 'vitest';
import { put, selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  idleConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import { millis } from '../sim/engine/time.ts';
import { InvariantChecker } from './checker.ts';
import { checkCommitsIndependentOfReplicas } from './invariants/replica-independence.ts';

describe('replicas do not delay the writer (I24)', () => {
  it.each([1, 2, 3])(
    'commit latencies are unchanged when the replicas are partitioned (seed %s)',
    (seed) => {
      const load = { readPermille: 0, skewPermille: 0, perSecond: 500 };
      const cluster = testConfig({ replicas: 3, workload: load });
      expect(checkCommitsIndependentOfReplicas(cluster, seed, millis(60))).toBeNull();
    },
  );
});

describe('replicas may serve stale reads (I25)', () => {
  it('a replica that misses a just-acknowledged write violates no invariant', () => {
    const lagging = { op: 'partition', from: ['W'], to: ['R1'], on: true } as const;
    const testCluster = new TestCluster(idleConfig({ replicas: 1 }), [
      actAt(1, lagging),
      actAt(2, sqlAct(101, [put(7, 'anvil')])),
      actAt(20, sqlAct(105, [selectOrders(7)], 'R1')),
      actAt(21, sqlAct(106, [selectOrders(7)])),
    ]);
    const checker = new InvariantChecker(testCluster.kernel);
    const replies: (readonly [from: string, rows: number])[] = [];
    testCluster.watch((event) => {
      checker.observe(event, testCluster.kernel);
      for (const { type, from, message } of event.sent) {
        const result = type === 'REPLY' ? message.result : null;
        if (result?.kind === 'rows') replies.push([from, result.rows.length]);
      }
    });
    testCluster.runTo(40);
    expect(testCluster.notesOf('commit-returned')).toHaveLength(1);
    expect(replies).toEqual([
      ['R1', 0],
      ['W', 1],
    ]);
    checker.runPeriodicChecks();
    expect(checker.violations).toEqual([]);
  });
});
