import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { PathBuilder } from '../messages/route.ts';
import { bandOutline } from './ribbon.ts';

/** A record of the log, and the row that it changed. */
export interface RedoConnectorEnds {
  /** The top of the record. */
  readonly from: Point;
  /** The middle of the row. */
  readonly rowY: number;
}

/** The way of a change from the log to its row. */
export interface RedoConnector extends RedoConnectorEnds {
  /** Where it comes to the row: at the left end of it (−1), or at the right one. */
  readonly side: -1 | 1;
  /** Where it passes by the page. */
  readonly laneX: number;
}

/** It passes by the page at least so far away: a share of its width. */
const LANE_OFFSET_RATIO = 0.14;
const LANE_GAP_RATIO = 0.09;

/** The ways of all changes of a page: those from below it go where they cross fewer others, and beside each other. */
export function layoutRedoConnectors(
  ends: readonly RedoConnectorEnds[],
  pageBox: Rect,
): readonly RedoConnector[] {
  const sideOf = ({ from: { x }, rowY }: RedoConnectorEnds): -1 | 1 => {
    const nearer = x < center(pageBox).x ? -1 : 1;
    if (x < pageBox.x || x > right(pageBox)) return nearer;
    const lower = ends.filter((other) => other.rowY > rowY).map(({ from }) => from.x);
    const crossed = lower.filter((each) => each < pageBox.x).length;
    const others = lower.filter((each) => each > right(pageBox)).length;
    return crossed === others ? nearer : crossed < others ? -1 : 1;
  };
  const sided = ends.map((each) => ({ ...each, side: sideOf(each) }));
  return sided.map((each) => {
    const { side, rowY, from } = each;
    const end = side < 0 ? pageBox.x : right(pageBox);
    const isBelow = (x: number): boolean => side * (x - end) < LANE_OFFSET_RATIO * pageBox.w;
    if (!isBelow(from.x)) return { ...each, laneX: from.x };
    const inner = sided.filter(
      (other) => other.side === side && other.rowY > rowY && isBelow(other.from.x),
    );
    return {
      ...each,
      laneX: end + side * pageBox.w * (LANE_OFFSET_RATIO + LANE_GAP_RATIO * inner.length),
    };
  });
}

/** How wide it is: half of the record's width, and half of what it fills of the row. */
export interface RedoConnectorSize {
  readonly halfRecord: number;
  readonly halfRow: number;
}

/** Towards its end it is so much paler, in so many steps. */
const GRADIENT_STEPS = 14;
const BASE_OPACITY = 0.34;
const STEP_OPACITY = 0.02;

const reversePoints = (points: readonly number[]): readonly number[] =>
  points.map((_, i) => points[points.length - 1 - (i ^ 1)] ?? 0);

/** Its right edge and its left one, from the record to the row. */
function connectorEdges(
  connector: RedoConnector,
  pageBox: Rect,
  { halfRecord, halfRow }: RedoConnectorSize,
) {
  const { from, rowY, side, laneX: x } = connector;
  const below = Math.min(from.y, Math.max(rowY + 2.4 * halfRow, bottom(pageBox) - pageBox.h * 0.1));
  const middle = (from.y + below) / 2;
  const stem = new PathBuilder()
    .lineTo(from.x, from.y)
    .curveTo({ x: from.x, y: middle }, { x, y: middle }, x, below).points;
  const band = bandOutline(stem, () => halfRecord);
  const bend = (edge: -1 | 1): readonly number[] => {
    const corner = { x: x + edge * halfRecord, y: rowY + (edge === side ? -1 : 1) * halfRow };
    const end = side < 0 ? pageBox.x : right(pageBox);
    return new PathBuilder().lineTo(corner.x, below).curveTo(corner, corner, end, corner.y).points;
  };
  return [
    [...band.slice(0, stem.length), ...bend(1)],
    [...reversePoints(band.slice(stem.length)), ...bend(-1)],
  ] as const;
}

/** Draws it as far as it has come, from 0 to 1. */
export function drawRedoConnector(
  pen: Pen,
  connector: RedoConnector,
  pageBox: Rect,
  size: RedoConnectorSize,
  progress = 1,
): void {
  const [rightEdge, leftEdge] = connectorEdges(connector, pageBox, size);
  const fill = { fill: pen.colors.redo };
  const part = (upTo: number): readonly number[] => {
    const end = 2 * Math.max(2, Math.round((rightEdge.length / 2) * upTo));
    return [...rightEdge.slice(0, end), ...reversePoints(leftEdge.slice(0, end))];
  };
  pen.withOwner(`${pen.owner}.way`, BASE_OPACITY, () =>
    pen.poly('whole', 'tail', part(progress), fill, true),
  );
  for (let step = 1; step < GRADIENT_STEPS; step++) {
    const upTo = Math.min(progress, step / GRADIENT_STEPS);
    pen.withOwner(`${pen.owner}.way`, STEP_OPACITY, () =>
      pen.poly(`${step}`, 'tail', part(upTo), fill, true),
    );
  }
}
