import { clamp } from '../drawing/geometry.ts';
import type { LayoutSize, LayoutTopology } from './layout-types.ts';

/**
 * The minimum size of a hit target for touch input. `MOUSE_TARGET_PX` is the minimum for a mouse.
 */
export const TOUCH_TARGET_PX = 44;
export const MOUSE_TARGET_PX = 24;

/** The dimensions of each class of viewport, in pixels, listed from the top of the scene down. */
const SIZE_PRESETS = {
  phone: {
    zoneGap: 5,
    pad: 4,
    gap: 4,
    multiRowGap: 6,
    /** The vertical center of the instance row. */
    rowY: 106,
    instanceHeight: 38,
    writerWidth: 112,
    replicaWidth: 84,
    /**
     * `hexagonOffset` is the distance from the instance row to the top of the hexagon, and `r` is
     * the hexagon's radius.
     */
    hexagonOffset: 30,
    r: 50,
    /** The distance from the top of the writer up to its client. */
    client: 21,
    node: 104,
    /** The height of a node if there are several rows of nodes. `node` applies to a single row. */
    nodes: 66,
    bottomMargin: 30,
  },
  flat: {
    zoneGap: 8,
    pad: 8,
    gap: 8,
    multiRowGap: 16,
    rowY: 62,
    instanceHeight: 28,
    writerWidth: 116,
    replicaWidth: 92,
    hexagonOffset: 18,
    r: 28,
    client: 12,
    node: 46,
    nodes: 46,
    bottomMargin: 8,
  },
  low: {
    zoneGap: 8,
    pad: 16,
    gap: 8,
    multiRowGap: 20,
    rowY: 86,
    instanceHeight: 44,
    writerWidth: 156,
    replicaWidth: 120,
    hexagonOffset: 34,
    r: 84,
    client: 20,
    node: 84,
    nodes: 76,
    bottomMargin: 34,
  },
  tall: {
    zoneGap: 8,
    pad: 16,
    gap: 8,
    multiRowGap: 20,
    rowY: 108,
    instanceHeight: 50,
    writerWidth: 156,
    replicaWidth: 120,
    hexagonOffset: 44,
    r: 100,
    client: 32,
    node: 100,
    nodes: 92,
    bottomMargin: 52,
  },
} as const;

type SizePresetName = keyof typeof SIZE_PRESETS;

/** All dimensions of a layout, computed once from the viewport size and the number of nodes. */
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
/** Below this height, the storage nodes on a phone have no space for a power button. */
const COMPACT_HEIGHT_PX = 420;
/** The minimum gap between the hexagon and the nodes, so that messages in flight are visible. */
const MIN_MESSAGE_GAP_PX = 56;
const COMPACT_MESSAGE_GAP_PX = 28;
const COMPACT_NODE_PX = 48;
const MIN_HEXAGON_RADIUS_PX = 18;
/** Tighter spacing for phones shorter than `COMPACT_HEIGHT_PX`. */
const COMPACT_OVERRIDES = { bottomMargin: 14, hexagonOffset: 24 } as const;

function chooseSizePreset({ widthPx, heightPx }: LayoutSize): SizePresetName {
  if (heightPx < FLAT_HEIGHT_PX) return 'flat';
  if (widthPx < NARROW_WIDTH_PX) return 'phone';
  return heightPx < TALL_HEIGHT_PX ? 'low' : 'tall';
}

/**
 * Returns the grid for an AZ's nodes. Prefers two columns, matching a group's two segments per AZ,
 * and adds columns only if the rows would be too short.
 */
function chooseNodeGrid(count: number, width: number, height: number, gap: number, rowGap: number) {
  const maxCols = Math.max(1, Math.floor((width + gap) / (TOUCH_TARGET_PX + gap)));
  const rowsIn = (cols: number): number => Math.ceil(count / cols);
  let cols = Math.min(2, count, maxCols);
  while (cols < maxCols && rowsIn(cols) * (TOUCH_TARGET_PX + rowGap) - rowGap > height) cols++;
  return { cols: Math.max(1, cols), rows: Math.max(1, rowsIn(Math.max(1, cols))) };
}

function maxNodesPerZone({ zones, hosts }: LayoutTopology): number {
  return Math.max(1, ...zones.map((az) => hosts.filter((host) => host.az === az).length));
}

export function computeLayoutMetrics(
  topology: LayoutTopology,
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
  const top = size.rowY + size.hexagonOffset;
  const availableHeight =
    heightPx - size.bottomMargin - top - 2 * MIN_HEXAGON_RADIUS_PX - COMPACT_MESSAGE_GAP_PX;
  const { cols, rows } = chooseNodeGrid(
    maxNodesPerZone(topology),
    inner,
    availableHeight,
    size.gap,
    rowGap,
  );
  // When a panel leaves little height on a phone, shrink the nodes so that the hexagon stays large
  // enough to show its count.
  const nodes = isCompact && rows > 1 ? COMPACT_NODE_PX : size.nodes;
  const ideal = rows > 1 || isCompact ? nodes : size.node;
  const node = clamp(
    Math.floor((availableHeight + rowGap) / rows - rowGap),
    MOUSE_TARGET_PX,
    ideal,
  );
  const nodesY = heightPx - size.bottomMargin - rows * (node + rowGap) + rowGap;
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
    gap: rows > 1 ? size.multiRowGap : size.gap,
    r: clamp(r, MIN_HEXAGON_RADIUS_PX, rows > 1 ? Math.min(size.r, 92) : size.r),
  };
}
