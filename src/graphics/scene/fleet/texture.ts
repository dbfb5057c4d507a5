import { maxIndex } from 'd3-array';
import type { Point } from '../drawing/display.ts';
import { polar, polygonPath, polylinePath } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { mixed } from '../theme/colour.ts';
import { type Cell, type CellRange, cellX, cellY, groupAt, ROOT_3, spanIn } from './comb.ts';
import type { FleetPlan } from './plan.ts';
import { sectorsPath, TINY, UNIT } from './shapes.ts';

/**
 * Thousands of groups in few strokes: what most of them look like is one woven area, a bar for each row under
 * a net of seams; only those that differ are drawn one by one.
 */
export function drawTexture(pen: Pen, plan: FleetPlan): void {
  const { grid, size } = plan;
  const span = spanIn(grid, size.widthPx, size.heightPx);
  const usual = mostCommonAppearance(plan);
  drawBars(pen, plan, span, usual);
  drawSeams(pen, plan, usual);
  const rows = new Map<string, Cell[]>();
  for (let row = span.fromRow; row < span.toRow; row++)
    for (let column = span.fromColumn; column < span.toColumn; column++) {
      const at = groupAt(grid, row, column);
      const appearance = at < 0 ? usual : appearanceKey(plan, at);
      if (at < 0 || isWoven(appearance, usual)) continue;
      const key = `${row} ${appearance}`;
      const cells = rows.get(key) ?? [];
      rows.set(key, cells);
      cells.push({ at, x: cellX(grid, row, column), y: cellY(grid, row) });
    }
  for (const [key, cells] of rows) drawOdd(pen, plan, key, cells);
  drawRings(pen, plan, [...rows.values()].flat());
}

/** A cell of few pixels whose writes wait is easily passed over: each has a ring, as long as they are few. */
function drawRings(pen: Pen, { fleet, grid: { r } }: FleetPlan, cells: readonly Cell[]): void {
  const waiting = cells.filter(({ at }) => fleet.writesOk[at] === 0);
  if (waiting.length > MAX_RINGS) return;
  for (const { at, x, y } of waiting)
    pen.circle(`waits ${at}`, 'mark', x, y, Math.max(5, r * 1.25), {
      stroke: pen.colors.failText,
      width: 1.5,
    });
}

const MAX_RINGS = 200;

/** What a group looks like, as one number: its places that answer, and its tone. */
const appearanceKey = ({ fleet }: FleetPlan, group: number): number =>
  (fleet.reachableMasks[group] ?? 0) * 8 +
  (fleet.repairingMasks[group] && fleet.writesOk[group] ? HEALING : (fleet.health[group] ?? 0));

/** The tone after those of health. */
const HEALING = 5;

/** Groups that have the usual sectors differ in tone alone, which their bar shows. */
const isWoven = (appearance: number, usual: number): boolean => appearance >> 3 === usual >> 3;

const toneOf = ({ tones, colors }: FleetPlan, appearance: number): string =>
  tones.fill[appearance % 8] ?? colors.page;

function mostCommonAppearance(plan: FleetPlan): number {
  const counts = new Uint32Array(64 * 8);
  for (let group = 0; group < plan.fleet.groupCount; group++) {
    const appearance = appearanceKey(plan, group);
    counts[appearance] = (counts[appearance] ?? 0) + 1;
  }
  return maxIndex(counts);
}

/** A bar for each stretch of a row whose groups have one tone. */
function drawBars(pen: Pen, plan: FleetPlan, span: CellRange, usual: number): void {
  const { grid } = plan;
  const half = (ROOT_3 * grid.r) / 2;
  const pitch = 1.5 * grid.r;
  const appearanceAt = (row: number, column: number): number => {
    const at = column < span.toColumn ? groupAt(grid, row, column) : -1;
    if (at < 0) return -1;
    return isWoven(appearanceKey(plan, at), usual) ? appearanceKey(plan, at) : usual;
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
      pen.rect(`row ${row} ${first}`, 'sector', bar, 0, { fill: barTone(plan, appearance) });
    }
}

/** What many have in common steps back: in full ink it would flicker, and hide those that differ. */
function barTone(plan: FleetPlan, appearance: number): string {
  const [tone, { wire, stage }] = [toneOf(plan, appearance), plan.colors];
  return tone === wire ? tone : mixed(tone, stage, appearance % 8 === HEALING ? 0.25 : 0.55);
}

/** The net that makes hexagons of bars, with the sectors of the usual look that are gone left empty. */
function drawSeams(pen: Pen, { grid, size }: FleetPlan, appearance: number): void {
  const { r } = grid;
  const w = ROOT_3 * r;
  const p = (x: number, y: number): Point => ({ x: x * w, y: y * r });
  const seams =
    polygonPath([p(0, 0.5), p(0.5, 0), p(1, 0.5), p(1, 1.5), p(0.5, 2), p(0, 1.5)], 3) +
    polylinePath([p(0.5, 2), p(0.5, 3)], 3);
  const stroke = { stroke: pen.colors.stage, width: Math.max(0.7, r * 0.16) };
  pen.weave(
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
        { d: seams, ...stroke },
      ],
    },
  );
}

/** Sectors of the cells that a tile shows: one whole, and the quarters of four others. */
function downSectorsPath(mask: number, r: number, w: number): string {
  const middles = [
    [w / 2, r],
    [0, 2.5 * r],
    [w, 2.5 * r],
    [0, -0.5 * r],
    [w, -0.5 * r],
  ] as const;
  const sector = (slot: number, middle: Point): string =>
    polygonPath([middle, polar(60 * (6 - slot), r, middle), polar(60 * (5 - slot), r, middle)], 3);
  return middles
    .flatMap(([x, y]) =>
      [0, 1, 2, 3, 4, 5]
        .filter((slot) => ((mask >> slot) & 1) === 1)
        // Slots run counter-clockwise from the top.
        .map((slot) => sector(slot, { x, y })),
    )
    .join('');
}

/** Groups of one row that are alike and unlike most: the mark itself, with the sectors that are left. */
function drawOdd(pen: Pen, plan: FleetPlan, key: string, cells: readonly Cell[]): void {
  const appearance = Number(key.slice(key.indexOf(' ')));
  const { r } = plan.grid;
  const fill = toneOf(plan, appearance);
  const first = cells[0];
  if (first === undefined) return;
  const scale = (r * 1.02) / UNIT;
  const shifted = (path: string): string =>
    cells.map(({ x }) => moved(path, (x - first.x) / scale)).join('');
  const at = [first.x, first.y, scale] as const;
  pen.path(`ground ${key}`, 'sector', shifted(FULL_CELL_PATH), at, { fill: plan.colors.stage });
  pen.path(`odd ${key}`, 'sector', shifted(sectorsPath(appearance >> 3, TINY) || RING), at, {
    fill,
  });
}

const FULL_CELL_PATH = sectorsPath(63, { ...TINY, r: 99 });
/** A group of which nobody answers. */
const RING = 'M-30 0L0 -30L30 0L0 30Z';

/** Path data of absolute moves and lines, moved sideways. */
const moved = (path: string, by: number): string =>
  by === 0
    ? path
    : path.replace(
        /([ML])(-?[\d.]+) /g,
        (_, command: string, x: string) => `${command}${(Number(x) + by).toFixed(2)} `,
      );
