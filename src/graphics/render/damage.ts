/**
 * Finds the regions of a canvas that must be repainted. Bounds may be too large, which only costs
 * time, but never too small, which would leave stale pixels.
 */
import { deepEqual } from '../../base/json-values.ts';
import type { DisplayItem, PathItem, Rect } from '../scene/drawing/display-list.ts';
import { ALIGN_SHARES, overlaps, pointBounds } from '../scene/drawing/geometry.ts';

/** Covers antialiasing and the default stroke width. */
const MARGIN_PX = 2;
/** Beyond this many regions, one large region is cheaper to repaint. */
const MAX_REGIONS = 16;
const MAX_CACHED_PATHS = 600;

const pathExtents = new Map<string, Rect>();

/** Returns x, y pairs whose bounding box contains an SVG path. */
function findPathExtent(d: string): readonly number[] {
  const numbers = d.match(/-?\d*\.?\d+(e-?\d+)?/g)?.map(Number) ?? [];
  // A line or curve with absolute coordinates stays within its control points. Horizontal and
  // vertical lines break the pairing of the numbers. Relative commands and arcs can extend as far as
  // the sum of their numbers.
  if (!/[AHSTVa-df-y]/.test(d)) return numbers;
  const sizes = numbers.map(Math.abs);
  const radius = /[ASTa-df-y]/.test(d) ? sizes.reduce((a, b) => a + b, 0) : Math.max(...sizes);
  return [-radius, -radius, radius, radius];
}

function pathBounds({ d, x, y, scale }: PathItem, pad: number): Rect {
  if (pathExtents.size > MAX_CACHED_PATHS) pathExtents.clear();
  const box = pathExtents.get(d) ?? pointBounds(findPathExtent(d));
  pathExtents.set(d, box);
  return padded(x + box.x * scale, y + box.y * scale, box.w * scale, box.h * scale, pad);
}

const padded = (x: number, y: number, w: number, h: number, pad: number): Rect => ({
  x: Math.min(x, x + w) - pad,
  y: Math.min(y, y + h) - pad,
  w: Math.abs(w) + 2 * pad,
  h: Math.abs(h) + 2 * pad,
});

/** Returns a rectangle that contains everything the item paints. */
export function itemBounds(item: DisplayItem): Rect {
  const pad = MARGIN_PX + ('width' in item ? (item.width ?? 0) / 2 : 0);
  switch (item.kind) {
    case 'lines':
    case 'poly':
    case 'tail': {
      const { x, y, w, h } = pointBounds(item.points);
      return padded(x, y, w, h, pad);
    }
    case 'circle':
      return padded(item.x, item.y, 0, 0, item.r + pad);
    case 'path':
      return pathBounds(item, pad);
    case 'text': {
      // Accents, descenders and overhangs extend beyond the em box.
      const { x, y, w, size, align } = item;
      return padded(x - w * ALIGN_SHARES[align], y - size, w, size, size / 2 + pad);
    }
    case 'sprite': {
      const { x, y, w, h } = item.items.map(itemBounds).reduce(union);
      return padded(item.x + x, y, w, h, pad);
    }
    default:
      return padded(item.x, item.y, item.w, item.h, pad);
  }
}

function union(a: Rect, b: Rect): Rect {
  const x = Math.min(a.x, b.x);
  const y = Math.min(a.y, b.y);
  return { x, y, w: Math.max(a.x + a.w, b.x + b.w) - x, h: Math.max(a.y + a.h, b.y + b.h) - y };
}

/** Returns a few rectangles that together cover the items. They may overlap. */
export function coveringRegions(items: readonly DisplayItem[]): readonly Rect[] {
  let regions: Rect[] = [];
  for (const item of items) {
    const bounds = itemBounds(item);
    const k = regions.findIndex((region) => overlaps(region, bounds));
    const overlapped = regions[k];
    if (overlapped) regions[k] = union(overlapped, bounds);
    else if (regions.push(bounds) > MAX_REGIONS) regions = [regions.reduce(union)];
  }
  return regions;
}

/**
 * Returns the items that were added, removed, changed or reordered between two display lists. Both
 * lists paint the same pixels outside the bounds of these items.
 */
export function changedItems(
  before: readonly DisplayItem[],
  after: readonly DisplayItem[],
): readonly DisplayItem[] {
  if (before === after) return [];
  const changed: DisplayItem[] = [];
  let next = 0;
  for (const item of after) {
    let k = next;
    while (k < before.length && before[k]?.id !== item.id) k++;
    const previous = before[k];
    if (previous && deepEqual(previous, item)) {
      if (k > next) changed.push(...before.slice(next, k));
      next = k + 1;
    } else changed.push(item);
  }
  return changed.concat(before.slice(next));
}
