import { clamp } from '../drawing/geometry.ts';
import type { ClusterTopology, LayoutSize } from './layout-types.ts';

/** The least size of what a finger presses, and of what a mouse does. */
export const TOUCH_TARGET_PX = 44;
export const MOUSE_TARGET_PX = 24;

/** The distances of each size of stage, from its top down. */
const SIZE_PRESETS = {
  phone: {
    zoneGap: 5,
    pad: 4,
    gap: 4,
    tray: 6,
    /** Middle of the instances' row, their height, and widths of the lead and of others. */
    rowY: 106,
    capsule: 38,
    lead: 112,
    other: 84,
    /** From the row to the top of the hexagon, and how large that is. */
    drop: 30,
    r: 50,
    /** From an instance up to its client. */
    client: 21,
    node: 104,
    /** Where there are several rows of them. */
    nodes: 66,
    foot: 30,
  },
  flat: {
    zoneGap: 8,
    pad: 8,
    gap: 8,
    tray: 16,
    rowY: 62,
    capsule: 28,
    lead: 116,
    other: 92,
    drop: 18,
    r: 28,
    client: 12,
    node: 46,
    nodes: 46,
    foot: 8,
  },
  low: {
    zoneGap: 8,
    pad: 16,
    gap: 8,
    tray: 20,
    rowY: 86,
    capsule: 44,
    lead: 156,
    other: 120,
    drop: 34,
    r: 84,
    client: 20,
    node: 84,
    nodes: 76,
    foot: 34,
  },
  tall: {
    zoneGap: 8,
    pad: 16,
    gap: 8,
    tray: 20,
    rowY: 108,
    capsule: 50,
    lead: 156,
    other: 120,
    drop: 44,
    r: 100,
    client: 32,
    node: 100,
    nodes: 92,
    foot: 52,
  },
} as const;

type SizePresetName = keyof typeof SIZE_PRESETS;

/** Every distance of a layout, decided once from the viewport and the numbers of things. */
export interface LayoutMetrics
  extends Readonly<Record<keyof (typeof SIZE_PRESETS)['tall'], number>> {
  readonly narrow: boolean;
  readonly zoneWidth: number;
  readonly nodeCols: number;
  readonly nodeRows: number;
  readonly rowGap: number;
  readonly nodesY: number;
}

const NARROW_WIDTH_PX = 600;
const FLAT_HEIGHT_PX = 300;
const TALL_HEIGHT_PX = 600;
/** With less height a phone's nodes have no room for their sign of power. */
const COMPACT_HEIGHT_PX = 420;
/** Between the hexagon and the nodes messages have to be seen. */
const MIN_MESSAGE_GAP_PX = 56;
const COMPACT_MESSAGE_GAP_PX = 28;
const COMPACT_NODE_PX = 48;
const MIN_HEXAGON_RADIUS_PX = 18;
/** There everything stands closer. */
const COMPACT_OVERRIDES = { foot: 14, drop: 24 } as const;

function chooseSizePreset({ widthPx, heightPx }: LayoutSize): SizePresetName {
  if (heightPx < FLAT_HEIGHT_PX) return 'flat';
  if (widthPx < NARROW_WIDTH_PX) return 'phone';
  return heightPx < TALL_HEIGHT_PX ? 'low' : 'tall';
}

/** Two nodes side by side, as a group has its copies, and more only where rows would be too low. */
function chooseNodeGrid(count: number, width: number, height: number, gap: number, rowGap: number) {
  const maxCols = Math.max(1, Math.floor((width + gap) / (TOUCH_TARGET_PX + gap)));
  const rowsIn = (cols: number): number => Math.ceil(count / cols);
  let cols = Math.min(2, count, maxCols);
  while (cols < maxCols && rowsIn(cols) * (TOUCH_TARGET_PX + rowGap) - rowGap > height) cols++;
  return { cols: Math.max(1, cols), rows: Math.max(1, rowsIn(Math.max(1, cols))) };
}

/** What stands in the fullest zone. */
function maxNodesPerZone({ zones, hosts }: ClusterTopology): number {
  return Math.max(1, ...zones.map((az) => hosts.filter((host) => host.az === az).length));
}

export function computeLayoutMetrics(
  topology: ClusterTopology,
  viewport: LayoutSize,
): LayoutMetrics {
  const { widthPx, heightPx } = viewport;
  const name = chooseSizePreset(viewport);
  const isCompact = name === 'phone' && heightPx < COMPACT_HEIGHT_PX;
  const size = { ...SIZE_PRESETS[name], ...(isCompact ? COMPACT_OVERRIDES : {}) };
  const narrow = widthPx < NARROW_WIDTH_PX;
  const zoneWidth = Math.floor((widthPx - 2 * size.zoneGap) / 3);
  const inner = zoneWidth - 2 * size.pad;
  const rowGap = narrow || name === 'flat' ? 4 : 12;
  const top = size.rowY + size.drop;
  const availableHeight =
    heightPx - size.foot - top - 2 * MIN_HEXAGON_RADIUS_PX - COMPACT_MESSAGE_GAP_PX;
  const { cols, rows } = chooseNodeGrid(
    maxNodesPerZone(topology),
    inner,
    availableHeight,
    size.gap,
    rowGap,
  );
  // Above a phone's sheet the group keeps its number, whatever stands below it.
  const nodes = isCompact && rows > 1 ? COMPACT_NODE_PX : size.nodes;
  const ideal = rows > 1 || isCompact ? nodes : size.node;
  const node = clamp(
    Math.floor((availableHeight + rowGap) / rows - rowGap),
    MOUSE_TARGET_PX,
    ideal,
  );
  const nodesY = heightPx - size.foot - rows * (node + rowGap) + rowGap;
  const r = Math.floor((nodesY - MIN_MESSAGE_GAP_PX - top) / 2);
  return {
    ...size,
    narrow,
    zoneWidth,
    nodeCols: cols,
    nodeRows: rows,
    rowGap,
    node,
    nodesY,
    gap: rows > 1 ? size.tray : size.gap,
    r: clamp(r, MIN_HEXAGON_RADIUS_PX, rows > 1 ? Math.min(size.r, 92) : size.r),
  };
}
