import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawHoneycombPattern, SQRT_3 } from '../lesson-diagrams/honeycomb.ts';
import type { HexCell } from './hex-grid.ts';
import { cellX } from './hex-grid.ts';
import type { FleetLayout } from './layout.ts';
import { isDegraded } from './layout.ts';

/** With more blocked groups than this, rings would only hide them. */
const MAX_RINGS = 200;

/**
 * Draws thousands of groups with few display items. Neighbors of the same color share one bar,
 * which a repeating pattern of borders cuts into hexagons.
 */
export function drawFleetTexture(
  pen: Pen,
  { fleet, grid, size }: FleetLayout,
  cells: readonly HexCell[],
): void {
  const { fail, failText, page, wire, lineStrong, stage } = pen.colors;
  const colorOf = ({ group }: HexCell): string => {
    if (!fleet.writesOk[group]) return fail;
    if (fleet.repairingMasks[group]) return page;
    return isDegraded(fleet, group) ? lineStrong : wire;
  };
  const [w, h] = [SQRT_3 * grid.r, 1.5 * grid.r];
  let length = 0;
  cells.forEach((cell, i) => {
    const [next, fill] = [cells[i + 1], colorOf(cell)];
    length++;
    if (next?.y === cell.y && next.x - cell.x < 1.5 * w && colorOf(next) === fill) return;
    // Bars overlap by half a pixel to hide the hairline that antialiasing leaves between them.
    const bar = rect(cell.x + w / 2 - length * w, cell.y - h / 2, length * w, h + 0.5);
    pen.rect(`bar ${cell.group}`, 'sector', bar, length === 1 ? w / 2 : 0, { fill });
    length = 0;
  });
  // Anchor the pattern at the middle column, to limit how far the tiles drift from their cells.
  const anchor = { x: cellX(grid, 0, Math.floor(grid.columns / 2)), y: grid.y, r: grid.r };
  const border = { stroke: stage, width: Math.max(1, grid.r * 0.2) };
  drawHoneycombPattern(pen, rect(0, 0, size.widthPx, size.heightPx), anchor, border);
  // A tiny red cell is easy to miss.
  const blocked = cells.filter(({ group }) => !fleet.writesOk[group]);
  const ring = { stroke: failText, width: 2 };
  for (const { group, x, y, r } of blocked.length > MAX_RINGS ? [] : blocked)
    pen.circle(`blocked ${group}`, 'mark', x, y, r + 3, ring);
}
