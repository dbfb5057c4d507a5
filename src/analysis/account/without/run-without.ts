/**
 * Takes an action out of a run. Both runs are simulated side by side, and a later act goes too if it
 * has less effect than it had in the original. An act keeps its machine, whatever role that now has.
 */

import { type MarkedAct, withMarkedActs } from '../../../scenario/acts/left-out.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import { targetsOf } from '../actions/action.ts';
import { type ClusterState, EFFECT, effectOf, isOpposite } from './act-effect.ts';

const EVENTS_PER_YIELD = 128;

/** A world, and the way to advance it. A caller can keep what it simulates. */
export interface Simulation {
  readonly world: World;
  reschedule(acts: readonly Intervention[]): void;
  step(): unknown;
}

function simulationFrom(start: World): Simulation {
  const world = start.fork([]);
  return { world, reschedule: (acts) => world.reschedule(acts), step: () => world.step() };
}

/** Advances the world through `acts` to `at`, and returns what an act would find there. */
function* stateAt(
  { world, reschedule, step }: Simulation,
  acts: readonly Intervention[],
  at: Position,
): Generator<void, ClusterState> {
  reschedule(acts);
  while (world.applied < acts.length || world.hasEventBy(at)) {
    step();
    if (world.count % EVENTS_PER_YIELD === 0) yield;
  }
  // The immediate effects of the previous act may still be pending.
  const fork = world.fork([]);
  while (fork.nextUs() === at.timeUs) fork.step();
  const { network } = fork;
  const last = acts.findLast(({ act }) => act.op === 'workload')?.act;
  const { workload } = last?.op === 'workload' ? last : network.cluster.config;
  yield;
  return { view: buildClusterView(fork), network, workload };
}

/** Applies the act after `earlier`, and returns the ID of the instance that it creates. */
function* addedInstance(
  simulation: Simulation,
  earlier: readonly Intervention[],
  added: Intervention,
): Generator<void, ActorId | undefined> {
  const before = yield* stateAt(simulation, earlier, added.at);
  const after = yield* stateAt(simulation, [...earlier, added], added.at);
  return after.view.instances.find(({ id }) => !findInstanceView(before.view, id))?.id;
}

/** Simulates the original only if there is a doubt. */
function* losesEffect(
  act: Act,
  changed: Generator<void, ClusterState>,
  original: Generator<void, ClusterState>,
): Generator<void, boolean> {
  const effect = effectOf(act, yield* changed);
  return effect < EFFECT.full && effect < effectOf(act, yield* original);
}

function* markActs(
  all: readonly Intervention[],
  chosen: readonly number[],
  original: Simulation,
  changed: Simulation,
): Generator<void, readonly MarkedAct[]> {
  const chosenActs = chosen.flatMap((index) => all[index]?.act ?? []);
  const reasonOf = (act: Act, isChosen: boolean) => {
    if (isChosen) return 'chosen';
    return chosenActs.some((other) => isOpposite(other, act)) ? 'opposite' : 'inapplicable';
  };
  const marked: MarkedAct[] = all.slice(0, chosen[0]);
  // A later replica can take the name of one that is never added.
  const staleIds = new Set<ActorId>();
  for (const each of all.slice(marked.length)) {
    const { at, act } = each;
    const [earlier, kept] = [all.slice(0, marked.length), marked.filter(({ reason }) => !reason)];
    const isChosen = chosen.includes(marked.length);
    const isLeftOut =
      isChosen ||
      targetsOf(act).some((id) => staleIds.has(id)) ||
      (yield* losesEffect(act, stateAt(changed, kept, at), stateAt(original, earlier, at)));
    if (act.op === 'add-instance') {
      const id = yield* addedInstance(original, earlier, each);
      if (id && (isLeftOut || id !== (yield* addedInstance(changed, kept, each)))) staleIds.add(id);
    }
    marked.push(isLeftOut ? { at, act, reason: reasonOf(act, isChosen) } : each);
  }
  return marked;
}

/**
 * Returns the run without the acts at the ascending indexes `chosen`, and yields its progress from 0
 * to 1. Neither `start` nor `changed` may have passed the first of them.
 */
export function* runWithout(
  run: Run,
  chosen: readonly number[],
  start: World,
  changed = simulationFrom(start),
): Generator<number, Run> {
  const original = simulationFrom(start);
  const fromUs = start.position.timeUs;
  const spanUs = Math.max(1, (run.interventions.at(-1)?.at.timeUs ?? 0) - fromUs);
  const task = markActs(run.interventions, chosen, original, changed);
  for (let step = task.next(); ; step = task.next()) {
    if (step.done) return withMarkedActs(run, step.value);
    yield (changed.world.position.timeUs - fromUs) / spanUs;
  }
}
