import type { Rect } from '../../drawing/display-list.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { InteriorFrame } from './frame.ts';

const OWN_PITCH_PX = { min: 20, max: 40 };

/** The width of a record that shows its value. */
const WORD_PX = { min: 44, narrow: 64, max: 84 };
/** The distance from the edge of such a record to the center of the next one. */
const CLEARANCE_PX = 10;

export const wordWidth = ({ body }: InteriorFrame): number =>
  body.w < 480 ? WORD_PX.narrow : WORD_PX.max;

/** Returns the width that a record at `x` can take without covering those at `xs`. */
export function widthBetween(xs: readonly (number | null)[], x: number): number {
  const gaps = xs.flatMap((other) => (other === null || other === x ? [] : Math.abs(other - x)));
  return 2 * (Math.min(...gaps) - CLEARANCE_PX);
}

/**
 * Returns the x coordinate of each of `count` columns, or null for one that lies outside `span`.
 * They line up with the other nodes' logs, unless the newest column would then be out of view, or
 * `wordColumn` would be too narrow for a value. It is -1 if no column shows one.
 */
export function placeColumns(
  frame: InteriorFrame,
  count: number,
  span: Pick<Rect, 'x' | 'w'>,
  wordColumn = -1,
): readonly (number | null)[] {
  const { columnXs, isNarrow } = frame;
  const end = span.x + span.w;
  const wordX = columnXs[wordColumn];
  const isCramped = wordX != null && widthBetween(columnXs, wordX) < WORD_PX.min;
  const isAligned = !isNarrow && !isCramped && (columnXs.at(-1) ?? Infinity) <= end;
  const pitch = clamp(Math.floor(span.w / count), OWN_PITCH_PX.min, OWN_PITCH_PX.max);
  const half = wordWidth(frame) / 2;
  const extra = half + CLEARANCE_PX - pitch;
  return Array.from({ length: count }, (_, k) => {
    const shift = extra * (1 + Math.sign(wordColumn - k));
    const x = isAligned ? columnXs[k] : end - (count - 1 - k) * pitch - shift;
    const margin = k === wordColumn ? half - CLEARANCE_PX : 0;
    return x != null && x - margin >= span.x ? x : null;
  });
}
