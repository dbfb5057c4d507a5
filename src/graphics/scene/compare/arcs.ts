import { groups, max } from 'd3-array';
import type { Rect } from '../drawing/display.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { Bar, Waterfall } from './waterfall.ts';

/** A round trip above the clock, or a hop below it: the rectangle that it fills, and what it is made of. */
export interface Arc extends Rect {
  readonly bars: readonly Bar[];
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
export const tripsOf = (fall: Waterfall, baseline: ArcBaseline): readonly Arc[] =>
  arcsOf(
    groups(moving(fall), ({ lane }) => lane)
      .map(([, bars]) => bars)
      .filter((bars) => bars.at(-1)?.isAck),
    fall.quorum?.atUs ?? fall.waitedUs,
    baseline,
  );

/** On MySQL one for each hop. */
export const hopsOf = (fall: Waterfall, baseline: ArcBaseline): readonly Arc[] =>
  arcsOf(
    moving(fall).map((bar) => [bar]),
    fall.waitedUs,
    baseline,
  );

const moving = ({ bars }: Waterfall): readonly Bar[] => bars.filter(({ kind }) => kind !== 'wait');

/** Only widths are times. Heights grow more slowly, so that a short arc is still seen beside a long one. */
function arcsOf(
  all: readonly (readonly Bar[])[],
  endUs: Micros,
  { y, heightPx, xOf }: ArcBaseline,
): readonly Arc[] {
  const spans = all.map((bars) => ({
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
