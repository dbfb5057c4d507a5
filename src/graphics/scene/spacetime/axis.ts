import { bisector, tickStep } from 'd3-array';
import type { Micros } from '../drawing/view-types.ts';

/** A stretch of time in which something happens. */
interface Stir {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** A part of the axis, with the same scale from one end to the other. */
export interface AxisStretch extends Stir {
  readonly fromPx: number;
  readonly toPx: number;
  /** Idle time that was cut short. */
  readonly folded: boolean;
}

/** Time running to the right. Both ways never turn back: later is always further. */
export interface Axis {
  /** Those that nothing can change any more, as far as `settled` counts, and behind them the newest. */
  readonly old: readonly AxisStretch[];
  readonly settled: number;
  readonly newest: readonly AxisStretch[];
  readonly lengthPx: number;
  readonly pxPerUs: number;
  pxOf(us: Micros): number;
  usAt(px: number): Micros;
}

/** Kept free of cutting before and after whatever happens. */
const PAD_US = 60;
/** Idle time up to this long is shown as it is; longer, it shrinks slowly to the least. */
const UNCOLLAPSED_IDLE_PX = 56;
const MIN_COLLAPSED_PX = 30;
const SHRINK = 0.25;

/** How much room idle time gets: continuous in `px`, so that nothing jumps while it lasts. */
const foldedPx = (px: number): number =>
  px <= UNCOLLAPSED_IDLE_PX
    ? px
    : Math.max(MIN_COLLAPSED_PX, UNCOLLAPSED_IDLE_PX - (px - UNCOLLAPSED_IDLE_PX) * SHRINK);

/** Where an axis is being built: what was added, and where the next stretch begins. */
interface Building {
  readonly stretches: AxisStretch[];
  startUs: Micros;
  startPx: number;
}

/** What of an axis is built for good. */
interface Settled extends Building {
  readonly fromUs: Micros;
  readonly pxPerUs: number;
  /** Stirs that are in it. */
  stirs: number;
}

// A picture is drawn with every frame, of a run of thousands of stretches of which the last one changes.
const prefixCache = new WeakMap<readonly Stir[], Settled>();

function settledFor(stirs: readonly Stir[], { fromUs, toUs }: Stir, pxPerUs: number): Settled {
  const cached = prefixCache.get(stirs);
  const fits = cached?.fromUs === fromUs && cached.pxPerUs === pxPerUs && cached.startUs <= toUs;
  const base: Settled =
    cached && fits
      ? cached
      : { fromUs, pxPerUs, stirs: 0, stretches: [], startUs: fromUs, startPx: 0 };
  prefixCache.set(stirs, base);
  // The last one may still grow, and what ends after the axis is cut off at its end.
  for (; base.stirs < stirs.length - 1; base.stirs++) {
    const stir = stirs[base.stirs];
    if (stir === undefined || stir.toUs + PAD_US > toUs) break;
    addStir(base, stir, toUs, pxPerUs);
  }
  return base;
}

function add(to: Building, untilUs: Micros, idle: boolean, pxPerUs: number): void {
  const { startUs, startPx } = to;
  if (untilUs <= startUs) return;
  const fullPx = (untilUs - startUs) * pxPerUs;
  const px = idle ? foldedPx(fullPx) : fullPx;
  const ends = { toUs: untilUs, toPx: startPx + px };
  to.stretches.push({ fromUs: startUs, fromPx: startPx, ...ends, folded: px < fullPx });
  to.startUs = untilUs;
  to.startPx = startPx + px;
}

function addStir(to: Building, { fromUs, toUs }: Stir, endUs: Micros, pxPerUs: number): void {
  add(to, Math.min(endUs, fromUs - PAD_US), true, pxPerUs);
  add(to, Math.min(endUs, toUs + PAD_US), false, pxPerUs);
}

/** The axis from one moment to another. With `folds`, stretches in which nothing happens are cut short. */
export function axisOf(stirs: readonly Stir[], span: Stir, pxPerUs: number, folds: boolean): Axis {
  const { fromUs, toUs } = span;
  const old = folds ? settledFor(stirs, span, pxPerUs) : null;
  const settled = old?.stretches.length ?? 0;
  const rest: Building = {
    stretches: [],
    startUs: old?.startUs ?? fromUs,
    startPx: old?.startPx ?? 0,
  };
  if (old) for (const stir of stirs.slice(old.stirs)) addStir(rest, stir, toUs, pxPerUs);
  add(rest, toUs, folds, pxPerUs);
  const newest = rest.stretches;
  const lengthPx = rest.startPx;
  // The axis goes on for what is under way.
  const beyond: AxisStretch = {
    fromUs: toUs,
    toUs: toUs + 1,
    fromPx: lengthPx,
    toPx: lengthPx + pxPerUs,
    folded: false,
  };
  const parts = { old: old?.stretches ?? [], settled, newest };
  return {
    ...parts,
    lengthPx,
    pxPerUs,
    pxOf: (us) => {
      const part = us > toUs ? beyond : (stretchAt(parts, byTime.right, us) ?? beyond);
      return (
        part.fromPx + ((us - part.fromUs) * (part.toPx - part.fromPx)) / (part.toUs - part.fromUs)
      );
    },
    usAt: (px) => {
      const part = px > lengthPx ? beyond : (stretchAt(parts, byPlace.right, px) ?? beyond);
      return (
        part.fromUs + ((px - part.fromPx) * (part.toUs - part.fromUs)) / (part.toPx - part.fromPx)
      );
    },
  };
}

type Parts = Pick<Axis, 'old' | 'settled' | 'newest'>;
type Search = (all: readonly AxisStretch[], value: number, lo?: number, hi?: number) => number;

/** Every stretch by its place from the beginning. */
const nth = ({ old, settled, newest }: Parts, at: number): AxisStretch | undefined =>
  at < settled ? old[at] : newest[at - settled];

/** How many stretches begin at or before a value, by time or by place. */
function countTo({ old, settled, newest }: Parts, search: Search, value: number): number {
  const late = search(newest, value);
  return late > 0 ? settled + late : search(old, value, 0, settled);
}

const stretchAt = (parts: Parts, search: Search, value: number): AxisStretch | undefined =>
  nth(parts, Math.max(0, countTo(parts, search, value) - 1));

// A scale of d3 would build a function for each of thousands of stretches with every picture.
const byTime = bisector((stretch: AxisStretch) => stretch.fromUs);
const byPlace = bisector((stretch: AxisStretch) => stretch.fromPx);

/** The parts of the axis that lie between two places of it. */
export function stretchesIn(axis: Axis, fromPx: number, toPx: number): readonly AxisStretch[] {
  const first = Math.max(0, countTo(axis, byPlace.right, fromPx) - 1);
  const last = countTo(axis, byPlace.right, toPx);
  return Array.from({ length: Math.max(0, last - first) }, (_, i) => nth(axis, first + i)).flatMap(
    (part) => part ?? [],
  );
}

/** When the axis begins. */
export const beginOf = (axis: Axis): Micros => nth(axis, 0)?.fromUs ?? 0;

/** Round moments between two places of the axis, about so far apart, and none where time is cut. */
export function axisTicks(
  axis: Axis,
  fromPx: number,
  toPx: number,
  apartPx: number,
): readonly Micros[] {
  const stepUs = Math.max(1, tickStep(0, apartPx / axis.pxPerUs, 1));
  const ticks: Micros[] = [];
  for (const { fromUs, toUs, folded } of stretchesIn(axis, fromPx, toPx)) {
    if (folded) continue;
    const last = Math.min(toUs, axis.usAt(toPx));
    const first = Math.max(fromUs, axis.usAt(fromPx));
    for (let at = Math.ceil(first / stepUs) * stepUs; at <= last; at += stepUs) ticks.push(at);
  }
  return ticks;
}
