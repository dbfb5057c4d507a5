import type { AnyStateMachine, StateValue } from 'xstate';
import { activeStatePaths, type Chart, chartOf } from '../../engine/charts/chart.ts';
import { startMachine } from '../../engine/charts/driver.ts';
import type { ActorId } from '../../engine/effect.ts';
import { actorSpecFor } from '../aurora.ts';
import type { World } from './view-actors.ts';

export type { ChartState, ChartTransition } from '../../engine/charts/chart.ts';
export { flattenChartStates } from '../../engine/charts/chart.ts';

/** An actor's state chart and its active states. */
export interface ChartView {
  readonly chart: Chart;
  /** The paths of the active states, outermost first. */
  readonly active: readonly string[];
}

export const chartView = ({ machine, value }: MachineState): ChartView => ({
  chart: chartOf(machine),
  active: activeStatePaths(value),
});

/** An actor's state machine and its current XState value. */
interface MachineState {
  readonly machine: AnyStateMachine;
  readonly value: StateValue;
}

/**
 * Returns an actor's state machine and current state, or its initial state if the actor has not
 * been created yet.
 */
export function machineStateOf(world: World, id: ActorId): MachineState {
  const actor = world.actor(id);
  if (actor !== undefined) return { machine: actor.machine, value: actor.snapshot.value };
  const { machine, input } = actorSpecFor(world.network.cluster, id);
  return { machine, value: startMachine(machine, input).snapshot.value };
}
