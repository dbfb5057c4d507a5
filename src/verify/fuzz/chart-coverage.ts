import type { AnyMachineSnapshot, AnyStateMachine, StateValue } from 'xstate';
import { actorSpecFor } from '../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { activeStatePaths } from '../../sim/engine/charts/chart.ts';
import { startMachine } from '../../sim/engine/charts/driver.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { insert } from '../oracle/maps.ts';

interface StateNodeConfig {
  readonly states?: Readonly<Record<string, StateNodeConfig>>;
  readonly on?: Readonly<Record<string, unknown>>;
}

/**
 * How many times each statechart transition was taken and each refusal reason was sent, keyed by
 * name.
 */
export type TransitionCounts = Readonly<Record<string, number>>;

/**
 * A statechart transition: its source state, event type and target state (null if it has no
 * target).
 */
interface ChartTransition {
  readonly name: string;
  readonly state: string;
  readonly type: string;
  readonly target: string | null;
}

/**
 * A statechart state. `selfLoops` counts, by event type, the events that left this state unchanged.
 */
interface StateStats {
  readonly machine: AnyStateMachine;
  readonly paths: readonly string[];
  readonly selfLoops: Map<string, { times: number }>;
}

/** Counts the statechart transitions taken across many runs. */
export class ChartCoverage {
  readonly #counts = new Map<string, number>();
  readonly #transitions = new Map<
    AnyStateMachine,
    ReadonlyMap<string, readonly ChartTransition[]>
  >();
  readonly #initialSnapshots = new Map<AnyStateMachine, AnyMachineSnapshot>();
  /**
   * Most events do not change the state. For speed, these events are only counted per state, and
   * are matched to transitions when `counts` is read.
   */
  readonly #statsByState = new Map<string, readonly StateStats[]>();
  /** Each actor's statechart state after its previous event. */
  #previousStates = new Map<ActorId, { value: StateValue; stats: StateStats }>();
  #world: World | null = null;

  get counts(): TransitionCounts {
    for (const stats of [...this.#statsByState.values()].flat()) {
      for (const [type, { times }] of stats.selfLoops)
        this.#countTransitions(stats, type, stats, times);
      stats.selfLoops.clear();
    }
    return Object.fromEntries(this.#counts);
  }

  observe(event: AuroraEvent, world: World): void {
    if (world !== this.#world) {
      this.#world = world;
      this.#previousStates = new Map();
    }
    for (const { message, type } of event.sent)
      if (type.endsWith('REFUSED') && 'reason' in message)
        this.#increment(`refused ${message.reason}`, 1);
    this.#recordEvent(event, world);
  }

  #recordEvent({ envelope: { to, type, lost }, accepted }: AuroraEvent, world: World): void {
    const actor = world.actor(to);
    if (actor === undefined || lost !== null) return;
    const { machine, snapshot } = actor;
    let tracked = this.#previousStates.get(to);
    if (tracked === undefined) {
      const { value } = this.#initialSnapshot(machine, to, world);
      tracked = { value, stats: this.#statsFor(machine, value) };
      this.#previousStates.set(to, tracked);
    }
    const from = tracked.stats;
    if (snapshot.value !== tracked.value) {
      tracked.value = snapshot.value;
      tracked.stats = this.#statsFor(machine, snapshot.value);
    }
    if (!accepted) return;
    const selfLoop = tracked.stats === from ? from.selfLoops.get(type) : undefined;
    if (selfLoop !== undefined) selfLoop.times++;
    else {
      this.#countTransitions(from, type, tracked.stats, 1);
      if (tracked.stats === from) from.selfLoops.set(type, { times: 0 });
    }
  }

  #countTransitions(from: StateStats, type: string, to: StateStats, times: number): void {
    for (const transition of this.#transitionsOf(from.machine).get(type) ?? [])
      if (matchesTransition(transition, from.paths, to.paths))
        this.#increment(transition.name, times);
  }

  #statsFor(machine: AnyStateMachine, value: StateValue): StateStats {
    const paths = activeStatePaths(value, '');
    const name = paths.join();
    const existing = this.#statsByState.get(name) ?? [];
    let stats = existing.find((each) => each.machine === machine);
    if (stats === undefined) {
      stats = { machine, paths, selfLoops: new Map() };
      this.#statsByState.set(name, [...existing, stats]);
    }
    return stats;
  }

  /**
   * Returns the initial snapshot of a machine. It is cached per machine, because an actor's input
   * affects its context but never its initial state.
   */
  #initialSnapshot(machine: AnyStateMachine, id: ActorId, { network }: World): AnyMachineSnapshot {
    let initial = this.#initialSnapshots.get(machine);
    if (initial === undefined) {
      initial = startMachine(machine, actorSpecFor(network.cluster, id).input).snapshot;
      this.#initialSnapshots.set(machine, initial);
    }
    return initial;
  }

  #increment(name: string, times: number): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + times);
  }

  /**
   * Returns a machine's transitions by event type. The first call sets their counts to zero, so
   * that transitions that are never taken are still reported.
   */
  #transitionsOf(machine: AnyStateMachine): ReadonlyMap<string, readonly ChartTransition[]> {
    const known = this.#transitions.get(machine);
    if (known) return known;
    const all = listTransitions(machine.id, machine.config as StateNodeConfig, '');
    for (const { name } of all) this.#increment(name, 0);
    const ofType = (type: string) => all.filter((transition) => transition.type === type);
    return insert(this.#transitions, machine, new Map(all.map(({ type }) => [type, ofType(type)])));
  }
}

function listTransitions(
  id: string,
  { states = {}, on = {} }: StateNodeConfig,
  path: string,
): readonly ChartTransition[] {
  const direct = Object.entries(on).flatMap(([type, transitions]) =>
    [transitions].flat().map((transition) => {
      const { target = null } = transition as { target?: string };
      const name = `${id}: ${path} ${type}${target === null ? '' : `→${target}`}`;
      return { name, state: path, type, target };
    }),
  );
  const inner = Object.entries(states).flatMap(([name, node]) =>
    listTransitions(id, node, path === '' ? name : `${path}.${name}`),
  );
  return [...direct, ...inner];
}

const matchesTransition = (
  { state, target }: ChartTransition,
  from: readonly string[],
  to: readonly string[],
): boolean =>
  from.includes(state) && (target === null ? to.includes(state) : includesState(to, target));

const includesState = (paths: readonly string[], target: string): boolean => {
  const name = target.startsWith('#') ? (target.split('.').at(-1) ?? target) : target;
  return paths.some((path) => path === name || path.endsWith(`.${name}`));
};
