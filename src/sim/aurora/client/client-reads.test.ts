import { describe, expect, it } from 'vitest';
import { select } from '../../database/database-harness.testkit.ts';
import { millis } from '../../engine/time.ts';
import {
  actAt,
  idleConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import { hostIds } from '../volume/topology.ts';

/** The cache is small, so reads on an isolated replica soon need storage. */
const COLD = { replicas: 1, cachePages: 16 } as const;

const isolate = (ms: number, on: boolean) => actAt(ms, { op: 'isolate', target: 'R1', on });

describe('a read on a replica that cannot reach storage', () => {
  it.each([11, 12] as const)(
    'times out in engine %i, and the workload reads from the writer until the replica recovers',
    (engine) => {
      const workload = { readPermille: 700, skewPermille: 0 };
      const cut = (ms: number, on: boolean) =>
        actAt(ms, { op: 'partition', from: ['R1'], to: hostIds(4), on });
      const cluster = new TestCluster(testConfig({ ...COLD, engine, workload }), [
        cut(10, true),
        cut(400, false),
      ]);
      cluster.runTo(2_500);
      const reads = (instance: string, fromMs: number, toMs: number): number =>
        cluster
          .notesOf('statement')
          .filter((each) => each.instance === instance && each.text.startsWith('SELECT'))
          .filter(({ atUs }) => atUs > millis(fromMs) && atUs < millis(toMs)).length;
      expect(reads('R1', 300, 400)).toBe(0);
      expect(reads('W', 300, 400)).toBeGreaterThan(15);
      expect(reads('R1', 2_400, 2_500)).toBeGreaterThan(15);
      expect(reads('W', 2_400, 2_500)).toBe(0);
    },
  );

  it('blocks a console session, including its queued statements for the writer', () => {
    const acts = [isolate(10, true), actAt(20, sqlAct(101, [select()], 'R1'))];
    const cluster = new TestCluster(idleConfig(COLD), [
      ...acts,
      actAt(30, sqlAct(101, [select()], 'cluster')),
    ]);
    expect(cluster.runTo(500).notesOf('statement')).toMatchObject([{ instance: 'R1' }]);
    expect(cluster.notesOf('replied')).toEqual([]);
  });
});
