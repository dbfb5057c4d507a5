import { groups } from 'd3-array';
import type {
  ChartState,
  ChartTransition,
  ChartView,
} from '../../../sim/aurora/view/view-chart.ts';
import { messageDisplayName } from '../../../text/message-names.ts';
import { stateLabel } from './state-label.ts';

/**
 * How much of a statechart to draw: all of it (`whole`), or, to save space, only the contents and
 * transitions of the active states (`here`).
 */
export type ChartDetail = 'whole' | 'here';

/** All transitions from one state to another, which are drawn as a single arrow. */
export interface TransitionGroup {
  readonly from: string;
  readonly to: string;
  readonly events: readonly string[];
  /** The events' display names, wrapped into lines. */
  readonly lines: readonly string[];
  /**
   * The side on which the arrow leaves. In the full chart, arrows that lead upward use the left;
   * all others use the right.
   */
  readonly side: 'left' | 'right';
}

export interface StateTreeNode {
  readonly path: string;
  readonly name: string;
  readonly isParallel: boolean;
  readonly isActive: boolean;
  readonly initial: boolean;
  readonly children: readonly StateTreeNode[];
  /** The number of descendant states that are collapsed. */
  readonly hiddenCount: number;
  readonly transitions: readonly TransitionGroup[];
  /**
   * The events that do not change the state, wrapped into lines. Empty unless the whole chart is
   * drawn.
   */
  readonly internalEvents: readonly string[];
}

/** The maximum length of a line in a transition label, in characters. */
const TRANSITION_LINE_CHARS = 24;
/** Parallel regions are laid out side by side, so their lines must be shorter. */
const REGION_LINE_CHARS = 8;
const INTERNAL_EVENT_LINE_CHARS = 40;

/** The transition by which an actor entered its current state. */
export interface TakenTransition {
  readonly from: string;
  readonly to: string;
}

/**
 * Selects the states and transitions to draw, before layout. The `taken` transition is included
 * even if its source state is inactive.
 */
export function buildStateTree(
  { chart, active }: ChartView,
  detail: ChartDetail,
  taken: TakenTransition | null = null,
): StateTreeNode {
  const { root } = chart;
  const order = new Map(flattenStates(root).map(({ path }, i) => [path, i]));
  const isForward = (from: string, to: string): boolean =>
    (order.get(to) ?? 0) > (order.get(from) ?? 0);

  const buildNode = (state: ChartState, isInitial: boolean): StateTreeNode => {
    const isActive = active.includes(state.path);
    const showAll = detail === 'whole';
    const open = showAll || isActive || state === root;
    return {
      path: state.path,
      name: stateLabel(state.name),
      isParallel: state.kind === 'parallel',
      isActive,
      initial: isInitial,
      children: open ? state.states.map((one) => buildNode(one, one.name === state.initial)) : [],
      hiddenCount: open ? 0 : flattenStates(state).length - 1,
      transitions: groupTransitions(state, showAll, isForward).filter(
        ({ to }) => showAll || isActive || (taken?.from === state.path && taken.to === to),
      ),
      internalEvents: showAll
        ? formatEventLines(internalEventsOf(state.transitions), INTERNAL_EVENT_LINE_CHARS)
        : [],
    };
  };
  return buildNode(root, false);
}

const internalEventsOf = (transitions: readonly ChartTransition[]): readonly string[] =>
  transitions.filter(({ to }) => to === null).map(({ event }) => event);

const flattenStates = (state: ChartState): readonly ChartState[] => [
  state,
  ...state.states.flatMap(flattenStates),
];

function groupTransitions(
  { path, transitions }: ChartState,
  bothSides: boolean,
  isForward: (from: string, to: string) => boolean,
): readonly TransitionGroup[] {
  const lineChars = path.split('.').length > 2 ? REGION_LINE_CHARS : TRANSITION_LINE_CHARS;
  return groups(transitions, ({ to }) => to).flatMap(([to, alike]): TransitionGroup | [] => {
    if (to === null) return [];
    const events = [...new Set(alike.map(({ event }) => event))];
    const side = bothSides && !isForward(path, to) ? 'left' : 'right';
    return { from: path, to, events, lines: formatEventLines(events, lineChars), side };
  });
}

/** Splits a name that is too long for one line at the last space that fits. */
function wrapName(name: string, length: number): readonly string[] {
  const at = name.length > length ? name.lastIndexOf(' ', length) : -1;
  return at === -1 ? [name] : [name.slice(0, at), name.slice(at + 1)];
}

/** Joins the events' display names and wraps them at `length` characters. */
function formatEventLines(events: readonly string[], length: number): readonly string[] {
  const lines: string[] = [];
  for (const name of new Set(events.map(messageDisplayName))) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + name.length + 3 <= length)
      lines[lines.length - 1] = `${last} · ${name}`;
    else lines.push(...wrapName(name, length));
  }
  return lines;
}
