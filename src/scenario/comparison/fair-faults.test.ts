import { expect, it } from 'vitest';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createHomeRun } from '../home-run.ts';
import { createTerabyteRun } from '../terabyte-run.ts';
import { haveSameFaults, withFairFaults } from './fair-faults.ts';
import { mysqlInterventions } from './mirrored.ts';

const RUNS = { '10 GB': createHomeRun(), '1 TB': createTerabyteRun() };
const runWith = (size: keyof typeof RUNS, act: Act) => ({
  ...RUNS[size],
  interventions: [actAt(1, act)],
});

it.each<[keyof typeof RUNS, Act, boolean]>([
  ['1 TB', { op: 'crash', target: 'B6' }, false],
  ['1 TB', { op: 'slow', target: 'B1', on: true }, false],
  ['1 TB', { op: 'restore', target: 'A2' }, false],
  ['1 TB', { op: 'crash-zone', az: 'B' }, true],
  ['1 TB', { op: 'crash', target: 'W' }, true],
  ['10 GB', { op: 'crash', target: 'B3' }, false],
  ['10 GB', { op: 'crash', target: 'B2' }, true],
])('at %s, %o has a fair match: %s', (size, act, isFair) => {
  const run = runWith(size, act);
  expect(mysqlInterventions(withFairFaults(run))).toHaveLength(Number(isFair));
  expect(haveSameFaults(run, 1_000, () => 'W')).toBe(isFair);
  // The command line and the Lab keep their published results.
  expect(mysqlInterventions(run)).toHaveLength(1);
});

it.each<[Act, string]>([
  [{ op: 'isolate', target: 'W', on: true }, 'W'],
  [{ op: 'promote', target: null }, 'W'],
  [{ op: 'crash', target: 'R1' }, 'R1'],
  [{ op: 'crash', target: 'W' }, 'R1'],
  [{ op: 'crash-zone', az: 'A' }, 'R1'],
])('the faults differ once %o is applied while %s is the writer', (act, writer) => {
  const run = runWith('10 GB', act);
  expect([999, 1_000].map((us) => haveSameFaults(run, us, () => writer))).toEqual([true, false]);
});
