import type {
  ChartState,
  ChartTransition,
  ChartView,
} from '../../../sim/aurora/view/view-chart.ts';
import { messageName } from '../../../text/message-names.ts';
import { stateLabel } from './plain-name.ts';

/** What is drawn of a chart: all of it, or, where there is little room, where it stands and where it can go. */
export type ChartDetail = 'whole' | 'here';

/** Transitions of one state to one other, which are one arrow. */
export interface Port {
  readonly from: string;
  readonly to: string;
  readonly events: readonly string[];
  /** The events in words, in lines. */
  readonly lines: readonly string[];
  /** It leaves to the right when it leads further down, to the left when it leads up. */
  readonly side: 'left' | 'right';
}

/** A state with what is drawn inside it. */
export interface Nest {
  readonly path: string;
  readonly name: string;
  readonly sideways: boolean;
  readonly lit: boolean;
  readonly initial: boolean;
  readonly children: readonly Nest[];
  /** States inside that are not drawn. */
  readonly folded: number;
  readonly ports: readonly Port[];
  /** Events that leave the state as it is, in lines; told only where all is drawn. */
  readonly stays: readonly string[];
}

/** Characters of a line of events: those that leave a state, and those that do not. */
const PORT_LINE = 24;
/** Regions stand side by side: there is less room in them. */
const REGION_LINE = 8;
const STAY_LINE = 40;

/** The transition by which an actor came where it is. */
export interface TakenTransition {
  readonly from: string;
  readonly to: string;
}

/** What of a chart is drawn, before anything has a place: in any case what was just taken. */
export function nestOf(
  { chart, active }: ChartView,
  detail: ChartDetail,
  taken: TakenTransition | null = null,
): Nest {
  const { root } = chart;
  const order = new Map(inOrder(root).map(({ path }, i) => [path, i]));
  const isForward = (from: string, to: string): boolean =>
    (order.get(to) ?? 0) > (order.get(from) ?? 0);

  const nest = (state: ChartState, isInitial: boolean): Nest => {
    const lit = active.includes(state.path);
    const showAll = detail === 'whole';
    const open = showAll || lit || state === root;
    return {
      path: state.path,
      name: stateLabel(state.name),
      sideways: state.kind === 'parallel',
      lit,
      initial: isInitial,
      children: open ? state.states.map((one) => nest(one, one.name === state.initial)) : [],
      folded: open ? 0 : inOrder(state).length - 1,
      ports: portsOf(state, showAll, isForward).filter(
        ({ to }) => showAll || lit || (taken?.from === state.path && taken.to === to),
      ),
      stays: showAll ? linesOf(staying(state.transitions), STAY_LINE) : [],
    };
  };
  return nest(root, false);
}

const staying = (moves: readonly ChartTransition[]): readonly string[] =>
  moves.filter(({ to }) => to === null).map(({ event }) => event);

const inOrder = (state: ChartState): readonly ChartState[] => [
  state,
  ...state.states.flatMap(inOrder),
];

function portsOf(
  { path, transitions }: ChartState,
  bothSides: boolean,
  isForward: (from: string, to: string) => boolean,
): readonly Port[] {
  const events = new Map<string, string[]>();
  for (const { event, to } of transitions) {
    if (to === null) continue;
    const existing = events.get(to) ?? [];
    if (!existing.includes(event)) events.set(to, [...existing, event]);
  }
  return [...events].map(([to, named]) => ({
    from: path,
    to,
    events: named,
    lines: linesOf(named, path.split('.').length > 2 ? REGION_LINE : PORT_LINE),
    side: bothSides && !isForward(path, to) ? 'left' : 'right',
  }));
}

/** Breaks a name that is too long for one line at its last space that fits. */
function wrap(name: string, length: number): readonly string[] {
  const at = name.length > length ? name.lastIndexOf(' ', length) : -1;
  return at === -1 ? [name] : [name.slice(0, at), name.slice(at + 1)];
}

/** Events in words, broken into lines. */
function linesOf(events: readonly string[], length: number): readonly string[] {
  const lines: string[] = [];
  for (const name of new Set(events.map(messageName))) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + name.length + 3 <= length)
      lines[lines.length - 1] = `${last} · ${name}`;
    else lines.push(...wrap(name, length));
  }
  return lines;
}
