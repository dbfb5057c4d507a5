import { maxIndex } from 'd3-array';
import type { Point } from '../drawing/display-list.ts';
import { polar, polygonPath, polylinePath } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { mixColors } from '../theme/color.ts';
import {
  type CellRange,
  cellX,
  cellY,
  groupAtCell,
  type HexCell,
  SQRT_3,
  visibleCellRange,
} from './hex-grid.ts';
import type { FleetLayout } from './layout.ts';
import { sectorsPath, TINY_HEXAGON, UNIT_RADIUS } from './shapes.ts';

/**
 * Draws thousands of groups with few display items. Groups with the most common appearance are
 * drawn as one bar per row, overlaid with a repeating pattern of cell borders. Only the groups that
 * differ are drawn individually.
 */
export function drawFleetTexture(pen: Pen, layout: FleetLayout): void {
  const { grid, size } = layout;
  const span = visibleCellRange(grid, size.widthPx, size.heightPx);
  const common = maxCommonAppearance(layout);
  drawRowBars(pen, layout, span, common);
  drawCellBorders(pen, layout, common);
  const rows = new Map<string, HexCell[]>();
  for (let row = span.fromRow; row < span.toRow; row++)
    for (let column = span.fromColumn; column < span.toColumn; column++) {
      const group = groupAtCell(grid, row, column);
      const appearance = group < 0 ? common : appearanceKey(layout, group);
      if (group < 0 || hasSameSectors(appearance, common)) continue;
      const key = `${row} ${appearance}`;
      const cells = rows.get(key) ?? [];
      rows.set(key, cells);
      cells.push({ group, x: cellX(grid, row, column), y: cellY(grid, row) });
    }
  for (const [key, cells] of rows) drawOutlierCells(pen, layout, key, cells);
  drawBlockedRings(pen, layout, [...rows.values()].flat());
}

/**
 * Draws a ring around each group whose writes are blocked, because a tiny cell is easy to miss.
 * Draws none if there are more than `MAX_RINGS`.
 */
function drawBlockedRings(
  pen: Pen,
  { fleet, grid: { r } }: FleetLayout,
  cells: readonly HexCell[],
): void {
  const blocked = cells.filter(({ group }) => fleet.writesOk[group] === 0);
  if (blocked.length > MAX_RINGS) return;
  for (const { group, x, y } of blocked)
    pen.circle(`waits ${group}`, 'mark', x, y, Math.max(5, r * 1.25), {
      stroke: pen.colors.failText,
      width: 1.5,
    });
}

const MAX_RINGS = 200;

/**
 * Packs a group's appearance into one number: the mask of reachable slots, with the color index in
 * the low three bits.
 */
const appearanceKey = ({ fleet }: FleetLayout, group: number): number =>
  (fleet.reachableMasks[group] ?? 0) * 8 +
  (fleet.repairingMasks[group] && fleet.writesOk[group]
    ? REPAIRING_COLOR_INDEX
    : (fleet.health[group] ?? 0));

/** The color index for a group that is being repaired. Indexes 0 to 4 are the health levels. */
const REPAIRING_COLOR_INDEX = 5;

/**
 * True if two appearances have the same reachable slots. They then differ only in color, which the
 * row bars show.
 */
const hasSameSectors = (appearance: number, common: number): boolean =>
  appearance >> 3 === common >> 3;

const appearanceColor = ({ healthColors, colors }: FleetLayout, appearance: number): string =>
  healthColors.fill[appearance % 8] ?? colors.page;

function maxCommonAppearance(layout: FleetLayout): number {
  const counts = new Uint32Array(64 * 8);
  for (let group = 0; group < layout.fleet.groupCount; group++) {
    const appearance = appearanceKey(layout, group);
    counts[appearance] = (counts[appearance] ?? 0) + 1;
  }
  return maxIndex(counts);
}

/** Draws one bar for each run of adjacent groups in a row that have the same color. */
function drawRowBars(pen: Pen, layout: FleetLayout, span: CellRange, common: number): void {
  const { grid } = layout;
  const half = (SQRT_3 * grid.r) / 2;
  const pitch = 1.5 * grid.r;
  const appearanceAt = (row: number, column: number): number => {
    const at = column < span.toColumn ? groupAtCell(grid, row, column) : -1;
    if (at < 0) return -1;
    return hasSameSectors(appearanceKey(layout, at), common) ? appearanceKey(layout, at) : common;
  };
  for (let row = span.fromRow; row < span.toRow; row++)
    for (let column = span.fromColumn; column < span.toColumn; ) {
      const [first, appearance] = [column, appearanceAt(row, column)];
      column++;
      if (appearance < 0) continue;
      while (appearanceAt(row, column) === appearance) column++;
      const [x, y] = [cellX(grid, row, first) - half, cellY(grid, row) - pitch / 2];
      // Bars overlap by half a pixel to hide the hairline that antialiasing leaves between them.
      const bar = { x, y, w: 2 * half * (column - first), h: pitch + 0.5 };
      pen.rect(`row ${row} ${first}`, 'sector', bar, 0, { fill: barColor(layout, appearance) });
    }
}

/**
 * Returns a muted color for a row bar. At full strength, a large area would flicker and hide the
 * groups that differ.
 */
function barColor(layout: FleetLayout, appearance: number): string {
  const [color, { wire, stage }] = [appearanceColor(layout, appearance), layout.colors];
  return color === wire
    ? color
    : mixColors(color, stage, appearance % 8 === REPAIRING_COLOR_INDEX ? 0.25 : 0.55);
}

/**
 * Overlays the bars with a repeating pattern that cuts them into hexagons, and blanks the sectors
 * that are down in the most common appearance.
 */
function drawCellBorders(pen: Pen, { grid, size }: FleetLayout, appearance: number): void {
  const { r } = grid;
  const w = SQRT_3 * r;
  const p = (x: number, y: number): Point => ({ x: x * w, y: y * r });
  const borders =
    polygonPath([p(0, 0.5), p(0.5, 0), p(1, 0.5), p(1, 1.5), p(0.5, 2), p(0, 1.5)], 3) +
    polylinePath([p(0.5, 2), p(0.5, 3)], 3);
  const stroke = { stroke: pen.colors.stage, width: Math.max(0.7, r * 0.16) };
  pen.pattern(
    'seams',
    'sector',
    { x: 0, y: 0, w: size.widthPx, h: size.heightPx },
    {
      // Anchor the pattern at the middle column, to limit how far the tiles can drift from their
      // cells.
      at: { x: cellX(grid, 0, Math.floor(grid.columns / 2)) - w / 2, y: grid.y - r },
      tileW: w,
      tileH: 3 * r,
      parts: [
        { d: downSectorsPath(63 - (appearance >> 3), r, w), fill: pen.colors.stage },
        { d: borders, ...stroke },
      ],
    },
  );
}

/**
 * Returns the path of the sectors in `mask` for the cells in one pattern tile: one whole cell and
 * parts of four others.
 */
function downSectorsPath(mask: number, r: number, w: number): string {
  const centers = [
    [w / 2, r],
    [0, 2.5 * r],
    [w, 2.5 * r],
    [0, -0.5 * r],
    [w, -0.5 * r],
  ] as const;
  const sector = (slot: number, middle: Point): string =>
    polygonPath([middle, polar(60 * (6 - slot), r, middle), polar(60 * (5 - slot), r, middle)], 3);
  return centers
    .flatMap(([x, y]) =>
      [0, 1, 2, 3, 4, 5]
        .filter((slot) => ((mask >> slot) & 1) === 1)
        // Slots run counterclockwise from the top.
        .map((slot) => sector(slot, { x, y })),
    )
    .join('');
}

/**
 * Draws the groups in one row that share an uncommon appearance, as hexagons with only their
 * reachable sectors.
 */
function drawOutlierCells(
  pen: Pen,
  layout: FleetLayout,
  key: string,
  cells: readonly HexCell[],
): void {
  const appearance = Number(key.slice(key.indexOf(' ')));
  const { r } = layout.grid;
  const fill = appearanceColor(layout, appearance);
  const first = cells[0];
  if (first === undefined) return;
  const scale = (r * 1.02) / UNIT_RADIUS;
  const shifted = (path: string): string =>
    cells.map(({ x }) => translatePathX(path, (x - first.x) / scale)).join('');
  const at = [first.x, first.y, scale] as const;
  pen.path(`ground ${key}`, 'sector', shifted(FULL_CELL_PATH), at, { fill: layout.colors.stage });
  pen.path(
    `odd ${key}`,
    'sector',
    shifted(sectorsPath(appearance >> 3, TINY_HEXAGON) || ALL_DOWN_PATH),
    at,
    { fill },
  );
}

const FULL_CELL_PATH = sectorsPath(63, { ...TINY_HEXAGON, r: 99 });
/** The diamond drawn for a group that has no reachable segment. */
const ALL_DOWN_PATH = 'M-30 0L0 -30L30 0L0 30Z';

/** Shifts path data horizontally. The path must consist of absolute move and line commands. */
const translatePathX = (path: string, dx: number): string =>
  dx === 0
    ? path
    : path.replace(
        /([ML])(-?[\d.]+)[ ,]/g,
        (_, command: string, x: string) => `${command}${(Number(x) + dx).toFixed(2)} `,
      );
