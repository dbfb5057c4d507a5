import { groups, max } from 'd3-array';
import type { Rect } from '../drawing/display-list.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { CommitWaterfall, WaterfallBar } from './waterfall.ts';

/** A round trip above the clock, or a hop below it: the rectangle that it fills, and what it is made of. */
export interface LatencyArc extends Rect {
  readonly bars: readonly WaterfallBar[];
  /** The commit was answered before it ended. */
  readonly isLate: boolean;
  readonly d: string;
}

/** Where arcs stand: on the clock at `y`, the widest so high; below it where that is negative. */
interface ArcBaseline {
  readonly y: number;
  readonly heightPx: number;
  xOf(us: Micros): number;
}

/** On Aurora an arc for each copy that has answered, there and back. */
export const roundTripArcs = (
  waterfall: CommitWaterfall,
  baseline: ArcBaseline,
): readonly LatencyArc[] =>
  buildArcs(
    groups(transferBars(waterfall), ({ lane }) => lane)
      .map(([, bars]) => bars)
      .filter((bars) => bars.at(-1)?.isAck),
    waterfall.quorum?.atUs ?? waterfall.waitedUs,
    baseline,
  );

/** On MySQL one for each hop. */
export const hopArcs = (waterfall: CommitWaterfall, baseline: ArcBaseline): readonly LatencyArc[] =>
  buildArcs(
    transferBars(waterfall).map((bar) => [bar]),
    waterfall.waitedUs,
    baseline,
  );

const transferBars = ({ bars }: CommitWaterfall): readonly WaterfallBar[] =>
  bars.filter(({ kind }) => kind !== 'wait');

/** Only widths are times. Heights grow more slowly, so that a short arc is still seen beside a long one. */
function buildArcs(
  barGroups: readonly (readonly WaterfallBar[])[],
  endUs: Micros,
  { y, heightPx, xOf }: ArcBaseline,
): readonly LatencyArc[] {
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
    const [from, to, rx, ry] = [x, x + w, w / 2, h].map((px) => px.toFixed(1));
    const d = `M${from} ${y}A${rx} ${ry} 0 0 ${isAbove ? 1 : 0} ${to} ${y}`;
    return { bars, isLate: toUs > endUs, d, x, y: isAbove ? y - h : y, w, h };
  });
}
