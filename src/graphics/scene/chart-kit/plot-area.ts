/**
 * The kit that the charts of the Lab, the incidents and a failover share. A chart creates a `PlotArea`,
 * chooses its ticks (`ticks.ts`), and draws its axes (`axes.ts`).
 */
import { type ScaleContinuousNumeric, scaleLinear } from 'd3-scale';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, right } from '../drawing/geometry.ts';

export type Scale = ScaleContinuousNumeric<number, number>;

/** A rectangle, and the scales that map values into it. */
export interface PlotArea extends Rect {
  readonly xOf: Scale;
  readonly yOf: Scale;
}

export const createPlotArea = (
  box: Rect,
  xDomain: readonly number[],
  yDomain: readonly number[],
  createScale: (domain: readonly number[], range: readonly number[]) => Scale = scaleLinear,
): PlotArea => ({
  ...box,
  xOf: createScale(xDomain, [box.x, right(box)]),
  yOf: createScale(yDomain, [bottom(box), box.y]),
});
