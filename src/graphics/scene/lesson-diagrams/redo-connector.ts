import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { PathBuilder } from '../drawing/route.ts';
import { bandOutline } from './ribbon.ts';

/** The ends of a connector: a record in the log, and the row that it changed. */
export interface RedoConnectorEnds {
  /** The top of the record's bar. */
  readonly from: Point;
  /** The vertical center of the row. */
  readonly rowY: number;
}

/** A band that connects a redo record to the row that it changed. */
export interface RedoConnector extends RedoConnectorEnds {
  /** The end of the row at which the connector arrives: -1 for left, 1 for right. */
  readonly side: -1 | 1;
  /** The x coordinate at which the connector runs up alongside the page. */
  readonly laneX: number;
}

/** The minimum distance between a connector and the page, as a fraction of the page's width. */
const LANE_OFFSET_RATIO = 0.14;
const LANE_GAP_RATIO = 0.09;

/**
 * Routes the connectors of a page. A connector that starts below the page takes the side with fewer
 * crossings, and gets its own lane.
 */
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

/** A connector's half-width at the record and at the row. */
export interface RedoConnectorSize {
  readonly halfRecord: number;
  readonly halfRow: number;
}

/** The connector fades toward the row. The gradient is built from this many translucent layers. */
const GRADIENT_STEPS = 14;
const BASE_OPACITY = 0.34;
const STEP_OPACITY = 0.02;

const reversePoints = (points: readonly number[]): readonly number[] =>
  points.map((_, i) => points[points.length - 1 - (i ^ 1)] ?? 0);

/** Returns the connector's right and left edges, each running from the record to the row. */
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

/**
 * Draws a connector from its record toward its row. `progress` is the fraction drawn, from 0 to 1.
 */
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
