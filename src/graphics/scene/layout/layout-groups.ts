import { clamp } from '../drawing/geometry.ts';
import { type LayoutMetrics, MOUSE_PX } from './layout-metrics.ts';
import type { GroupPlace, HexagonPlace, LayoutOptions, ZonePlace } from './layout-types.ts';

/** In two rows beside the large hexagon, where no wire passes; a phone has one row to count them by. */
const COLS = 6;
const COUNTED = { pitch: 11, r: 4.5, maxCount: 6 } as const;
const ASIDE_PX = 14;

/** The groups that are shown: all, or those around the group at hand. */
function idsAround(count: number, maxCount: number, at: number): readonly number[] {
  const first = clamp(at - Math.floor(maxCount / 2), 0, Math.max(0, count - maxCount));
  return Array.from({ length: Math.min(count, maxCount) }, (_, k) => first + k);
}

/** Whether fingers go from one group to the next on the large hexagon: small ones are too close. */
export const takesTurns = (m: LayoutMetrics, { coarse }: LayoutOptions): boolean =>
  coarse || m.narrow;

export function placeGroups(
  count: number,
  { x, y, r }: HexagonPlace,
  zone: ZonePlace | undefined,
  zones: readonly ZonePlace[],
  m: LayoutMetrics,
  options: LayoutOptions,
): readonly GroupPlace[] {
  if (count < 2) return [];
  const side = zone === zones.at(-1) ? -1 : 1;
  const at = options.focusGroup === 'all' ? 0 : options.focusGroup;
  const middle = Math.round(y - r * 0.36);
  const start = x + side * (r * 0.866 + ASIDE_PX);
  if (takesTurns(m, options)) {
    const shown = idsAround(count, COUNTED.maxCount, at);
    return shown.map((id, k) => {
      const along = side > 0 ? k : shown.length - 1 - k;
      return { id, x: start + side * (along + 0.5) * COUNTED.pitch, y: middle, r: COUNTED.r };
    });
  }
  const shown = idsAround(count, 2 * COLS, at);
  const cols = shown.length > 3 ? Math.ceil(shown.length / 2) : shown.length;
  return shown.map((id, k) => {
    const [col, row] = [k % cols, Math.floor(k / cols)];
    const along = side > 0 ? col : cols - 1 - col;
    // Two rows stand as in a honeycomb.
    const shift = cols < shown.length ? (row * MOUSE_PX) / 2 : 0;
    const down = cols < shown.length ? (row - 0.5) * MOUSE_PX : 0;
    return {
      id,
      x: Math.round(start + side * ((along + 0.5) * MOUSE_PX + shift)),
      y: middle + down,
      r: 9.5,
    };
  });
}
