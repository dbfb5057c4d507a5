import { groups, max } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { CommitWaterfall, WaterfallBar } from './waterfall.ts';

/**
 * An arc that represents an Aurora round trip (above the time axis) or a MySQL hop (below it), with
 * its bounding box and the bars it covers.
 */
export interface WaterfallArc extends Rect {
  readonly bars: readonly WaterfallBar[];
  /** True if the arc ends after the write quorum was reached, so the commit did not wait for it. */
  readonly isLate: boolean;
  readonly d: string;
}

/**
 * The horizontal time axis on which arcs start and end. `heightPx` is the height of the widest arc;
 * a negative height puts the arcs below the axis.
 */
interface ArcBaseline {
  readonly y: number;
  readonly heightPx: number;
  xOf(us: Micros): number;
}

/** Returns one round-trip arc for each Aurora segment that has acknowledged. */
export const roundTripArcs = (
  waterfall: CommitWaterfall,
  baseline: ArcBaseline,
): readonly WaterfallArc[] =>
  buildArcs(
    groups(transferBars(waterfall), ({ lane }) => lane)
      .map(([, bars]) => bars)
      .filter((bars) => bars.at(-1)?.isAck),
    waterfall.quorum?.atUs ?? waterfall.waitedUs,
    baseline,
  );

/** Returns one arc for each hop of a MySQL commit. */
export const hopArcs = (
  waterfall: CommitWaterfall,
  baseline: ArcBaseline,
): readonly WaterfallArc[] =>
  buildArcs(
    transferBars(waterfall).map((bar) => [bar]),
    waterfall.waitedUs,
    baseline,
  );

const transferBars = ({ bars }: CommitWaterfall): readonly WaterfallBar[] =>
  bars.filter(({ kind }) => kind !== 'wait');

/**
 * Builds one arc per group of bars. Width is proportional to duration. Height follows the square
 * root of duration, so that a short arc stays visible beside a long one.
 */
function buildArcs(
  barGroups: readonly (readonly WaterfallBar[])[],
  endUs: Micros,
  { y, heightPx, xOf }: ArcBaseline,
): readonly WaterfallArc[] {
  const spans = barGroups.map((bars) => ({
    bars,
    fromUs: bars[0]?.fromUs ?? 0,
    toUs: bars.at(-1)?.toUs ?? 0,
  }));
  const longestUs = max(spans, ({ fromUs, toUs }) => toUs - fromUs) || 1;
  return spans.map(({ bars, fromUs, toUs }) => {
    const [x, w] = [xOf(fromUs), xOf(toUs) - xOf(fromUs)];
    const h = Math.abs(heightPx) * Math.sqrt((toUs - fromUs) / longestUs);
    const isAbove = heightPx > 0;
    // d3-path draws only circular arcs, and this one is elliptical.
    const [from, to, rx, ry] = [x, x + w, w / 2, h].map((px) => px.toFixed(1));
    const d = `M${from} ${y}A${rx} ${ry} 0 0 ${isAbove ? 1 : 0} ${to} ${y}`;
    return { bars, isLate: toUs > endUs, d, x, y: isAbove ? y - h : y, w, h };
  });
}
