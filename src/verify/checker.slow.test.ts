import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryFault, arbitraryUserRequest } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  TestCluster,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import { InvariantChecker } from './checker.ts';
import { INVARIANTS } from './invariants/catalog.ts';

/**
 * Generates small clusters in which features are likely to interact: small caches, several
 * protection groups and slow disks.
 */
const cluster: fc.Arbitrary<ConfigOverrides> = fc
  .record({
    groups: fc.integer({ min: 1, max: 4 }),
    replicas: fc.integer({ min: 0, max: 3 }),
    cachePages: fc.integer({ min: 16, max: 40 }),
    builtPages: fc.integer({ min: 0, max: 8 }),
    hostsPerZone: fc.constantFrom(2, 4),
    allocationLimit: fc.constantFrom(20, 60, 1_000),
    lossPpm: fc.constantFrom(0, 0, 1_000, 50_000),
    duplicatePpm: fc.constantFrom(0, 50_000),
    tailPpm: fc.constantFrom(0, 10_000, 100_000),
    tailUs: fc.constant(20_000),
    workload: fc.record({
      perSecond: fc.constantFrom(250, 600, 2_000),
      readPermille: fc.constantFrom(0, 100, 500),
      skewPermille: fc.nat(1_000),
      statementsPerTransaction: fc.integer({ min: 1, max: 3 }),
    }),
  })
  .map((changes) => ({ ...changes, pagesPerGroup: changes.groups < 3 ? 31 : 16 }));

/**
 * Returns a run length that produces a few thousand events. At low load, the run is long enough to
 * include gossip.
 */
const lengthMs = (changes: ConfigOverrides): number =>
  changes.workload?.perSecond === 2_000 ? 60 : changes.workload?.perSecond === 600 ? 160 : 240;

/** Generates a cluster configuration with faults and user requests at random times. */
const faultyRun = cluster.chain((changes) => {
  const config = testConfig(changes);
  const moment = fc.nat(lengthMs(changes) * 20).map((n) => n / 20);
  const timed = (act: fc.Arbitrary<Act>) =>
    fc.tuple(moment, act).map(([ms, each]): Intervention => actAt(ms, each));
  return fc.record({
    changes: fc.constant(changes),
    seed: fc.nat(0xffff_ffff),
    faults: fc.array(timed(arbitraryFault(config)), { maxLength: 14 }),
    requests: fc.array(timed(arbitraryUserRequest(config)), { maxLength: 25 }),
  });
});

const RUNS = 100;

describe('under random faults and restarts', () => {
  it('all invariants hold after every event', async () => {
    let events = 0;
    await fc.assert(
      fc.property(faultyRun, ({ changes, seed, faults, requests }) => {
        const testCluster = new TestCluster(testConfig(changes), [...faults, ...requests], {
          seed,
        });
        const checker = new InvariantChecker(testCluster.kernel);
        testCluster.watch((event) => checker.observe(event, testCluster.kernel));
        testCluster.runTo(lengthMs(changes));
        checker.runPeriodicChecks();
        expect(checker.violations).toEqual([]);
        events += testCluster.kernel.count;
      }),
      { numRuns: RUNS, endOnFailure: true },
    );
    expect(events).toBeGreaterThan(RUNS * 2_000);
  }, 120_000);
});

describe('the invariants', () => {
  it('have unique IDs, and correctly punctuated titles and descriptions', () => {
    const ids = INVARIANTS.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { title, says } of INVARIANTS) {
      expect(title).not.toMatch(/\.$/);
      expect(says).toMatch(/\.$/);
    }
  });
});
