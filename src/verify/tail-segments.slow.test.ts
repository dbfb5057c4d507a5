import { describe, expect, it } from 'vitest';
import { actAt, TestCluster, testConfig } from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { MutationName } from '../sim/aurora/settings/mutations.ts';
import { InvariantChecker } from './checker.ts';

const FULL = ['0/a', '0/c', '0/e'];
const HOSTS_OF_FULL = ['A1', 'B1', 'C1'];
const HOSTS_OF_TAILS = ['A2', 'B2', 'C2'];

/**
 * Creates a cluster with one protection group of full and tail segments under a light write load,
 * and attaches an invariant checker.
 */
function createCheckedCluster(
  mutations: readonly MutationName[],
  acts: ReturnType<typeof actAt>[] = [],
) {
  const config = testConfig({
    groups: 1,
    pagesPerGroup: 31,
    replicas: 0,
    quorumModel: 'full-tail',
    backupEveryUs: 100_000,
    mutations,
    workload: { perSecond: 40, readPermille: 0 },
  });
  const cluster = new TestCluster(config, acts);
  const checker = new InvariantChecker(cluster.kernel);
  cluster.watch((event) => checker.observe(event, cluster.kernel));
  return { cluster, checker };
}

const floorOf = (cluster: TestCluster, segments: readonly string[]): number =>
  Math.max(...segments.map((id) => cluster.segment(id as '0/a').floor));

describe('a tail segment', () => {
  it('discards redo only after a full segment has applied it to its pages', () => {
    const { cluster, checker } = createCheckedCluster([]);
    cluster.runTo(6_000);
    expect(checker.violations).toEqual([]);
    const dropped = cluster.notesOf('collected').filter(({ segment }) => !FULL.includes(segment));
    expect(new Set(dropped.map(({ segment }) => segment))).toEqual(new Set(['0/b', '0/d', '0/f']));
    for (const { atUs, floor } of dropped) {
      const fullFloors = cluster
        .notesOf('collected')
        .filter((each) => FULL.includes(each.segment) && each.atUs < atUs)
        .map((each) => each.floor);
      expect(floor).toBeLessThanOrEqual(Math.max(...fullFloors));
    }
  });

  it('keeps all its redo while the full segments cannot report their progress', () => {
    const { cluster, checker } = createCheckedCluster(
      [],
      [
        actAt(900, {
          op: 'partition',
          from: HOSTS_OF_FULL,
          to: HOSTS_OF_TAILS,
          on: true,
        }),
      ],
    );
    cluster.runTo(6_000);
    expect(checker.violations).toEqual([]);
    expect(floorOf(cluster, FULL)).toBeGreaterThan(1_000);
    expect(floorOf(cluster, ['0/b', '0/d', '0/f'])).toBe(1_000);
  });

  it('that discards redo too early is caught by the checker (I34)', () => {
    const { cluster, checker } = createCheckedCluster(['tail-drops-first']);
    cluster.runTo(6_000);
    expect(checker.violations.map(({ invariant }) => invariant)).toEqual(['I34']);
  });
});
