import { clamp } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawHexagonPath } from '../lesson-diagrams/group-hexagon.ts';
import { cellOfGroup, type HexCell } from './hex-grid.ts';
import type { FleetCursor, FleetLayout } from './layout.ts';

const SLOTS = [...'abcdef'];

/** Draws the hover, selection and cursor outlines on top of the hexagons. */
export function drawFleetHighlights(
  pen: Pen,
  layout: FleetLayout,
  cells: readonly HexCell[],
): void {
  if (layout.options.hosts.size > 0) drawBlastRadius(pen, layout, cells);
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
function drawBlastRadius(pen: Pen, layout: FleetLayout, cells: readonly HexCell[]): void {
  const { fleet, options, isTexture, grid } = layout;
  const style = { stroke: pen.colors.selected, width: clamp(grid.r / 10, 1.25, 4) };
  for (const cell of cells) {
    const slots = SLOTS.filter((_, k) =>
      options.hosts.has(fleet.segmentAt(cell.group, k)?.host.id ?? ''),
    );
    if (slots.length > 0)
      drawHexagonPath(pen, `carried ${cell.group}`, cell, isTexture ? null : slots, style);
  }
}

function drawFocusOutline(
  pen: Pen,
  layout: FleetLayout,
  name: 'selected' | 'cursor',
  { group, slotIndex }: FleetCursor,
): void {
  const { grid, isTexture, fleet } = layout;
  if (group >= fleet.groupCount) return;
  const cell = cellOfGroup(grid, group);
  const stroke = name === 'cursor' ? pen.colors.focus : pen.colors.selected;
  const slots = slotIndex === null || isTexture ? null : SLOTS.slice(slotIndex, slotIndex + 1);
  drawHexagonPath(pen, name, { ...cell, r: Math.max(cell.r, 6) }, slots, { stroke, width: 3 });
}
