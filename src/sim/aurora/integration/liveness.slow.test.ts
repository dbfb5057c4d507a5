import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import type { Intervention } from '../intervention.ts';
import { arbitraryFault, arbitraryUserRequest, replicaIdsOf } from './faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  healAllAt,
  TestCluster,
  testConfig,
} from './test-cluster.testkit.ts';

/**
 * Describes everything that has not yet converged. The list is empty once the cluster has fully
 * caught up.
 */
function unfinishedWork(testCluster: TestCluster): readonly string[] {
  const { writer } = testCluster;
  const problems: string[] = [];
  const reportIf = (condition: boolean, description: string): void => {
    if (condition) problems.push(description);
  };
  reportIf(
    writer.volume.vdl < writer.prevVolumeLsn,
    `VDL ${writer.volume.vdl} of ${writer.prevVolumeLsn}`,
  );
  reportIf(writer.commits.length > 0, `${writer.commits.length} commits are pending`);
  reportIf(
    writer.stalled.length > 0,
    `${writer.stalled.length} sessions are stalled at the allocation limit`,
  );
  reportIf(writer.reads.length > 0, `${writer.reads.length} page reads are pending`);
  for (const { members, points } of writer.groups)
    for (const id of members) {
      const { scl } = testCluster.segment(id);
      reportIf(scl !== points.tail, `${id} is complete to ${scl} of ${points.tail}`);
      const state = testCluster.stateOf(id);
      reportIf(state !== 'complete', `${id} is ${state}`);
    }
  for (const id of replicaIdsOf(testCluster.config)) {
    const { vdl } = testCluster.replica(id);
    reportIf(vdl !== writer.volume.vdl, `${id} is at ${vdl} of ${writer.volume.vdl}`);
    reportIf(testCluster.stateOf(id) !== 'following', `${id} is ${testCluster.stateOf(id)}`);
  }
  return problems;
}

const arbitraryConfig: fc.Arbitrary<ConfigOverrides> = fc
  .record({
    groups: fc.integer({ min: 1, max: 3 }),
    replicas: fc.integer({ min: 0, max: 2 }),
    cachePages: fc.integer({ min: 16, max: 30 }),
    hostsPerZone: fc.constantFrom(2, 4),
    allocationLimit: fc.constantFrom(20, 1_000),
    lossPpm: fc.constantFrom(0, 50_000),
    workload: fc.record({ perSecond: fc.constantFrom(100, 400), readPermille: fc.constant(200) }),
  })
  .map((changes) => ({ ...changes, pagesPerGroup: changes.groups < 3 ? 31 : 16 }));

const arbitraryScenario = arbitraryConfig.chain((changes) => {
  const config = testConfig(changes);
  const moment = fc.nat(150 * 20).map((n) => n / 20);
  const faults = fc
    .tuple(moment, arbitraryFault(config))
    .map(([ms, act]): Intervention => actAt(ms, act));
  const requests = fc
    .tuple(moment, arbitraryUserRequest(config))
    .map(([ms, act]): Intervention => actAt(ms, act));
  return fc.record({
    changes: fc.constant(changes),
    seed: fc.nat(0xffff_ffff),
    faults: fc.array(faults, { maxLength: 14 }),
    requests: fc.array(requests, { maxLength: 6 }),
  });
});

describe('after all faults are healed and the load has stopped', () => {
  it('every issued record becomes durable on all segments and every commit is acknowledged', async () => {
    await fc.assert(
      fc.property(arbitraryScenario, ({ changes, seed, faults, requests }) => {
        const config = testConfig(changes);
        const testCluster = new TestCluster(
          config,
          [...faults, ...requests, ...healAllAt(160, config)],
          {
            seed,
          },
        );
        attachChecker(testCluster);
        testCluster.runTo(160);
        testCluster.runUntil(() => unfinishedWork(testCluster).length === 0, 20);
        expect(unfinishedWork(testCluster)).toEqual([]);
      }),
      { numRuns: 40, endOnFailure: true },
    );
  }, 120_000);
});
