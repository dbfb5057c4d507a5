import { describe, expect, it } from 'vitest';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { attachChecker } from '../attach-checker.testkit.ts';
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
