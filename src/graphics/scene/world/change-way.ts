import type { Point, Rect } from '../drawing/display.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { Tracer } from '../travel/route.ts';
import { bandAlong } from './ribbon.ts';

/** A record of the log, and the row that it changed. */
export interface ChangeEnds {
  /** The top of the record. */
  readonly from: Point;
  /** The middle of the row. */
  readonly rowY: number;
}

/** The way of a change from the log to its row. */
export interface RedoConnector extends ChangeEnds {
  /** Where it comes to the row: at the left end of it (−1), or at the right one. */
  readonly side: -1 | 1;
  /** Where it passes by the page. */
  readonly laneX: number;
}

/** It passes by the page at least so far away: a share of its width. */
const ASIDE = 0.14;
const NEXT_LANE = 0.09;

/** The ways of all changes of a page: those from below it go where they cross fewer others, and beside each other. */
export function layoutRedoConnectors(
  ends: readonly ChangeEnds[],
  pageBox: Rect,
): readonly RedoConnector[] {
  const sideOf = ({ from: { x }, rowY }: ChangeEnds): -1 | 1 => {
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
    const isBelow = (x: number): boolean => side * (x - end) < ASIDE * pageBox.w;
    if (!isBelow(from.x)) return { ...each, laneX: from.x };
    const inner = sided.filter(
      (other) => other.side === side && other.rowY > rowY && isBelow(other.from.x),
    );
    return { ...each, laneX: end + side * pageBox.w * (ASIDE + NEXT_LANE * inner.length) };
  });
}

/** How wide it is: half of the record's width, and half of what it fills of the row. */
export interface ChangeSize {
  readonly halfFrom: number;
  readonly halfRow: number;
}

/** Towards its end it is so much paler, in so many steps. */
const SHADES = 14;
const PALE = 0.34;
const STRONGER = 0.02;

const reversed = (points: readonly number[]): readonly number[] =>
  points.map((_, i) => points[points.length - 1 - (i ^ 1)] ?? 0);

/** Its right edge and its left one, from the record to the row. */
function edgesOf(connector: RedoConnector, pageBox: Rect, { halfFrom, halfRow }: ChangeSize) {
  const { from, rowY, side, laneX: x } = connector;
  const below = Math.min(from.y, Math.max(rowY + 2.4 * halfRow, bottom(pageBox) - pageBox.h * 0.1));
  const middle = (from.y + below) / 2;
  const stem = new Tracer()
    .to(from.x, from.y)
    .curve({ x: from.x, y: middle }, { x, y: middle }, x, below).points;
  const band = bandAlong(stem, () => halfFrom);
  const bend = (edge: -1 | 1): readonly number[] => {
    const corner = { x: x + edge * halfFrom, y: rowY + (edge === side ? -1 : 1) * halfRow };
    const end = side < 0 ? pageBox.x : right(pageBox);
    return new Tracer().to(corner.x, below).curve(corner, corner, end, corner.y).points;
  };
  return [
    [...band.slice(0, stem.length), ...bend(1)],
    [...reversed(band.slice(stem.length)), ...bend(-1)],
  ] as const;
}

/** Draws it as far as it has come, from 0 to 1. */
export function drawChange(
  pen: Pen,
  connector: RedoConnector,
  pageBox: Rect,
  size: ChangeSize,
  share = 1,
): void {
  const [rightEdge, back] = edgesOf(connector, pageBox, size);
  const fill = { fill: pen.colors.redo };
  const part = (upTo: number): readonly number[] => {
    const end = 2 * Math.max(2, Math.round((rightEdge.length / 2) * upTo));
    return [...rightEdge.slice(0, end), ...reversed(back.slice(0, end))];
  };
  pen.for(`${pen.owner}.way`, PALE, () => pen.poly('whole', 'tail', part(share), fill, true));
  for (let shade = 1; shade < SHADES; shade++) {
    const upTo = Math.min(share, shade / SHADES);
    pen.for(`${pen.owner}.way`, STRONGER, () =>
      pen.poly(`${shade}`, 'tail', part(upTo), fill, true),
    );
  }
}
