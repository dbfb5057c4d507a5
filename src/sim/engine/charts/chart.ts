import type { AnyStateMachine, AnyStateNode, StateValue } from 'xstate';
import { memoize } from '../../../base/memoize.ts';

/**
 * One transition of a state machine. A transition without a target handles the event without
 * leaving the state.
 */
export interface ChartTransition {
  readonly event: string;
  /** The path of the target state, or null if the state does not change. */
  readonly to: string | null;
  /**
   * True if the transition has a guard. A state can have several guarded transitions for the same
   * event.
   */
  readonly guarded: boolean;
}

/** A state, with its child states and transitions. */
export interface ChartState {
  /** The state names from the outermost to this one, joined by dots. Empty for the root. */
  readonly path: string;
  readonly name: string;
  readonly kind: 'simple' | 'nested' | 'parallel' | 'final';
  /** The name of the initial child state, or null if the state is parallel or has no children. */
  readonly initial: string | null;
  readonly states: readonly ChartState[];
  readonly transitions: readonly ChartTransition[];
}

/** A state machine as plain data, for rendering. */
export interface Chart {
  readonly id: string;
  readonly root: ChartState;
}

/**
 * Returns a machine's states and transitions as resolved by XState. The result is cached per
 * machine.
 */
export const chartOf = memoize(
  (machine: AnyStateMachine): Chart => ({ id: machine.id, root: toChartState(machine.root) }),
);

const pathOf = ({ path }: AnyStateNode): string => path.join('.');

const toChartState = (node: AnyStateNode): ChartState => ({
  path: pathOf(node),
  name: node.path.at(-1) ?? node.key,
  kind: kindOf(node),
  initial: node.initial?.target[0]?.key ?? null,
  states: Object.values(node.states).map(toChartState),
  transitions: [...node.transitions.values()].flat().map(({ eventType, target, guard }) => ({
    event: eventType,
    to: target?.[0] ? pathOf(target[0]) : null,
    guarded: guard !== undefined,
  })),
});

function kindOf({ type }: AnyStateNode): ChartState['kind'] {
  switch (type) {
    case 'parallel':
    case 'final':
      return type;
    case 'compound':
      return 'nested';
    default:
      return 'simple';
  }
}

/**
 * Returns the paths of all active states in an XState value, outermost first. For example: `up`,
 * `up.speed`, `up.speed.slow`.
 */
export function activeStatePaths(value: StateValue, parentPath = ''): readonly string[] {
  const childPath = (name: string): string => (parentPath === '' ? name : `${parentPath}.${name}`);
  if (typeof value === 'string') return [childPath(value)];
  return Object.entries(value).flatMap(([name, inner]) => [
    childPath(name),
    ...(inner === undefined ? [] : activeStatePaths(inner, childPath(name))),
  ]);
}

/** Returns all states of a chart in preorder, excluding the root. */
export const flattenChartStates = ({ root }: Chart): readonly ChartState[] =>
  root.states.flatMap(withDescendants);

const withDescendants = (state: ChartState): readonly ChartState[] => [
  state,
  ...state.states.flatMap(withDescendants),
];
