import type { AnyMachineSnapshot, AnyStateMachine, StateValue } from 'xstate';
import { actorSpecFor } from '../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { startMachine } from '../../sim/engine/charts/driver.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

interface Node {
  readonly states?: Readonly<Record<string, Node>>;
  readonly on?: Readonly<Record<string, unknown>>;
}

/** How often each transition of each chart was taken, and each reason to refuse given. */
export type ChartCounts = Readonly<Record<string, number>>;

/** One transition: where a chart was, what it heard, where that led. */
interface Row {
  readonly name: string;
  readonly state: string;
  readonly type: string;
  readonly target: string | null;
}

/** A state of a chart, and how often each type of event has left an actor in it. */
interface Stay {
  readonly machine: AnyStateMachine;
  readonly paths: readonly string[];
  readonly selfLoops: Map<string, { times: number }>;
}

/** Counts what the charts do in many runs. */
export class ChartTally {
  readonly #counts = new Map<string, number>();
  readonly #rows = new Map<AnyStateMachine, ReadonlyMap<string, readonly Row[]>>();
  readonly #births = new Map<AnyStateMachine, AnyMachineSnapshot>();
  /** Most events leave a chart where it is: which transitions those were is worked out once, at the end. */
  readonly #stays = new Map<string, readonly Stay[]>();
  /** Where each actor's chart stood. */
  #before = new Map<ActorId, { value: StateValue; stay: Stay }>();
  #world: World | null = null;

  get counts(): ChartCounts {
    for (const stay of [...this.#stays.values()].flat()) {
      for (const [type, { times }] of stay.selfLoops) this.#took(stay, type, stay, times);
      stay.selfLoops.clear();
    }
    return Object.fromEntries(this.#counts);
  }

  see(event: AuroraEvent, world: World): void {
    if (world !== this.#world) {
      this.#world = world;
      this.#before = new Map();
    }
    for (const { message, type } of event.sent)
      if (type.endsWith('REFUSED') && 'reason' in message)
        this.#add(`refused ${message.reason}`, 1);
    this.#transition(event, world);
  }

  #transition({ envelope: { to, type, lost }, accepted }: AuroraEvent, world: World): void {
    const actor = world.actor(to);
    if (actor === undefined || lost !== null) return;
    const { machine, snapshot } = actor;
    let place = this.#before.get(to);
    if (place === undefined) {
      const { value } = this.#born(machine, to, world);
      place = { value, stay: this.#stayAt(machine, value) };
      this.#before.set(to, place);
    }
    const from = place.stay;
    if (snapshot.value !== place.value) {
      place.value = snapshot.value;
      place.stay = this.#stayAt(machine, snapshot.value);
    }
    if (!accepted) return;
    const selfLoop = place.stay === from ? from.selfLoops.get(type) : undefined;
    if (selfLoop !== undefined) selfLoop.times++;
    else {
      this.#took(from, type, place.stay, 1);
      if (place.stay === from) from.selfLoops.set(type, { times: 0 });
    }
  }

  #took(from: Stay, type: string, to: Stay, times: number): void {
    for (const row of this.#rowsOf(from.machine).get(type) ?? [])
      if (explains(row, from.paths, to.paths)) this.#add(row.name, times);
  }

  #stayAt(machine: AnyStateMachine, value: StateValue): Stay {
    const paths = pathsOf(value, '');
    const name = paths.join();
    const existing = this.#stays.get(name) ?? [];
    let stay = existing.find((each) => each.machine === machine);
    if (stay === undefined) {
      stay = { machine, paths, selfLoops: new Map() };
      this.#stays.set(name, [...existing, stay]);
    }
    return stay;
  }

  /** Where every actor of a machine begins: its input decides what it knows, never its state. */
  #born(machine: AnyStateMachine, id: ActorId, { network }: World): AnyMachineSnapshot {
    let born = this.#births.get(machine);
    if (born === undefined) {
      born = startMachine(machine, actorSpecFor(network.cluster, id).input).snapshot;
      this.#births.set(machine, born);
    }
    return born;
  }

  #add(name: string, times: number): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + times);
  }

  /** A machine's transitions by event, each counted from zero as soon as there is such an actor. */
  #rowsOf(machine: AnyStateMachine): ReadonlyMap<string, readonly Row[]> {
    let rows = this.#rows.get(machine);
    if (rows === undefined) {
      const all = rowsIn(machine.id, machine.config as Node, '');
      for (const { name } of all) this.#counts.set(name, this.#counts.get(name) ?? 0);
      rows = new Map(all.map(({ type }) => [type, all.filter((row) => row.type === type)]));
      this.#rows.set(machine, rows);
    }
    return rows;
  }
}

function rowsIn(id: string, { states = {}, on = {} }: Node, path: string): readonly Row[] {
  const direct = Object.entries(on).flatMap(([type, transitions]) =>
    [transitions].flat().map((transition) => {
      const { target = null } = transition as { target?: string };
      const name = `${id}: ${path} ${type}${target === null ? '' : `→${target}`}`;
      return { name, state: path, type, target };
    }),
  );
  const inner = Object.entries(states).flatMap(([name, node]) =>
    rowsIn(id, node, path === '' ? name : `${path}.${name}`),
  );
  return [...direct, ...inner];
}

/** The active states of a chart, outermost first: `up`, `up.speed`, `up.speed.slow`. */
function pathsOf(value: StateValue | undefined, path: string): readonly string[] {
  if (value === undefined) return [];
  const under = (name: string): string => (path === '' ? name : `${path}.${name}`);
  if (typeof value === 'string') return [under(value)];
  return Object.entries(value).flatMap(([name, inner]) => [
    under(name),
    ...pathsOf(inner, under(name)),
  ]);
}

const explains = (
  { state, target }: Row,
  from: readonly string[],
  to: readonly string[],
): boolean => from.includes(state) && (target === null ? to.includes(state) : isIn(to, target));

const isIn = (paths: readonly string[], target: string): boolean => {
  const name = target.startsWith('#') ? (target.split('.').at(-1) ?? target) : target;
  return paths.some((path) => path === name || path.endsWith(`.${name}`));
};
