/** The arrows between cards, and the marks that travel along them. */
import type { Wordings } from '../../../analysis/cluster/model.ts';
import { drawArrowLine } from '../cluster/marks.ts';
import type { MarkGrid } from '../compare/clusters/pile.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { interpolatePoint, type LineEnds, levelLine, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { FailoverLayout } from './layout.ts';

/** The simulated time in which a mark crosses a wire during the burst. It shows a flow, not a latency. */
export const BURST_TRIP_US = 50_000;

/** Returns a level wire between the facing edges of two cards. */
export const wireBetween = (from: Rect, to: Rect, y: number): LineEnds =>
  from.x < to.x ? levelLine(right(from), to.x - 1, y) : levelLine(from.x, right(to) + 1, y);

export interface WireStyle {
  readonly stroke: string;
  readonly width?: number;
  /** The label is left out if the wire is too short for it. */
  readonly below?: Wordings;
  readonly fill?: string;
}

export function drawWire(
  pen: Pen,
  { face, px }: FailoverLayout,
  name: string,
  [from, to]: LineEnds,
  { stroke, width = 2, below = [], fill = pen.colors.muted }: WireStyle,
): void {
  const style = { face: face(13, 600), fill, align: 'center' } as const;
  const x = Math.min(from.x, to.x) + 3;
  const line = rect(x, from.y + px(9), Math.abs(to.x - from.x) - 6, style.face.size + 2);
  pen.withOwner(name, 1, () => {
    drawArrowLine(pen, [from, to], { stroke, width });
    pen.labelIn('below', below, line, style);
  });
}

/** A mark in flight stands for no amount, so it is smaller than one in a log. */
export const flightGrid = ({ grid }: FailoverLayout): MarkGrid => ({
  ...grid,
  pitchX: grid.pitchX * 0.6,
  markPx: grid.markPx * 0.6,
});

/** Returns where evenly spaced marks are on a wire, after a number of trips that need not be whole. */
export function flowPoints(
  [from, to]: LineEnds,
  trips: number,
  spacingPx: number,
): readonly Point[] {
  const lengthPx = Math.abs(to.x - from.x);
  const count = Math.max(1, Math.floor(lengthPx / spacingPx));
  const margin = Math.min(0.3, 6 / lengthPx);
  return Array.from({ length: count }, (_, k) =>
    interpolatePoint(from, to)(margin + (1 - 2 * margin) * ((trips + k / count) % 1)),
  );
}
