import { describe, expect, it } from 'vitest';
import { begin, commit, insert, selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  sqlAct,
  TestCluster,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import { DEFAULT_CLUSTER_TUNING } from '../sim/aurora/settings/config.ts';
import type { EngineVersion } from '../sim/aurora/settings/engine-version.ts';
import { OlderEngineFaultDetector } from './older-engine-faults.ts';

function faultIn(
  engine: EngineVersion,
  untilMs: number,
  acts: readonly Intervention[],
  overrides: ConfigOverrides = {},
) {
  const cluster = new TestCluster(
    idleConfig({ engine, detection: DEFAULT_CLUSTER_TUNING.detection, ...overrides }),
    acts,
  );
  const faults = new OlderEngineFaultDetector();
  cluster.watch((event) => faults.observe(event, cluster.kernel)).runTo(untilMs);
  return faults.fault;
}

const zoneA = actAt(1, { op: 'crash-zone', az: 'A' });
const ONE_GROUP = { groups: 1, pagesPerGroup: 31 };

describe.each([
  [
    'lost-commit',
    3_000,
    [
      actAt(1, sqlAct(101, [begin, insert([7, 'tea'])], 'cluster')),
      actAt(50, { op: 'promote', target: null }),
      actAt(2_000, sqlAct(101, [commit], 'cluster')),
    ],
    {},
  ],
  ['recovery-hangs', 12_000, [zoneA, actAt(2, { op: 'lose', target: 'B1' })], {}],
  ['no-repair', 12_000, [zoneA, actAt(2, { op: 'crash', target: 'B1' })], {}],
  ['instance-in-failed-zone', 8_000, [zoneA], { replicas: 0 }],
  [
    'undo-full',
    500,
    [actAt(1, sqlAct(101, [begin, selectOrders(1_000)])), actAt(10, { op: 'write', count: 200 })],
    ONE_GROUP,
  ],
] as const)('the fault %s', (fault, untilMs, acts, overrides) => {
  it('is detected in engine 6', () => {
    expect(faultIn(6, untilMs, acts, overrides)).toBe(fault);
  });

  it('is not reported for engine 7, which fixed it', () => {
    expect(faultIn(7, untilMs, acts, overrides)).toBeNull();
  });
});

it.each([
  ['an ordinary failover', [actAt(1, { op: 'crash', target: 'W' })], {}],
  [
    'a transaction on a replica',
    [actAt(1, sqlAct(101, [begin, commit])), actAt(9, sqlAct(101, [begin, commit], 'R1'))],
    {},
  ],
  [
    'AZ+1 without a spare node',
    [zoneA, actAt(2, { op: 'crash', target: 'B1' })],
    { ...ONE_GROUP, hostsPerZone: 2 },
  ],
] as const)('%s in engine 6 is not reported as a fault', (_, acts, overrides) => {
  expect(faultIn(6, 12_000, acts, overrides)).toBeNull();
});
