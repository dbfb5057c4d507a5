/** Chooses the rows and columns of a zone's tiles by what a tile can show, and divides a tile. */
import { range } from 'd3-array';
import type { Rect } from '../../drawing/display-list.ts';
import { clamp, rect } from '../../drawing/geometry.ts';
import type { NodePlace } from '../layout/types.ts';
import { MIN_TARGET_PX } from '../menus/boxes.ts';
import { fitsNumber, fitsSquares } from './squares.ts';

/** The size for a name such as “A16”, a power icon and a menu, and the size without the menu. */
const MIN_MENU_TILE = { w: 66, h: 36 };
const MIN_POWER_TILE = { w: 46, h: 34 };
const MAX_TILE = { w: 132, h: 84 };
/** A narrower tile has no space for a name. */
const MIN_NAMED_PX = 16;
/** A lower tile has its copies beside its name. */
const MIN_STACKED_PX = 19;
const MAX_ROWS = 10;

export type Grid = ReturnType<typeof gridOf>;

type TileParts = Pick<NodePlace, 'name' | 'namePx' | 'power'> &
  Required<Pick<NodePlace, 'menu'>> & { readonly disk: Rect };

export function divideTile({ x, y, w, h }: Rect): TileParts {
  if (w >= MIN_MENU_TILE.w && h >= MIN_MENU_TILE.h)
    return {
      name: rect(x + 6, y + 1, 26, 20),
      namePx: 13,
      power: { x: x + 39, y: y + 11 },
      menu: { x: x + w - 12, y: y + 12 },
      disk: rect(x + 6, y + 20, w - 12, h - 24),
    };
  const small = { namePx: 12, power: null, menu: null };
  if (h < MIN_STACKED_PX) {
    const diskW = w < 54 ? 6 : w - 31;
    const disk = rect(x + w - diskW - 2, y + 1, diskW, h - 2);
    return { ...small, name: rect(x + 2, y, w - diskW - 7, h), disk };
  }
  const [padPx, linePx] = [w < 34 ? 2 : 4, h < 34 ? 12 : 14];
  const hasPower = w >= MIN_POWER_TILE.w && h >= MIN_POWER_TILE.h;
  return {
    ...small,
    name: rect(x + padPx, y + 1, hasPower ? 26 : w - padPx - 1, linePx),
    power: hasPower ? { x: x + w - 9, y: y + 8 } : null,
    disk: rect(x + padPx, y + linePx + 1, w - 2 * padPx, h - linePx - 3),
  };
}

/** `aisleShare` is the share of the height that the wires get. */
function gridOf(count: number, rows: number, w: number, h: number, aisleShare: number) {
  const columns = Math.ceil(count / rows);
  const gapPx = clamp(Math.round(w / columns / 16), 1.5, 8);
  const pairs = Math.ceil(rows / 2);
  const aislePx = clamp(Math.round((h / pairs) * aisleShare), 4, 28);
  return {
    columns,
    rows,
    gapPx,
    aislePx,
    w: Math.min(MAX_TILE.w, (w + gapPx) / columns - gapPx),
    h: Math.min(MAX_TILE.h, Math.floor((h - pairs * aislePx - (pairs - 1) * gapPx) / rows)),
  };
}

/** Ranks a grid by what its tiles offer. Each quality outweighs all those after it. */
function rankOf({ w, h }: Grid): number {
  if (w < MIN_NAMED_PX) return 0;
  const { disk, menu } = divideTile(rect(0, 0, Math.floor(w), h));
  const hasSquares = fitsSquares(disk);
  const isTouchable = Math.min(w, h) >= MIN_TARGET_PX;
  const qualities = [hasSquares || fitsNumber(disk), isTouchable, hasSquares, menu !== null];
  return qualities.reduce((rank, has) => 2 * rank + Number(has), 0);
}

/** A name needs a little more width than height. */
const shortSide = ({ w, h }: Grid): number => Math.min(w / 1.1, h);

/** The aisles and the band's margin shrink only if the tiles then show more. */
export function chooseGrid(count: number, w: number, bandPx: number, marginPx: number): Grid {
  const grids = range(1, MAX_ROWS + 1).map((rows) => {
    const roomy = gridOf(count, rows, w, bandPx - marginPx, 0.165);
    const tight = gridOf(count, rows, w, bandPx - marginPx / 2, 0.1);
    return rankOf(tight) > rankOf(roomy) ? tight : roomy;
  });
  return grids.reduce((best, grid) =>
    (rankOf(grid) - rankOf(best) || shortSide(grid) - shortSide(best)) > 0 ? grid : best,
  );
}
