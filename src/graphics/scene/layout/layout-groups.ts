import { clamp } from '../drawing/geometry.ts';
import { type LayoutMetrics, MOUSE_TARGET_PX } from './layout-metrics.ts';
import type {
  GroupHexagonLayout,
  HexagonLayout,
  LayoutOptions,
  ZoneLayout,
} from './layout-types.ts';

/**
 * The small group hexagons form up to two rows beside the large one, clear of the wires. Touch
 * layouts use one compact row instead.
 */
const MAX_COLUMNS = 6;
const COMPACT_ROW = { pitch: 11, r: 4.5, maxCount: 6 } as const;
const HEXAGON_GAP_PX = 14;

/**
 * Returns the IDs of the groups to show: all of them, or a window of `maxCount` around the focused
 * group.
 */
function visibleGroupIds(count: number, maxCount: number, focusId: number): readonly number[] {
  const first = clamp(focusId - Math.floor(maxCount / 2), 0, Math.max(0, count - maxCount));
  return Array.from({ length: Math.min(count, maxCount) }, (_, k) => first + k);
}

/**
 * True if tapping the large hexagon cycles through the groups, because the small hexagons are too
 * close together to tap.
 */
export const cyclesGroupsOnTap = (
  metrics: LayoutMetrics,
  { coarsePointer }: LayoutOptions,
): boolean => coarsePointer || metrics.narrow;

export function layoutGroups(
  count: number,
  { x, y, r }: HexagonLayout,
  zone: ZoneLayout | undefined,
  zones: readonly ZoneLayout[],
  metrics: LayoutMetrics,
  options: LayoutOptions,
): readonly GroupHexagonLayout[] {
  if (count < 2) return [];
  const side = zone === zones.at(-1) ? -1 : 1;
  const focusId = options.focusGroup === 'all' ? 0 : options.focusGroup;
  const middle = Math.round(y - r * 0.36);
  const start = x + side * (r * 0.866 + HEXAGON_GAP_PX);
  if (cyclesGroupsOnTap(metrics, options)) {
    const visibleIds = visibleGroupIds(count, COMPACT_ROW.maxCount, focusId);
    return visibleIds.map((id, k) => {
      const position = side > 0 ? k : visibleIds.length - 1 - k;
      return {
        id,
        x: start + side * (position + 0.5) * COMPACT_ROW.pitch,
        y: middle,
        r: COMPACT_ROW.r,
      };
    });
  }
  const visibleIds = visibleGroupIds(count, 2 * MAX_COLUMNS, focusId);
  const cols = visibleIds.length > 3 ? Math.ceil(visibleIds.length / 2) : visibleIds.length;
  return visibleIds.map((id, k) => {
    const [col, row] = [k % cols, Math.floor(k / cols)];
    const position = side > 0 ? col : cols - 1 - col;
    // Offset the second row by half a cell, as in a honeycomb.
    const shift = cols < visibleIds.length ? (row * MOUSE_TARGET_PX) / 2 : 0;
    const offsetY = cols < visibleIds.length ? (row - 0.5) * MOUSE_TARGET_PX : 0;
    return {
      id,
      x: Math.round(start + side * ((position + 0.5) * MOUSE_TARGET_PX + shift)),
      y: middle + offsetY,
      r: 9.5,
    };
  });
}
