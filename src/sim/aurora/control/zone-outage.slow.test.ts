import { describe, expect, it } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { seconds } from '../../engine/time.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  TestCluster,
} from '../integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../intervention.ts';
import { DEFAULT_CLUSTER_TUNING } from '../settings/config.ts';
import { instanceIds } from '../view/view-actors.ts';

/** Creates an idle cluster with the default failure detection timeouts. */
function idleCluster(
  interventions: readonly Intervention[],
  changes: ConfigOverrides = {},
): TestCluster {
  const config = idleConfig({ detection: DEFAULT_CLUSTER_TUNING.detection, ...changes });
  const testCluster = new TestCluster(config, interventions);
  attachChecker(testCluster);
  return testCluster;
}

const CRASH_A: Act = { op: 'crash-zone', az: 'A' };
const RESTORE_A: Act = { op: 'restore-zone', az: 'A' };
const volumeOpeners = (testCluster: TestCluster) =>
  testCluster.notesOf('volume-opened').map(({ instance }) => instance);

describe("losing the writer's AZ plus one more node", () => {
  it.each(['lose', 'crash'] as const)('recovers in about twenty seconds after "%s B1"', (op) => {
    const testCluster = idleCluster([
      actAt(1, CRASH_A),
      actAt(2, { op, target: 'B1' }),
      actAt(3, { op: 'write', count: 4 }),
    ]).runTo(23_000);
    expect(volumeOpeners(testCluster)).toEqual(['R1']);
    expect(testCluster.runTo(29_000).notesOf('commit-returned')).toHaveLength(4);
  });

  it('waits if there is no spare node, and recovers when the node returns', () => {
    const faults = [actAt(1, CRASH_A), actAt(2, { op: 'crash', target: 'B1' })];
    const restore = actAt(30_000, { op: 'restore', target: 'B1' });
    const testCluster = idleCluster([...faults, restore], {
      hostsPerZone: 2,
      groups: 1,
      pagesPerGroup: 31,
    });
    expect(volumeOpeners(testCluster.runTo(29_999))).toEqual([]);
    expect(volumeOpeners(testCluster.runTo(31_000))).toEqual(['R1']);
  });
});

it('a writer that restarts in place with only a read quorum recovers after repair', () => {
  const crashes = ['A1', 'B1', 'C1', 'W'].map((target) => actAt(1, { op: 'crash', target }));
  const testCluster = idleCluster([...crashes, actAt(2, { op: 'restore', target: 'W' })]).runTo(
    15_000,
  );
  expect(volumeOpeners(testCluster)).toEqual(['W']);
});

describe('a cluster without replicas whose AZ is down', () => {
  const withoutReplicas = (...interventions: Intervention[]) =>
    idleCluster(interventions, { replicas: 0 });

  it.each<Act>([CRASH_A, { op: 'isolate-zone', az: 'A', on: true }])(
    'launches no instance in that AZ after $op',
    (outage) => {
      const testCluster = withoutReplicas(actAt(1, outage)).runTo(140_000);
      expect(instanceIds(testCluster.kernel)).toEqual(['W']);
      expect(testCluster.notesOf('failover').map(({ step }) => step)).toEqual([
        'detecting',
        'electing',
        'blocked',
      ]);
    },
  );

  it('cannot restart the writer until the AZ is restored', () => {
    const testCluster = withoutReplicas(
      actAt(1, CRASH_A),
      actAt(10, { op: 'restore', target: 'W' }),
    ).runTo(1_000);
    expect(testCluster.stateOf('W')).toBe('down');
    expect(testCluster.notesOf('instance-not-started')).toMatchObject([{ reason: 'zone-down' }]);
  });

  it.each([20_000, 20_950])('keeps its original writer when the AZ is restored at %d ms', (ms) => {
    const testCluster = withoutReplicas(actAt(1, CRASH_A), actAt(ms, RESTORE_A)).runTo(30_000);
    expect(volumeOpeners(testCluster)).toEqual(['W']);
    expect(instanceIds(testCluster.kernel)).toEqual(['W']);
  });

  it.each([2, 20_000])('promotes an instance that the user adds in another AZ at %d ms', (ms) => {
    const testCluster = withoutReplicas(
      actAt(1, CRASH_A),
      actAt(ms, { op: 'add-instance', az: 'C' }),
    );
    expect(testCluster.runUntil(() => volumeOpeners(testCluster).length > 0, 150)).toBe(true);
    expect(volumeOpeners(testCluster)).toEqual(['R2']);
    expect(testCluster.kernel.position.timeUs).toBeGreaterThan(ms * 1_000 + seconds(120));
    expect(testCluster.notesOf('failover').filter(({ step }) => step === 'launching')).toHaveLength(
      1,
    );
  });

  it('abandons an instance that was launching in that AZ', () => {
    const testCluster = withoutReplicas(
      actAt(1, { op: 'crash', target: 'W' }),
      actAt(10_000, CRASH_A),
      actAt(11_000, { op: 'add-instance', az: 'B' }),
    ).runTo(135_000);
    expect(volumeOpeners(testCluster)).toEqual(['R1']);
  });
});

describe('adding an instance', () => {
  it('to a healthy cluster creates a replica, which goes down with its AZ', () => {
    const testCluster = idleCluster([
      actAt(1, { op: 'add-instance', az: 'B' }),
      actAt(125_000, { op: 'crash-zone', az: 'B' }),
    ]);
    expect(testCluster.runTo(124_000).stateOf('R4')).toBe('following');
    expect(testCluster.runTo(126_000).stateOf('R4')).toBe('down');
    expect(volumeOpeners(testCluster)).toEqual([]);
  });

  it('does not delay a failover to a replica that is ready', () => {
    const acts = [
      actAt(1, { op: 'add-instance', az: 'A' }),
      actAt(2, { op: 'crash', target: 'W' }),
    ];
    const faults = [actAt(0, { op: 'crash', target: 'R1' }), ...acts];
    expect(volumeOpeners(idleCluster(faults, { replicas: 4 }).runTo(19_000))).toEqual(['R2']);
  });

  it.each([
    ['zone-down', 0, [actAt(1, { op: 'crash-zone', az: 'B' })]],
    ['limit', 15, []],
  ] as const)('is rejected with the reason %s', (reason, replicas, faults) => {
    const testCluster = idleCluster([...faults, actAt(2, { op: 'add-instance', az: 'B' })], {
      replicas,
    }).runTo(10);
    expect(testCluster.notesOf('instance-not-started')).toMatchObject([{ az: 'B', reason }]);
    expect(instanceIds(testCluster.kernel)).toHaveLength(replicas + 1);
  });
});
