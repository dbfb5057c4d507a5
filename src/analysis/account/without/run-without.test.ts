import { expect, test } from 'vitest';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import { allActsOf, withAllActions } from '../../../scenario/acts/left-out.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { dropActFor } from '../../../status/components/droppable.ts';
import { findNodeOrInstance, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { kill, restart, scriptedRun, without } from './without.testkit.ts';

const marksOf = (run: Run): string =>
  allActsOf(run)
    .map(({ reason }) => reason ?? 'kept')
    .join(' ');
const spaced = (acts: readonly Act[], gapMs: number): Run =>
  scriptedRun(
    acts.map((act, i) => [10 + i * gapMs, act]),
    HOME_PRESET.id,
  );
const onOff = (act: Extract<Act, { on: boolean }>): [Act, Act] => [act, { ...act, on: !act.on }];

const KILL_C: Act = { op: 'crash-zone', az: 'C' };
const RESTART_C: Act = { op: 'restore-zone', az: 'C' };
const ADD: Act = { op: 'add-instance', az: 'C' };
const SLOW = { op: 'slow', target: 'A1', on: true } as const;
const { workload } = HOME_PRESET.config;

test.each<[Act, Act]>([
  [kill('A1'), restart('A1')],
  [kill('W'), restart('W')],
  [kill('C1'), RESTART_C],
  [KILL_C, RESTART_C],
  [KILL_C, restart('C1')],
  [{ op: 'lose', target: 'A1' }, restart('A1')],
  [SLOW, restart('A1')],
  onOff(SLOW),
  onOff({ op: 'isolate', target: 'R1', on: true }),
  onOff({ op: 'isolate-zone', az: 'B', on: true }),
  onOff({ op: 'partition', from: ['W'], to: ['A1', 'A2'], on: true }),
  onOff({ op: 'control', on: false }),
  onOff({ op: 'extended-loss', az: 'C', on: true }),
  [
    { op: 'loss', ppm: 1000 },
    { op: 'loss', ppm: 0 },
  ],
  [
    { op: 'duplicate', ppm: 1000 },
    { op: 'duplicate', ppm: 0 },
  ],
  [
    { op: 'workload', workload: { ...workload, on: false } },
    { op: 'workload', workload },
  ],
])('%j takes %j with it, but not their repeat', (fault, opposite) => {
  for (const gapMs of [0, 20])
    expect(marksOf(without(spaced([fault, opposite, fault, opposite], gapMs), 0))).toBe(
      'chosen opposite kept kept',
    );
});

test.each<[string, Act[], string]>([
  ['a restart that another node needs', [kill('C1'), kill('C2'), RESTART_C], 'chosen kept kept'],
  [
    'a restart that would end a slowdown',
    [SLOW, kill('A1'), restart('A1')],
    'kept chosen opposite',
  ],
  [
    'a second kill',
    [kill('A1'), restart('A1'), kill('A1'), restart('A1')],
    'kept chosen inapplicable kept',
  ],
  ['an act that never had an effect', [kill('A1'), restart('B1')], 'chosen kept'],
  [
    'a replica that was never added',
    [ADD, kill('R2'), restart('R2')],
    'chosen inapplicable inapplicable',
  ],
  ['a replica whose name another takes', [ADD, ADD, kill('R2')], 'chosen kept inapplicable'],
  ['a replica that is still added', [kill('A1'), ADD, kill('R2')], 'chosen kept kept'],
  ['the machine that was the writer', [{ op: 'promote', target: 'R1' }, kill('R1')], 'chosen kept'],
])('marks %s', (_, acts, marks) => {
  for (const gapMs of [0, 20])
    expect(marksOf(without(spaced(acts, gapMs), marks.split(' ').indexOf('chosen')))).toBe(marks);
});

test('keeps a drop only if its message has not moved', () => {
  const run = spaced([SLOW, { op: 'control', on: false }], 0);
  const world = createWorld(run);
  let act: Act | null | undefined;
  while (!act) {
    world.step();
    const drops = world.applied < 2 ? [] : buildClusterView(world).flights.map(dropActFor);
    act = drops.find((each) => each?.op === 'drop-ack' && each.target === 'A1');
  }
  const dropped = { ...run, interventions: [...run.interventions, { at: world.position, act }] };
  expect(marksOf(without(dropped, 0))).toBe('chosen kept inapplicable');
  expect(marksOf(without(dropped, 1))).toBe('kept chosen kept');
});

function randomClicks(rng: SeededRng): Run {
  let run = spaced([], 0);
  const world = createWorld(run);
  while (run.interventions.length < 8) {
    Array.from(world.runUntil(world.position.timeUs + rng.pick([0, 5_000, 150_000])));
    const { act } = clickActionFor(buildClusterView(world), rng.pick(['A1', 'B', 'B1', 'R1', 'W']));
    if (act) run = { ...run, interventions: [...run.interventions, { at: world.position, act }] };
    world.reschedule(run.interventions);
  }
  return run;
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'random clicks %i: each remaining one has an effect',
  (seed) => {
    const rng = new SeededRng(seed);
    const run = randomClicks(rng);
    const changed = without(run, rng.below(5));
    expect(withAllActions(changed)).toStrictEqual(run);
    for (const [index, { at, act }] of changed.interventions.entries()) {
      if (act.op !== 'crash' && act.op !== 'restore') continue;
      const world = createWorld({ ...run, interventions: changed.interventions.slice(0, index) });
      Array.from(world.runUntil(at.timeUs));
      const machine = findNodeOrInstance(buildClusterView(world), act.target);
      expect(machine && isDownOrDestroyed(machine)).toBe(act.op === 'restore');
    }
  },
);
