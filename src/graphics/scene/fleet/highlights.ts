import type { Pen } from '../drawing/pen.ts';
import { cellOfGroup, type HexCell } from './hex-grid.ts';
import type { FleetCursor, FleetLayout } from './layout.ts';
import {
  CLOSED_OUTLINE_PATH,
  COMPACT_HEXAGON,
  DETAILED_HEXAGON,
  sectorsPath,
  UNIT_RADIUS,
} from './shapes.ts';

/** Draws the hover, selection and cursor outlines on top of the hexagons. */
export function drawFleetHighlights(pen: Pen, layout: FleetLayout): void {
  drawBlastRadius(pen, layout);
  const { selected, cursor } = layout.options;
  if (selected?.kind === 'group')
    drawFocusOutline(pen, layout, 'selected', { group: Number(selected.id), slotIndex: null });
  const segment = selected?.kind === 'segment' ? cursorOfSegment(layout, selected.id) : null;
  if (segment) drawFocusOutline(pen, layout, 'selected', segment);
  if (cursor) drawFocusOutline(pen, layout, 'cursor', cursor);
}

/** Returns the group and slot of a simulated segment, or null if no segment has that ID. */
function cursorOfSegment({ fleet }: FleetLayout, id: string): FleetCursor | null {
  const group = Number(id.slice(0, id.indexOf('/')));
  const slotIndex = fleet
    .groupView(group)
    ?.places.findIndex(({ segment, replacement }) => segment === id || replacement?.segment === id);
  return slotIndex === undefined || slotIndex < 0 ? null : { group, slotIndex };
}

/**
 * Outlines every segment on the highlighted storage nodes. If the sectors are too small to see,
 * outlines their groups instead.
 */
function drawBlastRadius(pen: Pen, layout: FleetLayout): void {
  const { options, detail } = layout;
  if (options.hosts.size === 0) return;
  for (const [group, mask] of hostedSlotMasks(layout)) {
    const cell = cellOfGroup(layout.grid, group);
    if (!isCellVisible(layout, cell)) continue;
    const at = [cell.x, cell.y, layout.grid.r / UNIT_RADIUS] as const;
    const d =
      detail === 'texture' ? CLOSED_OUTLINE_PATH : sectorsPath(mask, SHAPE_BY_DETAIL[detail]);
    pen.path(`carried ${group}`, 'frame', d, at, {
      stroke: pen.colors.text,
      width: STROKE_WIDTH_BY_DETAIL[detail],
    });
  }
}

const SHAPE_BY_DETAIL = {
  names: DETAILED_HEXAGON,
  count: COMPACT_HEXAGON,
  texture: COMPACT_HEXAGON,
} as const;
const STROKE_WIDTH_BY_DETAIL = { names: 3, count: 2, texture: 1.25 } as const;

/** Returns, for each group, a bitmask of the slots that the highlighted storage nodes hold. */
function hostedSlotMasks({ fleet, options }: FleetLayout): ReadonlyMap<number, number> {
  const isHighlighted = Uint8Array.from(fleet.hosts, ({ id }) => (options.hosts.has(id) ? 1 : 0));
  const masks = new Map<number, number>();
  for (let at = 0; at < fleet.hostIndexes.length; at++) {
    if (fleet.statusCodes[at] === 0 || isHighlighted[fleet.hostIndexes[at] ?? 0] === 0) continue;
    const group = Math.floor(at / 6);
    masks.set(group, (masks.get(group) ?? 0) | (1 << (at % 6)));
  }
  return masks;
}

const isCellVisible = ({ size, grid: { r } }: FleetLayout, { x, y }: HexCell): boolean =>
  x > -r && x < size.widthPx + r && y > -r && y < size.heightPx + r;

function drawFocusOutline(
  pen: Pen,
  layout: FleetLayout,
  name: 'selected' | 'cursor',
  { group, slotIndex }: FleetCursor,
): void {
  const { grid, detail, fleet } = layout;
  if (group >= fleet.groupCount) return;
  const cell = cellOfGroup(grid, group);
  const stroke = name === 'cursor' ? pen.colors.focus : pen.colors.selected;
  const at = [cell.x, cell.y, Math.max(grid.r, 6) / UNIT_RADIUS] as const;
  const isWholeGroup = slotIndex === null || detail === 'texture';
  const d = isWholeGroup
    ? CLOSED_OUTLINE_PATH
    : sectorsPath(1 << slotIndex, SHAPE_BY_DETAIL[detail]);
  pen.path(name, 'frame', d, at, { stroke, width: 2.5 });
}
