/** Places and draws a node's copies, one square each. */
import { median } from 'd3-array';
import type { CopyState } from '../../../../analysis/cluster/tiles/volume-model.ts';
import type { PaintStyle, Rect } from '../../drawing/display-list.ts';
import { insetRect, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';

const PITCH_PX = { crowded: 4, min: 4.5, max: 17 };
/** Every tile has space for this many copies, so that a repair does not shrink the squares. */
const MIN_CAPACITY = 15;

/** Returns the bounds of a tile's `k`th square. */
export type SquareAt = (area: Rect, k: number) => Rect;

/** Returns null if `count` squares would be too small in `area`. The copies are then counted. */
function fitSquares({ w, h }: Rect, count: number, minPitchPx: number): SquareAt | null {
  const capacity = Math.max(MIN_CAPACITY, count);
  for (let pitch = PITCH_PX.max; pitch >= minPitchPx; pitch -= 0.5) {
    const gapPx = pitch < 8 ? 1 : 2.5;
    const rows = Math.ceil(capacity / Math.floor((w + gapPx) / pitch));
    // Rows of equal length give a tile and its row the same arrangement more often.
    const columns = Math.ceil(capacity / rows);
    const side = pitch - gapPx;
    if (rows > 0 && rows * pitch <= h + gapPx)
      return ({ x, y }, k) =>
        rect(x + (k % columns) * pitch, y + Math.floor(k / columns) * pitch, side, side);
  }
  return null;
}

export const fitsSquares = (area: Rect): boolean => fitSquares(area, 0, PITCH_PX.min) !== null;

/** True if a number of two digits fits. */
export const fitsNumber = ({ w, h }: Rect): boolean => w >= 14 && h >= 9;

/**
 * Returns a function that gives the squares of a tile with `count` copies. All tiles share one size,
 * except that a node on which repairs pile up shrinks only its own.
 */
export function createSquareFitter(area: Rect, counts: readonly number[]) {
  const limit = Math.max(MIN_CAPACITY, 2 * (median(counts) ?? 0));
  const usualCount = Math.max(0, ...counts.filter((count) => count <= limit));
  const usual = fitSquares(area, usualCount, PITCH_PX.min);
  return (count: number): SquareAt | null =>
    usual && count > usualCount ? fitSquares(area, count, PITCH_PX.crowded) : usual;
}

function styleOf(colors: SceneColors, state: CopyState, width: number): PaintStyle {
  const hollow = (stroke: string): PaintStyle => ({ fill: colors.card, stroke, width });
  const styles: Readonly<Record<CopyState, PaintStyle>> = {
    idle: { fill: colors.copy },
    awaited: hollow(colors.redoStroke),
    pending: { fill: colors.redo, stroke: colors.redoStroke, width: 1 },
    durable: { fill: colors.ack },
    down: { fill: colors.failStroke },
    destroyed: { ...hollow(colors.failStroke), width: 1, dash: [2, 2] },
    corrupted: { fill: colors.copy, stroke: colors.failStroke, width: 1 },
    'no quorum': hollow(colors.failStroke),
    source: { fill: colors.gossip },
    target: hollow(colors.gossipStroke),
    rebuilt: { fill: colors.gossipStroke, stroke: colors.gossipStroke, width },
    behind: { ...hollow(colors.gossipStroke), dash: [2, 2] },
    new: { fill: colors.text },
  };
  return styles[state];
}

export const isOfWrite = (state: CopyState): boolean =>
  state === 'awaited' || state === 'pending' || state === 'durable';

export function drawSquare(pen: Pen, name: string, state: CopyState, cell: Rect): void {
  const { colors } = pen;
  const isSmall = cell.w < 7;
  // A small square that is worth a look takes the gap around it too.
  const box =
    isSmall && cell.w > 3 && state !== 'idle' && state !== 'down' && state !== 'destroyed'
      ? insetRect(cell, isOfWrite(state) ? -1 : -0.5)
      : cell;
  const width = box.w < 4 ? 0.75 : isSmall ? 1.25 : 1.75;
  pen.rect(name, 'pip', box, box.w / 5, styleOf(colors, state, width));
  const { x, y, w, h } = box;
  if (state === 'rebuilt') {
    const check = [x + w * 0.15, y + h * 0.55, x + w * 0.4, y + h * 0.8, x + w * 0.85, y + h * 0.2];
    pen.poly(`${name}-check`, 'mark', check, { stroke: colors.card, width });
  } else if (state === 'no quorum' || state === 'corrupted')
    pen.lines(`${name}-slash`, 'mark', [x, y + h, x + w, y], { stroke: colors.failStroke, width });
}

/** A picked copy keeps its state's color inside a ring. An idle one has no color to keep. */
export function drawPicked(pen: Pen, name: string, box: Rect, state: CopyState): void {
  const { selected } = pen.colors;
  const isIdle = state === 'idle';
  const style = { stroke: selected, width: 1.75, ...(isIdle && { fill: selected }) };
  const gapPx = isOfWrite(state) ? 2.5 : 1.5;
  pen.rect(name, 'mark', insetRect(box, isIdle ? 0 : -gapPx), box.w / 4, style);
}
