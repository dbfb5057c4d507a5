import { bisector, tickStep } from 'd3-array';
import type { Micros } from '../drawing/view-types.ts';

/** A stretch of time in which something happens. */
interface TimeSpan {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** A part of the axis, with the same scale from one end to the other. */
export interface AxisInterval extends TimeSpan {
  readonly fromPx: number;
  readonly toPx: number;
  /** Idle time that was cut short. */
  readonly collapsed: boolean;
}

/** Time running to the right. Both ways never turn back: later is always further. */
export interface TimeAxis {
  /** Those that nothing can change any more, as far as `stableCount` counts, and behind them the newest. */
  readonly stable: readonly AxisInterval[];
  readonly stableCount: number;
  readonly tail: readonly AxisInterval[];
  readonly lengthPx: number;
  readonly pxPerUs: number;
  pxOf(us: Micros): number;
  usAt(px: number): Micros;
}

/** Kept free of cutting before and after whatever happens. */
const ACTIVITY_PADDING_US = 60;
/** Idle time up to this long is shown as it is; longer, it shrinks slowly to the least. */
const UNCOLLAPSED_IDLE_PX = 56;
const MIN_COLLAPSED_PX = 30;
const SHRINK_RATE = 0.25;

/** How much room idle time gets: continuous in `px`, so that nothing jumps while it lasts. */
const collapsedWidthPx = (px: number): number =>
  px <= UNCOLLAPSED_IDLE_PX
    ? px
    : Math.max(MIN_COLLAPSED_PX, UNCOLLAPSED_IDLE_PX - (px - UNCOLLAPSED_IDLE_PX) * SHRINK_RATE);

/** Where an axis is being built: what was added, and where the next stretch begins. */
interface AxisBuilder {
  readonly intervals: AxisInterval[];
  startUs: Micros;
  startPx: number;
}

/** What of an axis is built for good. */
interface StablePrefix extends AxisBuilder {
  readonly fromUs: Micros;
  readonly pxPerUs: number;
  /** Stirs that are in it. */
  periodCount: number;
}

// A picture is drawn with every frame, of a run of thousands of stretches of which the last one changes.
const prefixCache = new WeakMap<readonly TimeSpan[], StablePrefix>();

function stablePrefixFor(
  periods: readonly TimeSpan[],
  { fromUs, toUs }: TimeSpan,
  pxPerUs: number,
): StablePrefix {
  const cached = prefixCache.get(periods);
  const isReusable =
    cached?.fromUs === fromUs && cached.pxPerUs === pxPerUs && cached.startUs <= toUs;
  const base: StablePrefix =
    cached && isReusable
      ? cached
      : { fromUs, pxPerUs, periodCount: 0, intervals: [], startUs: fromUs, startPx: 0 };
  prefixCache.set(periods, base);
  // The last one may still grow, and what ends after the axis is cut off at its end.
  for (; base.periodCount < periods.length - 1; base.periodCount++) {
    const period = periods[base.periodCount];
    if (period === undefined || period.toUs + ACTIVITY_PADDING_US > toUs) break;
    appendActivePeriod(base, period, toUs, pxPerUs);
  }
  return base;
}

function appendInterval(
  builder: AxisBuilder,
  untilUs: Micros,
  idle: boolean,
  pxPerUs: number,
): void {
  const { startUs, startPx } = builder;
  if (untilUs <= startUs) return;
  const fullPx = (untilUs - startUs) * pxPerUs;
  const px = idle ? collapsedWidthPx(fullPx) : fullPx;
  const ends = { toUs: untilUs, toPx: startPx + px };
  builder.intervals.push({ fromUs: startUs, fromPx: startPx, ...ends, collapsed: px < fullPx });
  builder.startUs = untilUs;
  builder.startPx = startPx + px;
}

function appendActivePeriod(
  builder: AxisBuilder,
  { fromUs, toUs }: TimeSpan,
  endUs: Micros,
  pxPerUs: number,
): void {
  appendInterval(builder, Math.min(endUs, fromUs - ACTIVITY_PADDING_US), true, pxPerUs);
  appendInterval(builder, Math.min(endUs, toUs + ACTIVITY_PADDING_US), false, pxPerUs);
}

/** The axis from one moment to another. With `collapseIdle`, stretches in which nothing happens are cut short. */
export function buildTimeAxis(
  periods: readonly TimeSpan[],
  span: TimeSpan,
  pxPerUs: number,
  collapseIdle: boolean,
): TimeAxis {
  const { fromUs, toUs } = span;
  const prefix = collapseIdle ? stablePrefixFor(periods, span, pxPerUs) : null;
  const stableCount = prefix?.intervals.length ?? 0;
  const rest: AxisBuilder = {
    intervals: [],
    startUs: prefix?.startUs ?? fromUs,
    startPx: prefix?.startPx ?? 0,
  };
  if (prefix)
    for (const period of periods.slice(prefix.periodCount))
      appendActivePeriod(rest, period, toUs, pxPerUs);
  appendInterval(rest, toUs, collapseIdle, pxPerUs);
  const tail = rest.intervals;
  const lengthPx = rest.startPx;
  // The axis goes on for what is under way.
  const beyond: AxisInterval = {
    fromUs: toUs,
    toUs: toUs + 1,
    fromPx: lengthPx,
    toPx: lengthPx + pxPerUs,
    collapsed: false,
  };
  const intervals = { stable: prefix?.intervals ?? [], stableCount, tail };
  return {
    ...intervals,
    lengthPx,
    pxPerUs,
    pxOf: (us) => {
      const interval =
        us > toUs ? beyond : (findInterval(intervals, timeBisector.right, us) ?? beyond);
      return (
        interval.fromPx +
        ((us - interval.fromUs) * (interval.toPx - interval.fromPx)) /
          (interval.toUs - interval.fromUs)
      );
    },
    usAt: (px) => {
      const interval =
        px > lengthPx ? beyond : (findInterval(intervals, pxBisector.right, px) ?? beyond);
      return (
        interval.fromUs +
        ((px - interval.fromPx) * (interval.toUs - interval.fromUs)) /
          (interval.toPx - interval.fromPx)
      );
    },
  };
}

type AxisIntervals = Pick<TimeAxis, 'stable' | 'stableCount' | 'tail'>;
type Bisect = (all: readonly AxisInterval[], value: number, lo?: number, hi?: number) => number;

/** Every stretch by its place from the beginning. */
const intervalAtIndex = (
  { stable, stableCount, tail }: AxisIntervals,
  index: number,
): AxisInterval | undefined => (index < stableCount ? stable[index] : tail[index - stableCount]);

/** How many stretches begin at or before a value, by time or by place. */
function countIntervalsUpTo(
  { stable, stableCount, tail }: AxisIntervals,
  bisect: Bisect,
  value: number,
): number {
  const inTail = bisect(tail, value);
  return inTail > 0 ? stableCount + inTail : bisect(stable, value, 0, stableCount);
}

const findInterval = (
  intervals: AxisIntervals,
  bisect: Bisect,
  value: number,
): AxisInterval | undefined =>
  intervalAtIndex(intervals, Math.max(0, countIntervalsUpTo(intervals, bisect, value) - 1));

// A scale of d3 would build a function for each of thousands of stretches with every picture.
const timeBisector = bisector((interval: AxisInterval) => interval.fromUs);
const pxBisector = bisector((interval: AxisInterval) => interval.fromPx);

/** The parts of the axis that lie between two places of it. */
export function axisIntervalsBetween(
  axis: TimeAxis,
  fromPx: number,
  toPx: number,
): readonly AxisInterval[] {
  const first = Math.max(0, countIntervalsUpTo(axis, pxBisector.right, fromPx) - 1);
  const last = countIntervalsUpTo(axis, pxBisector.right, toPx);
  return Array.from({ length: Math.max(0, last - first) }, (_, i) =>
    intervalAtIndex(axis, first + i),
  ).flatMap((interval) => interval ?? []);
}

/** When the axis begins. */
export const axisStartUs = (axis: TimeAxis): Micros => intervalAtIndex(axis, 0)?.fromUs ?? 0;

/** Round moments between two places of the axis, about so far apart, and none where time is cut. */
export function timeAxisTicks(
  axis: TimeAxis,
  fromPx: number,
  toPx: number,
  spacingPx: number,
): readonly Micros[] {
  const stepUs = Math.max(1, tickStep(0, spacingPx / axis.pxPerUs, 1));
  const ticks: Micros[] = [];
  for (const { fromUs, toUs, collapsed } of axisIntervalsBetween(axis, fromPx, toPx)) {
    if (collapsed) continue;
    const last = Math.min(toUs, axis.usAt(toPx));
    const first = Math.max(fromUs, axis.usAt(fromPx));
    for (let tickUs = Math.ceil(first / stepUs) * stepUs; tickUs <= last; tickUs += stepUs)
      ticks.push(tickUs);
  }
  return ticks;
}
