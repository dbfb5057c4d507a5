import { easeSinInOut } from 'd3-ease';
import { interpolateNumber, quantize } from 'd3-interpolate';
import type { Point } from '../../../graphics/scene/drawing/display.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';

/** One clock for both ways: above it what goes side by side, below it what goes one after another. */
export interface Clock {
  readonly k: number;
  readonly narrow: boolean;
  readonly axisY: number;
  readonly startX: number;
  readonly endX: number;
  /** How high and how deep a way may swing. */
  readonly highPx: number;
  readonly deepPx: number;
  /** Where figures end, above and below. */
  readonly auroraY: number;
  readonly mysqlY: number;
  readonly figuresPx: number;
  readonly lettersPx: number;
  readonly markR: number;
  /** So many microseconds are as long as the clock. */
  readonly lengthUs: number;
  /** Maps microseconds to an x coordinate. */
  xAt(us: number): number;
}

const WIDE = {
  axisY: 318,
  from: 96,
  to: 1_344,
  high: 226,
  deep: 104,
  auroraY: 176,
  mysqlY: 562,
  figures: 72,
  letters: 17,
  mark: 26,
} as const;

const PHONE = {
  axisY: 258,
  from: 24,
  to: 366,
  high: 130,
  deep: 64,
  auroraY: 112,
  mysqlY: 428,
  figures: 34,
  letters: 14,
  mark: 15,
} as const;

export function clockIn({ narrow, scale, toScreen }: QuestionViewport, lengthUs: number): Clock {
  const drawn = narrow ? PHONE : WIDE;
  const [startX, endX] = [toScreen(drawn.from, 0).x, toScreen(drawn.to, 0).x];
  const along = interpolateNumber(startX, endX);
  return {
    k: scale,
    narrow,
    axisY: toScreen(0, drawn.axisY).y,
    startX,
    endX,
    highPx: drawn.high * scale,
    deepPx: drawn.deep * scale,
    auroraY: toScreen(0, drawn.auroraY).y,
    mysqlY: toScreen(0, drawn.mysqlY).y,
    figuresPx: Math.round(drawn.figures * scale),
    lettersPx: Math.max(13, Math.round(drawn.letters * scale)),
    markR: Math.max(15, drawn.mark * scale),
    lengthUs,
    // d3-scale would put this question over its size limit.
    xAt: (us) => along(us / lengthUs),
  };
}

/** A way through time that swings up or down from the clock and comes back to it. */
export interface Swing {
  readonly fromUs: number;
  readonly toUs: number;
  readonly side: 'up' | 'down';
}

function swingPx(clock: Clock, { fromUs, toUs, side }: Swing): number {
  const w = clock.xAt(toUs) - clock.xAt(fromUs);
  const { highPx, deepPx, k } = clock;
  return side === 'up' ? -Math.min(highPx, 36 * k + w * 0.62) : Math.min(deepPx, 22 * k + w * 0.5);
}

/** Where somebody is on their way at a time: right above or below it. */
export function pointAt(clock: Clock, swing: Swing, us: number): Point {
  const part = Math.min(1, Math.max(0, (us - swing.fromUs) / (swing.toUs - swing.fromUs)));
  const x = clock.xAt(interpolateNumber(swing.fromUs, swing.toUs)(part));
  return { x, y: clock.axisY + swingPx(clock, swing) * 2 * Math.sqrt(part * (1 - part)) };
}

const STEPS = 28;

/** The way so far: all numbers of its points. */
export function arcPointsUpTo(clock: Clock, swing: Swing, us: number): readonly number[] {
  const { fromUs, toUs } = swing;
  const part = Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));
  // Even steps of the angle: the ends are the steepest.
  const angleFraction = Math.acos(1 - 2 * part) / Math.PI;
  const timeAt = interpolateNumber(fromUs, toUs);
  return quantize((t) => {
    const { x, y } = pointAt(clock, swing, timeAt(easeSinInOut(angleFraction * t)));
    return [x, y];
  }, STEPS + 1).flat();
}
