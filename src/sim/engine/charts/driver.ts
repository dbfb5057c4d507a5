import {
  type AnyActorScope,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type AnyStateNode,
  type AnyTransitionDefinition,
  createActor,
  type EventObject,
  getNextTransitions,
  initialTransition,
} from 'xstate';
import { disarm, type Effect, type Message, NO_EFFECTS, type Rule } from '../effect.ts';
import { ruleOfAction } from './rule-action.ts';

/** What one event did to one machine. `accepted` is false when the chart has no transition for it. */
export interface TransitionResult {
  readonly snapshot: AnyMachineSnapshot;
  readonly context: unknown;
  readonly effects: readonly Effect[];
  readonly accepted: boolean;
}

/**
 * Advances one machine by one event. Pure. The context is passed beside the snapshot so that the
 * compiled driver need not rebuild a snapshot for a transition that only changes context; a
 * snapshot's own `context` may therefore be stale.
 */
export type ChartDriver = (
  machine: AnyStateMachine,
  snapshot: AnyMachineSnapshot,
  context: unknown,
  event: EventObject,
) => TransitionResult;

/** What XState hands an executor: our own `effects`, or the timers that `after` compiles to. */
type MachineAction = { readonly type: string; readonly params?: unknown };

/** Reads an XState action as effects. `after` becomes a timer the kernel owns, in microseconds. */
function effectsOf({ type, params }: MachineAction): readonly Effect[] {
  switch (type) {
    case 'effects':
      return params as readonly Effect[];
    case 'xstate.raise': {
      const { id, delay, event } = params as { id: string; delay: number; event: Message };
      return [{ kind: 'arm', timer: id, delay, message: event }];
    }
    case 'xstate.cancel':
      return [disarm((params as { sendId: string }).sendId)];
    default:
      throw new Error(`a protocol machine may not use the action "${type}"`);
  }
}

/**
 * Where charts begin in which only events make something happen; null for others. What an actor's input
 * decides is its context alone, so all actors of a machine share it: XState would find it anew for each.
 */
const initialSnapshots = new WeakMap<AnyStateMachine, AnyMachineSnapshot | null>();

function sharedInitialSnapshot(machine: AnyStateMachine): AnyMachineSnapshot | null {
  let initial = initialSnapshots.get(machine);
  if (initial === undefined) {
    // No state named: each begins where the chart says.
    initial = hasNoImplicitBehavior(machine.root)
      ? machine.resolveState({ value: {}, context: {} })
      : null;
    initialSnapshots.set(machine, initial);
  }
  return initial;
}

/** A machine's first snapshot, and what it asks for on entry. */
export function startMachine(machine: AnyStateMachine, input: unknown): TransitionResult {
  const { context: contextOf } = machine.config;
  const initial = typeof contextOf === 'function' ? sharedInitialSnapshot(machine) : null;
  if (initial !== null && typeof contextOf === 'function') {
    const context: unknown = contextOf({ input } as Parameters<typeof contextOf>[0]);
    return { snapshot: { ...initial, context }, context, effects: NO_EFFECTS, accepted: true };
  }
  const [snapshot, actions] = initialTransition(machine, input);
  const effects = actions.flatMap((action) => effectsOf(action as MachineAction));
  return { snapshot, context: snapshot.context, effects, accepted: true };
}

/**
 * The meaning of a chart: XState's own transition function, with one inert actor scope kept per
 * machine instead of the throwaway actor that XState's `transition` builds on every call.
 */
export function createInterpretedDriver(): ChartDriver {
  let effects: readonly Effect[] = NO_EFFECTS;
  const collect = (action: unknown): void => {
    const more = effectsOf(action as MachineAction);
    effects = effects.length === 0 ? more : [...effects, ...more];
  };
  const scopes = new WeakMap<AnyStateMachine, AnyActorScope>();
  const scopeOf = (machine: AnyStateMachine): AnyActorScope => {
    const cached = scopes.get(machine);
    if (cached !== undefined) return cached;
    const scope = inertScope(machine, collect);
    scopes.set(machine, scope);
    return scope;
  };
  return (machine, snapshot, context, event) => {
    effects = NO_EFFECTS;
    const from =
      snapshot.context === context ? snapshot : ({ ...snapshot, context } as AnyMachineSnapshot);
    const next = machine.transition(from as never, event, scopeOf(machine)) as AnyMachineSnapshot;
    return {
      snapshot: next,
      context: next.context,
      effects,
      // A transition that changes nothing leaves the very same snapshot, so only the chart can tell.
      accepted: next !== from || effects.length > 0 || from.can(event),
    };
  };
}

function inertScope(machine: AnyStateMachine, collect: (action: unknown) => void): AnyActorScope {
  const self = createActor(machine);
  const noop = (): void => {};
  return {
    self,
    system: self.system,
    id: machine.id,
    sessionId: machine.id,
    logger: noop,
    defer: noop,
    emit: noop,
    stopChild: noop,
    actionExecutor: collect,
  } as AnyActorScope;
}

/**
 * The fast driver. Where the chart alone says what an event does (see `planFor`) it calls the rule and
 * takes the next state from the plan; everything else it leaves to the reference. A property test
 * holds the two equal.
 */
export function createCompiledDriver(
  reference: ChartDriver = createInterpretedDriver(),
): ChartDriver {
  const plans = new PlanCache();
  return (machine, snapshot, context, event) => {
    const plan = plans.find(machine, snapshot, event.type);
    if (plan === 'interpret') return reference(machine, snapshot, context, event);
    const branch = selectBranch(plan, context, event);
    if (branch === undefined) return { snapshot, context, effects: NO_EFFECTS, accepted: false };
    if (!branch.hasTarget) return applyRule(snapshot, branch.rule, context, event);
    if (branch.to !== null) return applyRule(branch.to, branch.rule, context, event);
    const result = reference(machine, snapshot, context, event);
    branch.to = result.snapshot;
    return result;
  };
}

function selectBranch(
  plan: readonly Branch[],
  context: unknown,
  event: EventObject,
): Branch | undefined {
  for (const branch of plan)
    if (branch.guard === null || branch.guard({ context, event })) return branch;
  return undefined;
}

function applyRule(
  snapshot: AnyMachineSnapshot,
  rule: Branch['rule'],
  context: unknown,
  event: EventObject,
): TransitionResult {
  if (rule === null) return { snapshot, context, effects: NO_EFFECTS, accepted: true };
  const [next, effects] = rule(context, event);
  return { snapshot, context: next, effects, accepted: true };
}

type Guard = (args: { readonly context: unknown; readonly event: EventObject }) => boolean;

/** One transition that needs no interpretation. */
interface Branch {
  readonly guard: Guard | null;
  readonly rule: Rule<unknown, unknown> | null;
  readonly hasTarget: boolean;
  /** Where a transition with a target leads: filled in by the reference when first taken. */
  to: AnyMachineSnapshot | null;
}

/** The transitions to try in order, the first whose guard holds being taken. */
type TransitionPlan = readonly Branch[] | 'interpret';

type PlansByEvent = Map<string, TransitionPlan>;

/** What was decided so far, by machine, state value and event type. */
class PlanCache {
  readonly #byStateValue = new WeakMap<AnyStateMachine, Map<string, PlansByEvent>>();
  /** The same rows by snapshot: an actor keeps its snapshot for as long as it keeps its state. */
  readonly #bySnapshot = new WeakMap<AnyMachineSnapshot, PlansByEvent>();

  find(machine: AnyStateMachine, snapshot: AnyMachineSnapshot, type: string): TransitionPlan {
    let row = this.#bySnapshot.get(snapshot);
    if (row === undefined) {
      row = this.#plansForState(machine, JSON.stringify(snapshot.value));
      this.#bySnapshot.set(snapshot, row);
    }
    let plan = row.get(type);
    if (plan === undefined) {
      plan = planFor(machine, snapshot, type);
      row.set(type, plan);
    }
    return plan;
  }

  #plansForState(machine: AnyStateMachine, name: string): PlansByEvent {
    let rows = this.#byStateValue.get(machine);
    if (rows === undefined) {
      rows = new Map();
      this.#byStateValue.set(machine, rows);
    }
    let row = rows.get(name);
    if (row === undefined) {
      row = new Map();
      rows.set(name, row);
    }
    return row;
  }
}

/**
 * What to do with an event in a state, decided once from the chart alone. Interpretation is needed
 * where several transitions could be taken together (those of different states), where a transition
 * moves through a chart that does something on the way, and for any action or guard that is not ours.
 */
function planFor(
  machine: AnyStateMachine,
  snapshot: AnyMachineSnapshot,
  type: string,
): TransitionPlan {
  const candidates = getNextTransitions(snapshot);
  if (candidates.some((t) => t.eventType === '' || t.eventType.includes('*'))) return 'interpret';
  const matching = candidates.filter((t) => t.eventType === type);
  if (matching.some((t) => t.source !== matching[0]?.source)) return 'interpret';
  const plan: Branch[] = [];
  for (const transition of matching) {
    const branch = branchFor(machine, transition);
    if (branch === null) return 'interpret';
    plan.push(branch);
  }
  return plan;
}

function branchFor(machine: AnyStateMachine, transition: AnyTransitionDefinition): Branch | null {
  const { actions, target } = transition;
  const guard = transition.guard === undefined ? null : guardOf(machine, transition.guard);
  const rule = actions.length === 0 ? null : ruleOfAction(actions[0]);
  const hasTarget = target !== undefined;
  if (guard === undefined || rule === undefined || actions.length > 1) return null;
  if (hasTarget ? !hasNoImplicitBehavior(machine.root) : rule === null) return null;
  return { guard, rule, hasTarget, to: null };
}

/** The predicate behind a guard, unless it takes parameters or is made of other guards. */
function guardOf(machine: AnyStateMachine, guard: unknown): Guard | undefined {
  const found = typeof guard === 'string' ? machine.implementations.guards[guard] : guard;
  return typeof found === 'function' && !('check' in found) ? (found as Guard) : undefined;
}

/** Whether nothing happens in a state, or in those below, but by the transitions that events name. */
function hasNoImplicitBehavior(node: AnyStateNode): boolean {
  const { entry, exit, invoke, initial, always, type } = node;
  const actionCount = entry.length + exit.length + invoke.length + (initial?.actions.length ?? 0);
  if (actionCount > 0 || (always?.length ?? 0) > 0 || type === 'final' || type === 'history')
    return false;
  return Object.values(node.states).every(hasNoImplicitBehavior);
}
