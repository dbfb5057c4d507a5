import type { Rect } from '../../drawing/display-list.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { InteriorFrame } from './frame.ts';

const OWN_PITCH_PX = { min: 20, max: 40 };

/**
 * Returns the x coordinate of each of `count` columns, or null for one that lies outside `span`.
 * They line up with the other nodes' logs, unless the newest column would then be out of view.
 */
export function placeColumns(
  { columnXs, isNarrow }: InteriorFrame,
  count: number,
  span: Pick<Rect, 'x' | 'w'>,
): readonly (number | null)[] {
  const end = span.x + span.w;
  const newest = columnXs.at(-1) ?? Infinity;
  const isAligned = !isNarrow && newest <= end;
  const pitch = clamp(Math.floor(span.w / count), OWN_PITCH_PX.min, OWN_PITCH_PX.max);
  return Array.from({ length: count }, (_, k) => {
    const x = isAligned ? columnXs[k] : end - (count - 1 - k) * pitch;
    return x != null && x >= span.x ? x : null;
  });
}
