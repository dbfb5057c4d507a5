import { describe, expect, it } from 'vitest';
import { begin, commit, insert, select } from '../sim/aurora/integration/faults.testkit.ts';
import {
  at,
  type Changes,
  quiet,
  sql,
  TestCluster,
} from '../sim/aurora/integration/trial.testkit.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import { HARDINESS } from '../sim/aurora/settings/config.ts';
import type { EngineVersion } from '../sim/aurora/settings/engine-version.ts';
import { OlderEngineFaults } from './older-engine-faults.ts';

function faultIn(
  engine: EngineVersion,
  untilMs: number,
  acts: readonly Intervention[],
  changes: Changes = {},
) {
  const trial = new TestCluster(
    quiet({ engine, detection: HARDINESS.detection, ...changes }),
    acts,
  );
  const faults = new OlderEngineFaults();
  trial.watch((event) => faults.see(event, trial.kernel)).to(untilMs);
  return faults.found;
}

const zoneA = at(1, { op: 'crash-zone', az: 'A' });
const ONE_GROUP = { groups: 1, pagesPerGroup: 31 };

describe.each([
  [
    'lost-commit',
    3_000,
    [
      at(1, sql(101, [begin, insert([7, 'tea'])], 'cluster')),
      at(50, { op: 'promote', target: null }),
      at(2_000, sql(101, [commit], 'cluster')),
    ],
    {},
  ],
  ['recovery-hangs', 12_000, [zoneA, at(2, { op: 'lose', target: 'B1' })], {}],
  ['no-repair', 12_000, [zoneA, at(2, { op: 'crash', target: 'B1' })], {}],
  ['instance-in-failed-zone', 8_000, [zoneA], { replicas: 0 }],
  [
    'undo-full',
    500,
    [at(1, sql(101, [begin, select(1_000)])), at(10, { op: 'write', count: 200 })],
    ONE_GROUP,
  ],
] as const)('the fault %s', (fault, untilMs, acts, changes) => {
  it('is found in engine 6', () => {
    expect(faultIn(6, untilMs, acts, changes)).toBe(fault);
  });

  it('is not reported for the current engine', () => {
    expect(faultIn(7, untilMs, acts, changes)).toBeNull();
  });
});

it.each([
  ['an ordinary failover', [at(1, { op: 'crash', target: 'W' })], {}],
  [
    'a transaction on a replica',
    [at(1, sql(101, [begin, commit])), at(9, sql(101, [begin, commit], 'R1'))],
    {},
  ],
  [
    'AZ+1 without a spare node',
    [zoneA, at(2, { op: 'crash', target: 'B1' })],
    { ...ONE_GROUP, hostsPerZone: 2 },
  ],
] as const)('%s in engine 6 shows no fault', (_, acts, changes) => {
  expect(faultIn(6, 12_000, acts, changes)).toBeNull();
});
