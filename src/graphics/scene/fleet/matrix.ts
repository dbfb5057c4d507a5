import { center, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorStyles } from '../lesson-diagrams/group-hexagon.ts';
import { appearanceOf } from './hexagons.ts';
import type { FleetCursor, FleetLayout } from './layout.ts';

/** More groups than this do not fit side by side. */
export const MAX_MATRIX_GROUPS = 64;
const ROW_LABEL_WIDTH_PX = 64;
const HEADER_PX = 26;

interface MatrixGrid {
  readonly columnPx: number;
  readonly rowPx: number;
  readonly left: number;
  readonly top: number;
}

function layoutMatrix({ fleet, size }: FleetLayout): MatrixGrid {
  const across = size.widthPx - ROW_LABEL_WIDTH_PX - 16;
  const down = size.heightPx - HEADER_PX - 12;
  return {
    columnPx: Math.min(110, across / fleet.groupCount),
    rowPx: Math.min(34, down / fleet.hosts.length),
    left: ROW_LABEL_WIDTH_PX,
    top: HEADER_PX,
  };
}

/**
 * Draws a matrix with a row per storage node and a column per group, showing which node holds each
 * segment.
 */
export function drawPlacementMatrix(pen: Pen, layout: FleetLayout): void {
  const { fleet, colors } = layout;
  const grid = layoutMatrix(layout);
  const { columnPx, rowPx, left, top } = grid;
  const w = columnPx * fleet.groupCount;
  fleet.hosts.forEach((host, row) => {
    const y = top + row * rowPx;
    const marked = layout.options.hosts.has(host.id);
    const box = { x: left, y, w, h: rowPx };
    if (row % 2 === 0) pen.rect(`row ${host.id}`, 'band', box, 0, { fill: colors.band });
    if (host.downReason) pen.hatch(`down ${host.id}`, box, 0, colors.fail, 0.35);
    pen.text(`name ${host.id}`, host.id, left - 10, y + rowPx / 2 + 4, {
      face: 'name',
      fill: host.downReason ? colors.failText : marked ? colors.selected : colors.text,
      align: 'right',
    });
    if (marked) pen.rect(`marked ${host.id}`, 'frame', box, 3, { stroke: colors.text, width: 2 });
  });
  drawColumnHeaders(pen, layout, grid);
  for (let group = 0; group < fleet.groupCount; group++) {
    const column = rect(left + group * columnPx, top, columnPx, rowPx * fleet.hosts.length);
    if (!fleet.writesOk[group])
      pen.rect(`blocked ${group}`, 'state', column, 0, { fill: colors.fail }, 0.25);
    for (let k = 0; k < 6; k++) drawSegmentCell(pen, layout, grid, group, k);
  }
  drawMatrixCursor(pen, layout, grid);
}

/**
 * Labels the columns with group numbers. If the columns are narrow, labels only every fourth or
 * eighth.
 */
function drawColumnHeaders(
  pen: Pen,
  { fleet, colors }: FleetLayout,
  { columnPx, left, top }: MatrixGrid,
): void {
  const step = columnPx >= 22 ? 1 : columnPx >= 9 ? 4 : 8;
  pen.text('heads', 'PG', left - 10, top - 9, {
    face: 'caption',
    fill: colors.muted,
    align: 'right',
  });
  for (let group = 0; group < fleet.groupCount; group += step)
    pen.text(`head ${group}`, String(group), left + (group + 0.5) * columnPx, top - 9, {
      face: 'figure',
      fill: colors.muted,
      align: 'center',
    });
}

function drawSegmentCell(
  pen: Pen,
  layout: FleetLayout,
  grid: MatrixGrid,
  group: number,
  k: number,
): void {
  const { fleet, colors } = layout;
  const segment = fleet.segmentAt(group, k);
  if (segment === null) return;
  const { columnPx, rowPx, left, top } = grid;
  const row = fleet.hostIndexes[group * 6 + k] ?? 0;
  const gap = Math.min(3, columnPx * 0.15);
  const box = {
    x: left + group * columnPx + gap,
    y: top + row * rowPx + Math.min(4, gap + 1),
    w: columnPx - 2 * gap,
    h: rowPx - 2 * Math.min(4, gap + 1),
  };
  const { text, ...paint } = sectorStyles(colors)[appearanceOf(fleet, group, segment.status)];
  const style = { fill: colors.stage, ...paint };
  pen.rect(`copy ${group} ${segment.slot}`, 'chip', box, Math.min(4, columnPx / 6), style);
  if (columnPx < 14 || rowPx < 14) return;
  const { x, y } = center(box);
  pen.text(`slot ${group} ${k}`, segment.slot, x, y + 4, {
    face: 'caption',
    fill: text,
    align: 'center',
  });
}

function drawMatrixCursor(
  pen: Pen,
  { options, fleet, colors }: FleetLayout,
  grid: MatrixGrid,
): void {
  const { cursor } = options;
  if (cursor === null || cursor.group >= fleet.groupCount) return;
  const x = grid.left + cursor.group * grid.columnPx;
  const columnBox = {
    x,
    y: grid.top - 22,
    w: grid.columnPx,
    h: grid.rowPx * fleet.hosts.length + 22,
  };
  const row = fleet.hostIndexes[cursor.group * 6 + (cursor.slotIndex ?? 0)] ?? 0;
  const cellBox = { x, y: grid.top + row * grid.rowPx, w: grid.columnPx, h: grid.rowPx };
  const box = cursor.slotIndex === null ? columnBox : cellBox;
  pen.rect('cursor', 'frame', box, 3, { stroke: colors.focus, width: 2 });
}

/**
 * Returns the group and slot at a point of the matrix. The slot is null if that row's node holds no
 * segment of the group.
 */
export function matrixCursorAt(layout: FleetLayout, px: number, py: number): FleetCursor | null {
  const { fleet } = layout;
  const { columnPx, rowPx, left, top } = layoutMatrix(layout);
  const group = Math.floor((px - left) / columnPx);
  const row = Math.floor((py - top) / rowPx);
  if (group < 0 || group >= fleet.groupCount || row >= fleet.hosts.length) return null;
  const place = [0, 1, 2, 3, 4, 5].find(
    (k) => fleet.hostIndexes[group * 6 + k] === row && row >= 0,
  );
  return { group, slotIndex: place ?? null };
}
