import { expect, it } from 'vitest';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { actorsInZone, ZONES } from '../../sim/mysql/topology.ts';
import { createHomeRun } from '../home-run.ts';
import { createTerabyteRun } from '../terabyte-run.ts';
import {
  auroraCounterpartOf,
  comparedInterventions,
  mysqlCounterpartOf,
  whyMysqlOnly,
} from './fair-faults.ts';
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
  expect(comparedInterventions(run)).toHaveLength(Number(isFair));
  // The command line and the Lab keep their published results.
  expect(mysqlInterventions(run)).toHaveLength(1);
});

it.each([
  ['10 GB', ['W', 'A1', 'A2', 'R1', 'B1', 'B2']],
  ['1 TB', ['W', null, null, 'R1', null, null]],
] as const)('at %s, each MySQL machine has a mutual counterpart or a reason', (size, expected) => {
  const { config } = RUNS[size].scenario;
  for (const [i, id] of ZONES.flatMap(actorsInZone).entries()) {
    const machine = auroraCounterpartOf(id, config);
    expect(machine).toBe(expected[i]);
    if (machine) expect(mysqlCounterpartOf(machine, config)).toBe(id);
    expect(whyMysqlOnly(id, config) === null).toBe(machine !== null);
  }
});

it.each<Act>([
  { op: 'crash', target: 'R1' },
  { op: 'reserve-row', id: 7 },
])('%o reaches MySQL only in the Compare view', (act) => {
  const run = runWith('10 GB', act);
  expect(comparedInterventions(run)).toHaveLength(1);
  expect(mysqlInterventions(run)).toEqual([]);
});
