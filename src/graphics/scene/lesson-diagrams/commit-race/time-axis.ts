import { easeSinInOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import { scaleLinear } from 'd3-scale';
import type { Point } from '../../drawing/display-list.ts';
import type { QuestionViewport } from '../question-viewport.ts';

/** The geometry of the race's shared time axis. Aurora's arcs go above it and MySQL's below it. */
export interface RaceTimeAxis {
  readonly scale: number;
  readonly narrow: boolean;
  readonly axisY: number;
  readonly startX: number;
  readonly endX: number;
  /** The maximum height of an arc above the axis. `maxDepthPx` is the same limit below the axis. */
  readonly maxHeightPx: number;
  readonly maxDepthPx: number;
  /**
   * The y coordinate of the baseline of Aurora's latency label, above the axis. `mysqlY` is the
   * same for MySQL's label, below the axis.
   */
  readonly auroraY: number;
  readonly mysqlY: number;
  readonly latencyFontPx: number;
  readonly labelFontPx: number;
  readonly markerRadius: number;
  /** The time span that the axis covers. */
  readonly lengthUs: number;
  /** Maps microseconds to an x coordinate. */
  xAt(us: number): number;
}

const WIDE_DESIGN = {
  axisY: 318,
  from: 96,
  to: 1_344,
  height: 226,
  depth: 104,
  auroraY: 176,
  mysqlY: 562,
  latencyFont: 72,
  labelFont: 17,
  marker: 26,
} as const;

const PHONE_DESIGN = {
  axisY: 258,
  from: 24,
  to: 366,
  height: 130,
  depth: 64,
  auroraY: 112,
  mysqlY: 428,
  latencyFont: 34,
  labelFont: 14,
  marker: 15,
} as const;

export function layoutRaceTimeAxis(
  { narrow, scale, toScreen }: QuestionViewport,
  lengthUs: number,
): RaceTimeAxis {
  const design = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  const [startX, endX] = [toScreen(design.from, 0).x, toScreen(design.to, 0).x];
  return {
    scale,
    narrow,
    axisY: toScreen(0, design.axisY).y,
    startX,
    endX,
    maxHeightPx: design.height * scale,
    maxDepthPx: design.depth * scale,
    auroraY: toScreen(0, design.auroraY).y,
    mysqlY: toScreen(0, design.mysqlY).y,
    latencyFontPx: Math.round(design.latencyFont * scale),
    labelFontPx: Math.max(13, Math.round(design.labelFont * scale)),
    markerRadius: Math.max(15, design.marker * scale),
    lengthUs,
    xAt: scaleLinear([0, lengthUs], [startX, endX]),
  };
}

/** A time interval, drawn as an arc above or below the axis. */
export interface RaceArc {
  readonly fromUs: number;
  readonly toUs: number;
  readonly side: 'up' | 'down';
}

function arcOffsetPx(axis: RaceTimeAxis, { fromUs, toUs, side }: RaceArc): number {
  const w = axis.xAt(toUs) - axis.xAt(fromUs);
  const { maxHeightPx, maxDepthPx, scale } = axis;
  return side === 'up'
    ? -Math.min(maxHeightPx, 36 * scale + w * 0.62)
    : Math.min(maxDepthPx, 22 * scale + w * 0.5);
}

/**
 * Returns the point on `arc` directly above or below time `us`. The time is clamped to the arc's
 * interval.
 */
export function pointOnArc(axis: RaceTimeAxis, arc: RaceArc, us: number): Point {
  const fraction = Math.min(1, Math.max(0, (us - arc.fromUs) / (arc.toUs - arc.fromUs)));
  const x = axis.xAt(interpolateNumber(arc.fromUs, arc.toUs)(fraction));
  return { x, y: axis.axisY + arcOffsetPx(axis, arc) * 2 * Math.sqrt(fraction * (1 - fraction)) };
}

const ARC_SAMPLES = 28;

/** Returns the part of `arc` up to time `us`, as a flat list of x and y coordinates. */
export function arcPointsUpTo(axis: RaceTimeAxis, arc: RaceArc, us: number): readonly number[] {
  const { fromUs, toUs } = arc;
  const fraction = Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));
  // Sample at equal angles instead of equal times, so that the steep ends of the arc stay smooth.
  const angleFraction = Math.acos(1 - 2 * fraction) / Math.PI;
  const timeAt = interpolateNumber(fromUs, toUs);
  const points: number[] = [];
  for (let k = 0; k <= ARC_SAMPLES; k++) {
    const { x, y } = pointOnArc(axis, arc, timeAt(easeSinInOut(angleFraction * (k / ARC_SAMPLES))));
    points.push(x, y);
  }
  return points;
}
