import { describe, expect, it } from 'vitest';
import { checked } from '../../../verify/checked.testkit.ts';
import { seconds } from '../../engine/time.ts';
import { at, type Changes, quiet, TestCluster } from '../integration/trial.testkit.ts';
import type { Act, Intervention } from '../intervention.ts';
import { HARDINESS } from '../settings/config.ts';
import { instanceIds } from '../view/view-actors.ts';

/** An idle cluster that detects failures at the default speed. */
function idle(interventions: readonly Intervention[], changes: Changes = {}): TestCluster {
  const cluster = quiet({ detection: HARDINESS.detection, ...changes });
  const trial = new TestCluster(cluster, interventions);
  checked(trial);
  return trial;
}

const CRASH_A: Act = { op: 'crash-zone', az: 'A' };
const RESTORE_A: Act = { op: 'restore-zone', az: 'A' };
const openers = (trial: TestCluster) =>
  trial.notesOf('volume-opened').map(({ instance }) => instance);

describe('AZ+1, where the AZ is that of the writer', () => {
  it.each(['lose', 'crash'] as const)('heals in about ten seconds after "%s B1"', (op) => {
    const trial = idle([
      at(1, CRASH_A),
      at(2, { op, target: 'B1' }),
      at(3, { op: 'write', count: 4 }),
    ]).to(12_000);
    expect(openers(trial)).toEqual(['R1']);
    expect(trial.to(18_000).notesOf('commit-returned')).toHaveLength(4);
  });

  it('waits without a spare node, and recovers when the node returns', () => {
    const faults = [at(1, CRASH_A), at(2, { op: 'crash', target: 'B1' })];
    const restore = at(30_000, { op: 'restore', target: 'B1' });
    const trial = idle([...faults, restore], { hostsPerZone: 2, groups: 1, pagesPerGroup: 31 });
    expect(openers(trial.to(29_999))).toEqual([]);
    expect(openers(trial.to(31_000))).toEqual(['R1']);
  });
});

it('a writer that restarts in place recovers from a read quorum, after repair', () => {
  const crashes = ['A1', 'B1', 'C1', 'W'].map((target) => at(1, { op: 'crash', target }));
  const trial = idle([...crashes, at(2, { op: 'restore', target: 'W' })]).to(15_000);
  expect(openers(trial)).toEqual(['W']);
});

describe('a cluster without replicas whose AZ is down', () => {
  const alone = (...interventions: Intervention[]) => idle(interventions, { replicas: 0 });

  it.each<Act>([CRASH_A, { op: 'isolate-zone', az: 'A', on: true }])(
    'starts no instance there after $op',
    (outage) => {
      const trial = alone(at(1, outage)).to(140_000);
      expect(instanceIds(trial.kernel)).toEqual(['W']);
      expect(trial.notesOf('failover').map(({ step }) => step)).toEqual([
        'detecting',
        'electing',
        'blocked',
      ]);
    },
  );

  it('cannot restart the writer before the AZ', () => {
    const trial = alone(at(1, CRASH_A), at(10, { op: 'restore', target: 'W' })).to(1_000);
    expect(trial.stateOf('W')).toBe('down');
    expect(trial.notesOf('instance-not-started')).toMatchObject([{ reason: 'zone-down' }]);
  });

  it.each([20_000, 20_950])('has its own writer back when the AZ returns at %d ms', (ms) => {
    const trial = alone(at(1, CRASH_A), at(ms, RESTORE_A)).to(30_000);
    expect(openers(trial)).toEqual(['W']);
    expect(instanceIds(trial.kernel)).toEqual(['W']);
  });

  it.each([2, 20_000])('gets a writer that the user creates elsewhere at %d ms', (ms) => {
    const trial = alone(at(1, CRASH_A), at(ms, { op: 'add-instance', az: 'C' }));
    expect(trial.until(() => openers(trial).length > 0, 150)).toBe(true);
    expect(openers(trial)).toEqual(['R2']);
    expect(trial.kernel.position.timeUs).toBeGreaterThan(ms * 1_000 + seconds(120));
    expect(trial.notesOf('failover').filter(({ step }) => step === 'launching')).toHaveLength(1);
  });

  it('gives up an instance that was being created there', () => {
    const trial = alone(
      at(1, { op: 'crash', target: 'W' }),
      at(10_000, CRASH_A),
      at(11_000, { op: 'add-instance', az: 'B' }),
    ).to(135_000);
    expect(openers(trial)).toEqual(['R1']);
  });
});

describe('adding an instance', () => {
  it('to a healthy cluster creates a replica, which goes down with its AZ', () => {
    const trial = idle([
      at(1, { op: 'add-instance', az: 'B' }),
      at(125_000, { op: 'crash-zone', az: 'B' }),
    ]);
    expect(trial.to(124_000).stateOf('R4')).toBe('following');
    expect(trial.to(126_000).stateOf('R4')).toBe('down');
    expect(openers(trial)).toEqual([]);
  });

  it('does not delay a failover to a replica that is ready', () => {
    const acts = [at(1, { op: 'add-instance', az: 'A' }), at(2, { op: 'crash', target: 'W' })];
    const faults = [at(0, { op: 'crash', target: 'R1' }), ...acts];
    expect(openers(idle(faults, { replicas: 4 }).to(8_000))).toEqual(['R2']);
  });

  it.each([
    ['zone-down', 0, [at(1, { op: 'crash-zone', az: 'B' })]],
    ['limit', 15, []],
  ] as const)('is refused for the reason %s', (reason, replicas, faults) => {
    const trial = idle([...faults, at(2, { op: 'add-instance', az: 'B' })], { replicas }).to(10);
    expect(trial.notesOf('instance-not-started')).toMatchObject([{ az: 'B', reason }]);
    expect(instanceIds(trial.kernel)).toHaveLength(replicas + 1);
  });
});
