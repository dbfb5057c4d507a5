import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import { splitIntoSpans } from '../drawing/spans.ts';
import { type LayoutMetrics, TOUCH_TARGET_PX } from './layout-metrics.ts';
import type { HostLayout, LayoutOptions, LayoutTopology, SegmentLayout } from './layout-types.ts';

type Host = LayoutTopology['hosts'][number];

/**
 * The height reserved for a node's name. `TRACK_HEIGHT_PX` bounds the height of each log track
 * below it.
 */
const NAME_HEIGHT_PX = { narrow: 26, wide: 28 } as const;
const POWER_BUTTON_GAP_PX = 8;
const TRACK_HEIGHT_PX = { min: 16, max: 36 } as const;

/**
 * Returns the segments to show. If they do not all fit, prefers the selected segment and then the
 * focused group's.
 */
function visibleSegments(
  segments: readonly SegmentId[],
  capacity: number,
  { focusGroup, selected }: LayoutOptions,
): readonly SegmentId[] {
  if (segments.length <= capacity) return segments;
  const rank = (id: SegmentId): number =>
    id === selected ? 0 : id.startsWith(`${focusGroup}/`) ? 1 : 2;
  const visibleIds = new Set([...segments].sort((a, b) => rank(a) - rank(b)).slice(0, capacity));
  return segments.filter((id) => visibleIds.has(id));
}

/** Stacks the segments' log tracks vertically, aligned to the bottom of the area. */
function layoutSegments(
  { segments }: Host,
  area: Rect,
  options: LayoutOptions,
): readonly SegmentLayout[] {
  const capacity = Math.floor(area.h / TRACK_HEIGHT_PX.min);
  const visible = visibleSegments(segments, capacity, options);
  const h = Math.min(TRACK_HEIGHT_PX.max, Math.floor(area.h / Math.max(1, visible.length)));
  const top = bottom(area) - visible.length * h;
  return visible.map((id, k) => ({ id, rect: rect(area.x, top + k * h, area.w, h) }));
}

/**
 * Returns the padding below a node's log tracks. A single track gets more padding than a stack of
 * them.
 */
const bottomPadding = ({ segments }: Host, { node }: LayoutMetrics): number =>
  segments.length > 1 ? Math.min(4, Math.max(0, node - 80)) : Math.max(0, (node - 60) / 4);

/**
 * Returns the bounds of a node's power button: at the top right, or along the bottom of a narrow
 * node. Null if a narrow node is also too short for one.
 */
function powerButtonRect(box: Rect): Rect | null {
  if (!isSmall(box))
    return rect(
      right(box) - TOUCH_TARGET_PX,
      box.y,
      TOUCH_TARGET_PX,
      Math.min(TOUCH_TARGET_PX, box.h),
    );
  return box.h < 2 * TOUCH_TARGET_PX
    ? null
    : rect(box.x, bottom(box) - TOUCH_TARGET_PX, box.w, TOUCH_TARGET_PX);
}

const isSmall = ({ w }: Rect): boolean => w < 2 * TOUCH_TARGET_PX;

/**
 * Returns the area for a node's log tracks, between its name and its bottom padding or power
 * button.
 */
function trackArea(host: Host, box: Rect, power: Rect | null, metrics: LayoutMetrics): Rect {
  const top = box.y + NAME_HEIGHT_PX[isSmall(box) ? 'narrow' : 'wide'];
  const bottomY =
    power && isSmall(box)
      ? power.y + POWER_BUTTON_GAP_PX
      : bottom(box) - bottomPadding(host, metrics);
  return rect(box.x, top, box.w, Math.max(0, bottomY - top));
}

/**
 * Returns where wires enter a node: at the top in the first row, and otherwise at the side facing
 * the gap between columns.
 */
function wireEntry(box: Rect, row: number, side: 1 | -1, gap: number) {
  if (row === 0)
    return { wireEntry: { x: Math.round(box.x + box.w / 2), y: box.y }, wireGapX: null };
  const edge = side > 0 ? right(box) : box.x;
  const wireEntry = { x: edge, y: box.y + Math.min(24, Math.round(box.h / 2)) };
  return { wireEntry, wireGapX: edge + side * (gap / 2 - Math.min(4, gap / 4)) };
}

/** Places a zone's nodes row by row, in the order given. */
export function layoutNodes(
  hosts: readonly Host[],
  band: Rect,
  metrics: LayoutMetrics,
  options: LayoutOptions,
): readonly HostLayout[] {
  const columns = splitIntoSpans(
    band.x + metrics.pad,
    band.w - 2 * metrics.pad,
    metrics.nodeCols,
    metrics.gap,
  );
  return hosts.map((host, k) => {
    const [col, row] = [k % metrics.nodeCols, Math.floor(k / metrics.nodeCols)];
    const { at, size } = columns[col] ?? { at: band.x, size: band.w };
    const box = rect(
      at,
      metrics.nodesY + row * (metrics.node + metrics.rowGap),
      size,
      metrics.node,
    );
    const powerButton = powerButtonRect(box);
    const visibleSegments = layoutSegments(
      host,
      trackArea(host, box, powerButton, metrics),
      options,
    );
    const side = col % 2 === 0 && columns[col + 1] ? 1 : -1;
    return {
      id: host.id,
      az: host.az,
      rect: box,
      powerButton,
      segments: host.segments,
      visibleSegments,
      col,
      row,
      ...wireEntry(box, row, side, metrics.gap),
    };
  });
}
