import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import { spans } from '../drawing/spans.ts';
import { FINGER_PX, type LayoutMetrics } from './layout-metrics.ts';
import type { HostPlace, LayoutOptions, SegmentLayout, Topology } from './layout-types.ts';

type Host = Topology['hosts'][number];

/** A node's name takes so much of its height; a ruler takes at least, and at most, so much. */
const NAME_PX = { narrow: 26, wide: 28 } as const;
const SIGN_GAP_PX = 8;
const LOG_PX = { min: 16, max: 36 } as const;

/** The copies that are shown: all, or the selected one's and the group's at hand first. */
function shown(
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

/** One ruler below the other, down to the foot of the node. */
function layoutSegments(
  { segments }: Host,
  area: Rect,
  options: LayoutOptions,
): readonly SegmentLayout[] {
  const capacity = Math.floor(area.h / LOG_PX.min);
  const visible = shown(segments, capacity, options);
  const h = Math.min(LOG_PX.max, Math.floor(area.h / Math.max(1, visible.length)));
  const top = bottom(area) - visible.length * h;
  return visible.map((id, k) => ({ id, rect: rect(area.x, top + k * h, area.w, h) }));
}

/** A single ruler stands a little higher than the last of several. */
const footOf = ({ segments }: Host, { node }: LayoutMetrics): number =>
  segments.length > 1 ? Math.min(4, Math.max(0, node - 80)) : Math.max(0, (node - 60) / 4);

/** The sign of power: at the top right, or on a phone below the ruler, where that leaves the room. */
function powerIn(box: Rect): Rect | null {
  if (!isSmall(box))
    return rect(right(box) - FINGER_PX, box.y, FINGER_PX, Math.min(FINGER_PX, box.h));
  return box.h < 2 * FINGER_PX ? null : rect(box.x, bottom(box) - FINGER_PX, box.w, FINGER_PX);
}

const isSmall = ({ w }: Rect): boolean => w < 2 * FINGER_PX;

/** Between its name and its foot. */
function logsIn(host: Host, box: Rect, power: Rect | null, m: LayoutMetrics): Rect {
  const top = box.y + NAME_PX[isSmall(box) ? 'narrow' : 'wide'];
  const foot = power && isSmall(box) ? power.y + SIGN_GAP_PX : bottom(box) - footOf(host, m);
  return rect(box.x, top, box.w, Math.max(0, foot - top));
}

/** Where wires come in: from above, or into the side that looks to the gap they run down. */
function inletOf(box: Rect, row: number, aside: 1 | -1, gap: number) {
  if (row === 0) return { inlet: { x: Math.round(box.x + box.w / 2), y: box.y }, tray: null };
  const edge = aside > 0 ? right(box) : box.x;
  const inlet = { x: edge, y: box.y + Math.min(24, Math.round(box.h / 2)) };
  return { inlet, tray: edge + aside * (gap / 2 - Math.min(4, gap / 4)) };
}

/** Places a zone's nodes row by row, in the order given. */
export function placeNodes(
  hosts: readonly Host[],
  band: Rect,
  m: LayoutMetrics,
  options: LayoutOptions,
): readonly HostPlace[] {
  const across = spans(band.x + m.pad, band.w - 2 * m.pad, m.nodeCols, m.gap);
  return hosts.map((host, k) => {
    const [col, row] = [k % m.nodeCols, Math.floor(k / m.nodeCols)];
    const { at, size } = across[col] ?? { at: band.x, size: band.w };
    const box = rect(at, m.nodesY + row * (m.node + m.rowGap), size, m.node);
    const power = powerIn(box);
    const visibleSegments = layoutSegments(host, logsIn(host, box, power, m), options);
    const aside = col % 2 === 0 && across[col + 1] ? 1 : -1;
    return {
      id: host.id,
      az: host.az,
      rect: box,
      power,
      segments: host.segments,
      visibleSegments,
      col,
      row,
      ...inletOf(box, row, aside, m.gap),
    };
  });
}
