import { sort } from 'd3-array';
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import type { Micros } from '../../../sim/engine/time.ts';

export const NARROW_PX = 420;

/** Maps simulated time to a fraction of the strip's width. It is linear between two knots. */
export type Axis = ScaleLinear<number, number>;

export const axisThrough = (knots: readonly (readonly [us: Micros, fraction: number])[]): Axis =>
  scaleLinear(
    knots.map(([us]) => us),
    knots.map(([, fraction]) => fraction),
  ).clamp(true);

export const knotsOf = (times: readonly Micros[]): Micros[] => sort(new Set([0, ...times]));

/** Multiplies `start` by `factor` until it reaches `value`. */
export const growTo = (value: number, start: number, factor: number): number =>
  start >= value ? start : growTo(value, start * factor, factor);

export const endOf = (axis: Axis): Micros => axis.domain().at(-1) ?? 0;

export const isToScale = (axis: Axis): boolean =>
  axis.domain().every((us) => Math.abs(axis(us) - us / endOf(axis)) < 0.001);
