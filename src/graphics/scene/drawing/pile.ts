/** Draws a pile of redo records as bricks, in any box. */
import type { Pile } from '../../../analysis/failover/model.ts';
import { blend } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { Rect } from './display-list.ts';
import { bottom, clamp, rect } from './geometry.ts';
import type { Pen } from './pen.ts';

/** The size of a brick with its gap. Piles that share a grid can be compared by eye. */
export interface BrickGrid {
  readonly pitchX: number;
  readonly pitchY: number;
  readonly recordsPerBrick: number;
}

const MIN_PITCH_PX = 5;
const MAX_PITCH_PX = 12;
const BRICK_ASPECT = 1.4;

const columnsIn = ({ w }: Rect, { pitchX }: BrickGrid): number =>
  Math.max(1, Math.floor(w / pitchX));

const rowsIn = ({ h }: Rect, { pitchY }: BrickGrid): number => Math.max(1, Math.floor(h / pitchY));

/** Returns the largest bricks at which `records` fit in `box`. If none do, a brick holds several. */
export function fitBricks(box: Rect, records: number): BrickGrid {
  for (let pitchY = MAX_PITCH_PX; ; pitchY--) {
    const grid = { pitchX: Math.floor(pitchY * BRICK_ASPECT), pitchY, recordsPerBrick: 1 };
    const recordsPerBrick = Math.ceil(records / (columnsIn(box, grid) * rowsIn(box, grid)));
    if (recordsPerBrick <= 1) return grid;
    if (pitchY === MIN_PITCH_PX) return { ...grid, recordsPerBrick };
  }
}

/** A last, partial brick is drawn whole, so that only an empty pile looks empty. */
export const brickCount = (records: number, { recordsPerBrick }: BrickGrid): number =>
  Math.ceil(records / recordsPerBrick);

/** Returns the bottom left part of `box` that holds `records`. It has `maxRows` rows if they suffice. */
export function pileBounds(box: Rect, grid: BrickGrid, records: number, maxRows: number): Rect {
  const bricks = brickCount(records, grid);
  const rows = Math.min(maxRows, rowsIn(box, grid));
  const columns = clamp(Math.ceil(bricks / rows), 1, columnsIn(box, grid));
  const h = Math.min(Math.ceil(bricks / columns), rowsIn(box, grid)) * grid.pitchY;
  return rect(box.x, bottom(box) - h, columns * grid.pitchX, h);
}

export function brickSize({ pitchX, pitchY }: BrickGrid) {
  const gapPx = pitchY >= 8 ? 2 : 1;
  return { w: pitchX - gapPx, h: pitchY - gapPx };
}

/** Each row is one dashed line, so a pile costs one item however many bricks it has. */
export function drawBricks(
  pen: Pen,
  name: string,
  box: Rect,
  grid: BrickGrid,
  [from, to]: readonly [number, number],
  stroke: string,
): void {
  const { pitchX, pitchY } = grid;
  const columns = columnsIn(box, grid);
  const { w, h } = brickSize(grid);
  const end = Math.min(to, columns * rowsIn(box, grid));
  const points: number[] = [];
  for (let next = from; next < end;) {
    const [row, column] = [Math.floor(next / columns), next % columns];
    const count = Math.min(columns - column, end - next);
    const x = Math.round(box.x) + column * pitchX;
    const y = Math.round(bottom(box)) - row * pitchY - h / 2;
    points.push(x, y, x + (count - 1) * pitchX + w, y);
    next += count;
  }
  pen.lines(name, 'pip', points, { stroke, width: h, dash: [w, pitchX - w], cap: 'butt' });
}

export const replayedFill = ({ card, ack }: SceneColors): string => blend(card, ack, 0.3);

/** Fills `box` row by row from its floor. Replayed records stay as pale bricks above the rest. */
export function drawPile(pen: Pen, box: Rect, grid: BrickGrid, { records, replayed }: Pile): void {
  const [left, all] = [brickCount(records, grid), brickCount(records + replayed, grid)];
  drawBricks(pen, 'bricks', box, grid, [0, left], pen.colors.ack);
  drawBricks(pen, 'replayed', box, grid, [left, all], replayedFill(pen.colors));
}
