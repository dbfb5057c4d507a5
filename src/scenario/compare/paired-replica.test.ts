import { expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { ADD_PAIRED_REPLICA, addInstanceAct } from '../acts/click-action.ts';
import { createHomeRun } from '../home-run.ts';
import { createWorld } from '../open.ts';
import type { Run } from '../run.ts';
import { burstAct } from './burst.ts';
import { comparedInterventions, pairedReplicaOf } from './fair-faults.ts';
import { mysqlInterventions } from './mirrored.ts';

const runOf = (...acts: Act[]): Run => ({
  ...createHomeRun(),
  interventions: acts.map((act, k) => ({ at: endOfInstant(seconds(k + 1)), act })),
});
const kill = (target: string): Act => ({ op: 'crash', target });
const actsOf = (run: Run) => comparedInterventions(run).map(({ act }) => act);

function viewAfter(run: Run) {
  const world = createWorld(run);
  Array.from(world.runUntil(seconds(run.interventions.length + 4)));
  return buildClusterView(world);
}

it('only the first click in zone C asks for MySQL’s replica', () => {
  const view = viewAfter(runOf());
  expect(addInstanceAct('C', view)).toBe(ADD_PAIRED_REPLICA);
  expect(addInstanceAct('A', view)).not.toHaveProperty('mysqlReplica');
  expect(addInstanceAct('C', viewAfter(runOf(ADD_PAIRED_REPLICA)))).toEqual(addInstanceAct('C'));
});

it('maps zone C to the replica from the act that adds it, in the view alone', () => {
  const zone: Act = { op: 'crash-zone', az: 'C' };
  const run = runOf(kill('C1'), ADD_PAIRED_REPLICA, ...['R2', 'C1', 'C2', 'C3'].map(kill), zone);
  expect(actsOf(run)).toEqual([
    { op: 'add-replica', launchUs: seconds(3), bytes: 10e9 },
    ...['mysqlC', 'ebsC', 'mirrorC'].map(kill),
    zone,
  ]);
  expect(mysqlInterventions(run)).toEqual([]);
  expect([1, 2].map((s) => pairedReplicaOf(run, endOfInstant(seconds(s))))).toEqual([null, 'R2']);
  expect(actsOf(runOf(addInstanceAct('C'), kill('R2'), zone))).toEqual([]);
});

it.each<[string, Act[]]>([
  ['R2', [addInstanceAct('A')]],
  ['R5', [addInstanceAct('C')]],
  ['R2', [{ op: 'crash-zone', az: 'C' }, ADD_PAIRED_REPLICA, { op: 'restore-zone', az: 'C' }]],
  ['R2', [{ op: 'control', on: false }, addInstanceAct('C'), { op: 'control', on: true }]],
  [
    'R2',
    [true, false].flatMap((on): Act[] => [
      { op: 'isolate-zone', az: 'C', on },
      addInstanceAct(on ? 'C' : 'A'),
    ]),
  ],
])('pairs it with the replica that Aurora creates: %s after %j', (id, before) => {
  const run = runOf(...before, ADD_PAIRED_REPLICA);
  const ids = (each: Run) => viewAfter(each).instances.map((instance) => instance.id);
  const earlier = ids(runOf(...before));
  expect(ids(run).filter((each) => !earlier.includes(each))).toEqual([id]);
  expect(pairedReplicaOf(run)).toBe(id);
  expect(actsOf(run).filter(({ op }) => op === 'add-replica')).toHaveLength(1);
});

it('keeps each translation, so that MySQL’s history survives a new act', () => {
  const run = runOf(ADD_PAIRED_REPLICA, kill('R2'), burstAct(600, 1));
  const shorter = { ...run, interventions: run.interventions.slice(0, 2) };
  for (const [k, each] of comparedInterventions(shorter).entries())
    expect(comparedInterventions(run)[k]).toBe(each);
});
