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
 * Thousands of groups in few strokes: what most of them look like is one woven area, a bar for each row under
 * a net of seams; only those that differ are drawn one by one.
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

/** A cell of few pixels whose writes wait is easily passed over: each has a ring, as long as they are few. */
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

/** What a group looks like, as one number: its places that answer, and its tone. */
const appearanceKey = ({ fleet }: FleetLayout, group: number): number =>
  (fleet.reachableMasks[group] ?? 0) * 8 +
  (fleet.repairingMasks[group] && fleet.writesOk[group]
    ? REPAIRING_COLOR_INDEX
    : (fleet.health[group] ?? 0));

/** The tone after those of health. */
const REPAIRING_COLOR_INDEX = 5;

/** Groups that have the usual sectors differ in tone alone, which their bar shows. */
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

/** A bar for each stretch of a row whose groups have one tone. */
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
      // The overlap hides the hairline that two edges at broken pixels leave.
      const bar = { x, y, w: 2 * half * (column - first), h: pitch + 0.5 };
      pen.rect(`row ${row} ${first}`, 'sector', bar, 0, { fill: barColor(layout, appearance) });
    }
}

/** What many have in common steps back: in full ink it would flicker, and hide those that differ. */
function barColor(layout: FleetLayout, appearance: number): string {
  const [color, { wire, stage }] = [appearanceColor(layout, appearance), layout.colors];
  return color === wire
    ? color
    : mixColors(color, stage, appearance % 8 === REPAIRING_COLOR_INDEX ? 0.25 : 0.55);
}

/** The net that makes hexagons of bars, with the sectors of the usual look that are gone left empty. */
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
      // What is laid from the middle is nowhere far from its place.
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

/** Sectors of the cells that a tile shows: one whole, and the quarters of four others. */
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
        // Slots run counter-clockwise from the top.
        .map((slot) => sector(slot, { x, y })),
    )
    .join('');
}

/** Groups of one row that are alike and unlike most: the mark itself, with the sectors that are left. */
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
/** A group of which nobody answers. */
const ALL_DOWN_PATH = 'M-30 0L0 -30L30 0L0 30Z';

/** Path data of absolute moves and lines, moved sideways. */
const translatePathX = (path: string, dx: number): string =>
  dx === 0
    ? path
    : path.replace(
        /([ML])(-?[\d.]+) /g,
        (_, command: string, x: string) => `${command}${(Number(x) + dx).toFixed(2)} `,
      );
