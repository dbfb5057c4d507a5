import { describe, expect, it } from 'vitest';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  TestCluster,
  testConfig,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { ENGINE_VERSION, type EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { attachChecker } from '../attach-checker.testkit.ts';
import { InvariantChecker } from '../checker.ts';
import { LIVENESS_AFTER_HEALING, LIVENESS_WITHOUT_HEALING } from './liveness.ts';

const CONFIG: ConfigOverrides = {
  groups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 2,
  detection: {
    on: true,
    heartbeatUs: 5_000,
    instanceUs: 18_000,
    segmentUs: 40_000,
    endpointUs: 5_000,
  },
};

describe.each<Act>([
  { op: 'crash-zone', az: 'A' },
  { op: 'isolate-zone', az: 'A', on: true },
])('after $op, with a launch request on its way to that zone', (outage) => {
  function unmet(
    config: ConfigOverrides,
    acts: readonly Intervention[] = [],
    properties = LIVENESS_WITHOUT_HEALING,
  ) {
    const race = [actAt(1, { op: 'add-instance', az: 'A' }), actAt(1.01, outage)];
    const cluster = new TestCluster(idleConfig({ ...CONFIG, ...config }), [...race, ...acts]);
    const checker = attachChecker(cluster);
    cluster.runTo(1_600);
    return checker.unmetLiveness(properties).map(({ invariant }) => invariant);
  }

  it.each([0, 2])('expects nothing of the new instance, beside %i replicas', (replicas) => {
    expect(unmet({ replicas })).toEqual([]);
  });

  it('meets every property once the zone returns', () => {
    const acts = [actAt(500, { op: 'restore-zone', az: 'A' })];
    expect(unmet({}, acts, LIVENESS_AFTER_HEALING)).toEqual([]);
  });

  it('still reports engine 7, which never replaces a writer whose recovery is stuck', () => {
    const acts = [actAt(2, { op: 'partition', from: ['R1'], to: ['C1', 'C2'], on: true })];
    expect(unmet({ engine: 7 }, acts)).toEqual(['L6']);
    expect(unmet({}, acts)).toEqual([]);
  });
});

describe.each<[string, readonly Act[]]>([
  ['its only replica dies', [{ op: 'crash', target: 'R1' }]],
  ['its writes stop', ['A1', 'B1', 'C1'].map((target) => ({ op: 'crash', target }))],
  ['a replica is added', [{ op: 'add-instance', az: 'C', launchUs: 0 }]],
])('when %s, the rule that reads resume', (_, acts) => {
  function unmet(engine: EngineVersion) {
    const workload = { perSecond: 40, readPermille: 500 };
    const config = testConfig({ groups: 1, pagesPerGroup: 31, replicas: 1, workload });
    const cluster = new TestCluster(
      { ...config, engine },
      acts.map((act) => actAt(100, act)),
    );
    // The checker takes its rules from the current engine, whichever one it watches.
    const checker = new InvariantChecker(new TestCluster(config).kernel);
    cluster.watch((event) => checker.observe(event, cluster.kernel)).runTo(4_000);
    return checker.unmetLiveness().map(({ invariant }) => invariant);
  }

  it('holds', () => expect(unmet(ENGINE_VERSION)).not.toContain('L10'));
  it('is broken by engine 11', () => expect(unmet(11)).toContain('L10'));
});
