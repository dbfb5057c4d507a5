/**
 * Lays out an actor's XState machine as a statechart diagram for the inspector.
 *
 * `tree.ts` selects the states and transitions to show. `layoutStatechart` measures that tree
 * bottom-up and places it top-down: child states are stacked vertically, and parallel regions sit
 * side by side. Arrows run in vertical lanes, in the gutters to the left and right of the states.
 * Text widths are estimated from character counts, so the layout needs no DOM.
 */
import { sum } from 'd3-array';
import { path as createPath } from 'd3-path';
import type { ChartView } from '../../../sim/aurora/view/view-chart.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import {
  buildStateTree,
  type ChartDetail,
  type StateTreeNode,
  type TakenTransition,
  type TransitionGroup,
} from './tree.ts';

export type { ChartDetail, TakenTransition } from './tree.ts';

export interface StateBox
  extends Rect,
    Pick<StateTreeNode, 'path' | 'name' | 'isActive' | 'initial' | 'hiddenCount'> {
  readonly depth: number;
  readonly internalEvents: readonly (Point & { readonly text: string })[];
}

/**
 * The event label at the start of an arrow. `x` is its left edge, and `y` is the middle of its
 * first line.
 */
interface TransitionLabel extends TransitionGroup, Point {
  readonly w: number;
  readonly isActive: boolean;
}

export interface ChartArrow extends TransitionGroup {
  readonly points: readonly (readonly [x: number, y: number])[];
  readonly isActive: boolean;
}

/** The positions of a statechart's states, labels and arrows. The layout is deterministic. */
export interface StatechartLayout {
  readonly widthPx: number;
  readonly heightPx: number;
  readonly boxes: readonly StateBox[];
  readonly labels: readonly TransitionLabel[];
  readonly arrows: readonly ChartArrow[];
}

/** The height of the line that holds a state's name, in CSS pixels. */
export const STATE_HEADER_HEIGHT_PX = 28;
/** The height of one line of event text. `TRANSITION_PADDING_PX` is added once per transition. */
export const STATE_LINE_HEIGHT_PX = 16;
const TRANSITION_PADDING_PX = 4;
const PADDING_PX = 5;
const GAP_PX = 6;
const LANE_WIDTH_PX = 8;
/** The space between a state and the nearest lane, which leaves room for the arrowhead. */
const ARROWHEAD_CLEARANCE_PX = 8;
/** Estimated character widths, for state names and for event names. */
const NAME_CHAR_WIDTH_PX = 7.2;
const EVENT_CHAR_WIDTH_PX = 7.25;

type Side = TransitionGroup['side'];

/** A vertical lane in a gutter. Arrows to the same state share a lane. */
interface Lane {
  readonly side: Side;
  readonly to: string;
  readonly index: number;
}

interface MeasuredState {
  readonly node: StateTreeNode;
  readonly w: number;
  readonly h: number;
  readonly children: readonly MeasuredState[];
  /** The lanes for arrows between this state's children. */
  readonly lanes: readonly Lane[];
}

export function layoutStatechart(
  view: ChartView,
  detail: ChartDetail,
  minWidthPx = 0,
  taken: TakenTransition | null = null,
): StatechartLayout {
  const root = buildStateTree(view, detail, taken);
  const states = flattenTree(root);
  const visiblePaths = new Set(states.map(({ path }) => path));
  const transitions = states
    .flatMap((state) => state.transitions)
    .map((transition) => ({
      ...transition,
      to: nearestVisibleState(transition.to, visiblePaths),
    }));
  const measured = measureState(root, transitions);
  const widthPx = Math.max(minWidthPx, measured.w);
  const builder = new LayoutBuilder();
  builder.place({ ...measured, w: widthPx }, 0, 0, 0);
  const { boxes, labels, gutters } = builder;
  const arrows = labels.flatMap((label) => routeArrow(label, visiblePaths, boxes, gutters));
  return { widthPx, heightPx: measured.h, boxes, labels, arrows };
}

const flattenTree = (node: StateTreeNode): readonly StateTreeNode[] => [
  node,
  ...node.children.flatMap(flattenTree),
];

/** Returns `path` if that state is visible, or else its nearest visible ancestor. */
function nearestVisibleState(path: string, visiblePaths: ReadonlySet<string>): string {
  let visible = path;
  while (!visiblePaths.has(visible))
    visible = visible.slice(0, Math.max(0, visible.lastIndexOf('.')));
  return visible;
}

const isWithin = (path: string, outer: string): boolean =>
  outer === '' || path === outer || path.startsWith(`${outer}.`);

/**
 * Returns the innermost state that contains both ends of an arrow. The arrow is routed in that
 * state's gutter.
 */
function commonAncestor(from: string, to: string): string {
  let common = from;
  while (common === from || !isWithin(to, common)) {
    if (common === '') return '';
    common = common.slice(0, Math.max(0, common.lastIndexOf('.')));
  }
  return common;
}

function measureState(node: StateTreeNode, transitions: readonly TransitionGroup[]): MeasuredState {
  const children = node.children.map((child) => measureState(child, transitions));
  const innerTransitions = transitions.filter(
    ({ from, to }) => commonAncestor(from, to) === node.path && from !== to,
  );
  const lanes = node.isParallel ? [] : assignLanes(node, innerTransitions);
  const inner = node.isParallel
    ? sum(children.map(({ w }) => w)) + GAP_PX * Math.max(0, children.length - 1)
    : Math.max(0, ...children.map(({ w }) => w));
  const innerH = node.isParallel
    ? Math.max(0, ...children.map(({ h }) => h))
    : sum(children.map(({ h }) => h)) + GAP_PX * Math.max(0, children.length - 1);
  const gutters = gutterWidth(lanes, 'left') + gutterWidth(lanes, 'right');
  const pads = node.path === '' ? 0 : 2 * PADDING_PX;
  const w = Math.max(headerWidth(node), inner + gutters + pads);
  const below = children.length > 0 && node.path !== '' ? PADDING_PX : 0;
  return { node, w, h: headerHeight(node) + innerH + below, children, lanes };
}

/** Returns the height of a state's name and event lines, excluding its children. */
function headerHeight({ path, transitions, internalEvents }: StateTreeNode): number {
  if (path === '') return 1;
  const lines =
    sum(transitions.map(transitionLabelHeight)) + internalEvents.length * STATE_LINE_HEIGHT_PX;
  return STATE_HEADER_HEIGHT_PX + lines + (lines > 0 ? GAP_PX : 0);
}

const transitionLabelHeight = ({ lines }: TransitionGroup): number =>
  lines.length * STATE_LINE_HEIGHT_PX + TRANSITION_PADDING_PX;

const maxLineLength = (lines: readonly string[]): number =>
  Math.max(0, ...lines.map(({ length }) => length));

function headerWidth(node: StateTreeNode): number {
  const { path, name, hiddenCount, transitions, internalEvents } = node;
  if (path === '') return 0;
  const title = (name.length + (hiddenCount > 0 ? 12 : 0)) * NAME_CHAR_WIDTH_PX + 30;
  const maxChars = maxLineLength([...transitions.flatMap(({ lines }) => lines), ...internalEvents]);
  return Math.max(title, maxChars * EVENT_CHAR_WIDTH_PX + 2 * PADDING_PX + 8);
}

const gutterWidth = (lanes: readonly Lane[], side: Side): number => {
  const indexes = lanes.filter((lane) => lane.side === side).map(({ index }) => index);
  return indexes.length === 0
    ? 0
    : ARROWHEAD_CLEARANCE_PX + (Math.max(...indexes) + 1) * LANE_WIDTH_PX;
};

/** Returns the index of the child that is or contains `path`, or -1. */
const childIndex = ({ children }: StateTreeNode, path: string): number =>
  children.findIndex((child) => isWithin(path, child.path));

/**
 * Assigns lanes to the arrows between a state's children. Shorter arrows get the inner lanes, which
 * minimizes crossings.
 */
function assignLanes(
  node: StateTreeNode,
  transitions: readonly TransitionGroup[],
): readonly Lane[] {
  const spans = new Map<string, { side: Side; to: string; first: number; last: number }>();
  for (const { from, to, side } of transitions) {
    const ends = [childIndex(node, from), childIndex(node, to)];
    const existing = spans.get(`${side} ${to}`);
    const all = existing ? [...ends, existing.first, existing.last] : ends;
    spans.set(`${side} ${to}`, { side, to, first: Math.min(...all), last: Math.max(...all) });
  }
  const inOrder = [...spans.values()].toSorted(
    (a, b) => a.last - a.first - (b.last - b.first) || a.first - b.first,
  );
  const occupied: (readonly { first: number; last: number; side: Side }[])[] = [];
  return inOrder.map(({ side, to, first, last }) => {
    let index = 0;
    const isFree = (at: number): boolean =>
      (occupied[at] ?? []).every((o) => o.side !== side || o.last < first || o.first > last);
    while (!isFree(index)) index++;
    occupied[index] = [...(occupied[index] ?? []), { first, last, side }];
    return { side, to, index };
  });
}

/** A state's lanes, and the x coordinates at which its left and right gutters meet its children. */
interface Gutter {
  readonly lanes: readonly Lane[];
  readonly left: number;
  readonly right: number;
}

class LayoutBuilder {
  readonly boxes: StateBox[] = [];
  readonly labels: TransitionLabel[] = [];
  readonly gutters = new Map<string, Gutter>();

  place({ node, w, h, children, lanes }: MeasuredState, x: number, y: number, depth: number): void {
    const pad = node.path === '' ? 0 : PADDING_PX;
    if (node.path !== '') this.#addBox(node, { x, y, w, h, depth });
    const left = x + pad + gutterWidth(lanes, 'left');
    const right = x + w - pad - gutterWidth(lanes, 'right');
    this.gutters.set(node.path, { lanes, left, right });
    const top = y + headerHeight(node);
    if (node.isParallel) this.#placeHorizontally(children, { left, right, top, depth });
    else this.#placeVertically(children, { left, right, top, depth });
  }

  #placeVertically(children: readonly MeasuredState[], at: ContentBounds): void {
    let y = at.top;
    for (const child of children) {
      this.place({ ...child, w: at.right - at.left }, at.left, y, at.depth + 1);
      y += child.h + GAP_PX;
    }
  }

  /**
   * Places parallel regions side by side. They share the spare width equally and all take the
   * height of the tallest.
   */
  #placeHorizontally(children: readonly MeasuredState[], at: ContentBounds): void {
    const requiredWidth = sum(children.map(({ w }) => w)) + GAP_PX * (children.length - 1);
    const extraWidth =
      Math.max(0, at.right - at.left - requiredWidth) / Math.max(1, children.length);
    const h = Math.max(0, ...children.map((child) => child.h));
    let x = at.left;
    for (const child of children) {
      this.place({ ...child, w: child.w + extraWidth, h }, x, at.top, at.depth + 1);
      x += child.w + extraWidth + GAP_PX;
    }
  }

  #addBox(node: StateTreeNode, at: Pick<StateBox, 'x' | 'y' | 'w' | 'h' | 'depth'>): void {
    const { path, name, isActive, initial, hiddenCount, transitions, internalEvents } = node;
    const under = at.y + STATE_HEADER_HEIGHT_PX + sum(transitions.map(transitionLabelHeight));
    this.boxes.push({
      path,
      name,
      isActive,
      initial,
      hiddenCount,
      ...at,
      internalEvents: internalEvents.map((text, i) => ({
        text,
        x: at.x + PADDING_PX + 2,
        y: under + STATE_LINE_HEIGHT_PX * (i + 0.5),
      })),
    });
    let top = at.y + STATE_HEADER_HEIGHT_PX;
    for (const transition of transitions) {
      const w = maxLineLength(transition.lines) * EVENT_CHAR_WIDTH_PX;
      this.labels.push({
        ...transition,
        x: transition.side === 'right' ? at.x + at.w - PADDING_PX - w : at.x + PADDING_PX,
        y: top + STATE_LINE_HEIGHT_PX / 2,
        w,
        isActive,
      });
      top += transitionLabelHeight(transition);
    }
  }
}

interface ContentBounds {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly depth: number;
}

function routeArrow(
  label: TransitionLabel,
  visiblePaths: ReadonlySet<string>,
  boxes: readonly StateBox[],
  gutters: ReadonlyMap<string, Gutter>,
): readonly ChartArrow[] {
  const to = nearestVisibleState(label.to, visiblePaths);
  const source = boxes.find(({ path }) => path === label.from);
  const target = boxes.find(({ path }) => path === to);
  const gutter = gutters.get(commonAncestor(label.from, to));
  const lane = gutter?.lanes.find((one) => one.side === label.side && one.to === to);
  if (!source || !target || !gutter || !lane) return [];
  const right = label.side === 'right';
  const offset = ARROWHEAD_CLEARANCE_PX + LANE_WIDTH_PX * lane.index;
  const x = right ? gutter.right + offset : gutter.left - offset;
  const endY = target.y + STATE_HEADER_HEIGHT_PX / 2;
  const begin = [right ? source.x + source.w : source.x, label.y] as const;
  const end = [right ? target.x + target.w : target.x, endY] as const;
  const { from, events, lines, side, isActive } = label;
  return [
    { from, to, events, lines, side, isActive, points: [begin, [x, label.y], [x, endY], end] },
  ];
}

const CORNER_RADIUS_PX = 6;

export function roundedArrowPath({ points }: Pick<ChartArrow, 'points'>): string {
  const [a, b, c, d] = points;
  if (!a || !b || !c || !d) return '';
  const down = Math.sign(c[1] - b[1]);
  const out = Math.sign(b[0] - a[0]);
  const r = Math.min(
    CORNER_RADIUS_PX,
    Math.abs(c[1] - b[1]) / 2,
    Math.abs(b[0] - a[0]),
    Math.abs(d[0] - c[0]),
  );
  const arrow = createPath();
  arrow.moveTo(a[0], a[1]);
  arrow.lineTo(b[0] - out * r, a[1]);
  arrow.quadraticCurveTo(b[0], b[1], b[0], b[1] + down * r);
  arrow.lineTo(b[0], c[1] - down * r);
  arrow.quadraticCurveTo(c[0], c[1], c[0] - out * r, c[1]);
  arrow.lineTo(d[0], c[1]);
  return arrow.toString();
}
