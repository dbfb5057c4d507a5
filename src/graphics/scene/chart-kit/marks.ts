import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import type { PaintStyle } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { PlotArea } from './plot-area.ts';

export type ValuePoint = readonly [x: number, value: number];
export type IntervalPoint = readonly [x: number, from: number, to: number];

/** A data series and its shape. A stem is a vertical line from the axis with a dot on top. */
export type Mark = {
  /** True if each value of a line or an area holds until the next point. */
  readonly stepped?: boolean;
} & (
  | { readonly kind: 'line' | 'dots' | 'rings' | 'stems'; readonly points: readonly ValuePoint[] }
  | { readonly kind: 'area'; readonly points: readonly IntervalPoint[] }
);

function pathOf(mark: Mark, { xOf, yOf }: PlotArea): string | null {
  const curve = mark.stepped ? curveStepAfter : curveLinear;
  const x = ([at]: ValuePoint | IntervalPoint): number => xOf(at);
  const y = ([, value]: ValuePoint | IntervalPoint): number => yOf(value);
  if (mark.kind === 'line') return line<ValuePoint>(x, y).curve(curve)(mark.points);
  if (mark.kind === 'area')
    return area<IntervalPoint>(x, y, ([, , to]) => yOf(to)).curve(curve)(mark.points);
  const shape = {
    // A zero-length line with round caps renders as a dot.
    dots: 'h0',
    rings: 'm-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0',
    stems: `m-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0m1.5 0V${(yOf(0) - 1).toFixed(1)}`,
  }[mark.kind];
  return mark.points.map((at) => `M${x(at).toFixed(1)} ${y(at).toFixed(1)}${shape}`).join('');
}

/** Draws a series as one path. Its clip leaves space for the dots on the area's edges. */
export function drawMark(
  pen: Pen,
  name: string,
  plot: PlotArea,
  mark: Mark,
  style: PaintStyle,
): void {
  const d = pathOf(mark, plot);
  const clip = rect(plot.x - 4, plot.y - 5, plot.w + 8, plot.h + 6);
  if (d) pen.path(name, 'mark', d, [0, 0, 1], { ...style, clip });
}
