import { bisector, range, tickStep } from 'd3-array';
import type { Micros } from '../../drawing/view-types.ts';

interface TimeSpan {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** A part of the axis with a constant scale. */
export interface AxisInterval extends TimeSpan {
  readonly fromPx: number;
  readonly toPx: number;
  /** True if the interval is idle time that is drawn compressed. */
  readonly collapsed: boolean;
}

/**
 * A piecewise linear mapping between simulated time and pixels. It is strictly increasing, so
 * `pxOf` and `usAt` are inverses.
 */
export interface TimeAxis {
  /**
   * Intervals that can no longer change. The array is shared with a cache, so only its first
   * `stableCount` entries belong to this axis. `tail` holds the intervals after them.
   */
  readonly stable: readonly AxisInterval[];
  readonly stableCount: number;
  readonly tail: readonly AxisInterval[];
  readonly lengthPx: number;
  readonly pxPerUs: number;
  pxOf(us: Micros): number;
  usAt(px: number): Micros;
}

/** The time before and after each period of activity that is never collapsed. */
const ACTIVITY_PADDING_US = 60;
/**
 * Idle periods up to this width are drawn to scale. Longer ones shrink gradually to
 * `MIN_COLLAPSED_PX`.
 */
const UNCOLLAPSED_IDLE_PX = 56;
const MIN_COLLAPSED_PX = 30;
const SHRINK_RATE = 0.25;

/**
 * Returns the drawn width of an idle period whose full width is `px`. The function is continuous,
 * so the axis does not jump as the period grows.
 */
const collapsedWidthPx = (px: number): number =>
  px <= UNCOLLAPSED_IDLE_PX
    ? px
    : Math.max(MIN_COLLAPSED_PX, UNCOLLAPSED_IDLE_PX - (px - UNCOLLAPSED_IDLE_PX) * SHRINK_RATE);

/** An axis under construction: the intervals so far, and the start of the next one. */
interface AxisBuilder {
  readonly intervals: AxisInterval[];
  startUs: Micros;
  startPx: number;
  /** If set, no idle period is wider. */
  readonly gapPx?: number | undefined;
}

/** The leading part of an axis, which later activity cannot change. */
interface StablePrefix extends AxisBuilder {
  readonly fromUs: Micros;
  readonly pxPerUs: number;
  /** The number of active periods that the prefix includes. */
  periodCount: number;
}

// The axis is rebuilt on every frame. A run has thousands of periods but only the last one changes,
// so the earlier intervals are cached.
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
  // The prefix excludes the last period, which may still grow, and any period that extends past the
  // end of the axis.
  for (; base.periodCount < periods.length - 1; base.periodCount++) {
    const period = periods[base.periodCount];
    if (period === undefined || period.toUs + ACTIVITY_PADDING_US > toUs) break;
    appendActivePeriod(base, period, toUs, pxPerUs);
  }
  return base;
}

function appendInterval(builder: AxisBuilder, untilUs: Micros, idle: boolean, pxPerUs: number) {
  const { startUs, startPx, gapPx } = builder;
  if (untilUs <= startUs) return;
  const fullPx = (untilUs - startUs) * pxPerUs;
  const px = idle ? Math.min(fullPx, gapPx ?? collapsedWidthPx(fullPx)) : fullPx;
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

/**
 * Builds the axis for a time span. With `collapseIdle`, the idle time between the active `periods`
 * is compressed, to `gapPx` if that is given.
 */
export function buildTimeAxis(
  periods: readonly TimeSpan[],
  span: TimeSpan,
  pxPerUs: number,
  collapseIdle: boolean,
  gapPx?: number,
): TimeAxis {
  const { fromUs, toUs } = span;
  const prefix = collapseIdle && !gapPx ? stablePrefixFor(periods, span, pxPerUs) : null;
  const stableCount = prefix?.intervals.length ?? 0;
  const rest: AxisBuilder = {
    gapPx,
    intervals: [],
    startUs: prefix?.startUs ?? fromUs,
    startPx: prefix?.startPx ?? 0,
  };
  if (collapseIdle)
    for (const period of periods.slice(prefix?.periodCount))
      appendActivePeriod(rest, period, toUs, pxPerUs);
  appendInterval(rest, toUs, collapseIdle, pxPerUs);
  const tail = rest.intervals;
  const lengthPx = rest.startPx;
  // Extend the axis at full scale past its end, for messages that are still in flight.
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
      const at = us > toUs ? beyond : (findInterval(intervals, timeBisector.right, us) ?? beyond);
      return at.fromPx + ((us - at.fromUs) * (at.toPx - at.fromPx)) / (at.toUs - at.fromUs);
    },
    usAt: (px) => {
      const at = px > lengthPx ? beyond : (findInterval(intervals, pxBisector.right, px) ?? beyond);
      return at.fromUs + ((px - at.fromPx) * (at.toUs - at.fromUs)) / (at.toPx - at.fromPx);
    },
  };
}

type AxisIntervals = Pick<TimeAxis, 'stable' | 'stableCount' | 'tail'>;
type Bisect = (all: readonly AxisInterval[], value: number, lo?: number, hi?: number) => number;

/** Returns the interval at an index, treating `stable` and `tail` as one list. */
const intervalAtIndex = (
  { stable, stableCount, tail }: AxisIntervals,
  index: number,
): AxisInterval | undefined => (index < stableCount ? stable[index] : tail[index - stableCount]);

/**
 * Returns the number of intervals that start at or before `value`, which is a time or a pixel
 * position depending on `bisect`.
 */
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

// The axis uses binary search because a D3 scale would create a function for each of thousands of
// intervals on every frame.
const timeBisector = bisector((interval: AxisInterval) => interval.fromUs);
const pxBisector = bisector((interval: AxisInterval) => interval.fromPx);

export function axisIntervalsBetween(
  axis: TimeAxis,
  fromPx: number,
  toPx: number,
): readonly AxisInterval[] {
  const first = Math.max(0, countIntervalsUpTo(axis, pxBisector.right, fromPx) - 1);
  const last = countIntervalsUpTo(axis, pxBisector.right, toPx);
  return range(first, last).flatMap((index) => intervalAtIndex(axis, index) ?? []);
}

export const axisStartUs = (axis: TimeAxis): Micros => intervalAtIndex(axis, 0)?.fromUs ?? 0;

/**
 * Returns round tick times within a pixel range, about `spacingPx` apart. Collapsed intervals get
 * no ticks.
 */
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
