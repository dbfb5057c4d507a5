/**
 * Places the storage nodes as tiles. The zones and the instances keep the places that they have
 * beside rows. Each pair of tile rows shares an aisle, in which the wires run.
 */
import { greatest, range } from 'd3-array';
import type { Rect } from '../../drawing/display-list.ts';
import { clamp, rect, right } from '../../drawing/geometry.ts';
import { layoutCluster } from '../layout/layout.ts';
import type { ClusterLayout, ClusterShape, NodePlace } from '../layout/types.ts';
import { type Aisle, createTileRouter } from './routes.ts';

/** The width of a name such as “A16”, a power icon and a menu. */
const MIN_ICON_TILE = { w: 68, h: 40 };
const MAX_TILE = { w: 132, h: 84 };

interface Grid {
  readonly columns: number;
  readonly rows: number;
  readonly w: number;
  readonly h: number;
  readonly gapPx: number;
  readonly aislePx: number;
}

function gridOf(count: number, rows: number, { w, h }: Rect): Grid {
  const columns = Math.ceil(count / rows);
  const gapPx = clamp(Math.round(w / columns / 16), 1.5, 8);
  const pairs = Math.ceil(rows / 2);
  const aislePx = clamp(Math.round((h / pairs) * 0.165), 4, 28);
  return {
    columns,
    rows,
    gapPx,
    aislePx,
    w: Math.min(MAX_TILE.w, (w + gapPx) / columns - gapPx),
    h: Math.min(MAX_TILE.h, Math.floor((h - pairs * aislePx - (pairs - 1) * gapPx) / rows)),
  };
}

/** Returns the grid whose tiles have the longest short side. A name needs a little more width. */
const bestGrid = (count: number, space: Rect): Grid =>
  greatest(
    range(1, 11).map((rows) => gridOf(count, rows, space)),
    ({ w, h }) => Math.min(w / 1.1, h),
  ) ?? gridOf(count, 1, space);

function placeTile(id: string, box: Rect, hasMenu: boolean): NodePlace {
  const { x, y, w, h } = box;
  const hasIcons = w >= MIN_ICON_TILE.w && h >= MIN_ICON_TILE.h;
  const [padPx, linePx] = hasIcons ? [6, 21] : [w < 34 ? 2 : 4, Math.min(14, h)];
  const lineY = y + linePx / 2 + 1;
  return {
    id,
    kind: 'node',
    box,
    isOpen: false,
    name: rect(x + padPx, y + 1, hasIcons ? 28 : w - padPx - 1, linePx),
    namePx: hasIcons ? 13 : 12,
    note: null,
    power: hasIcons ? { x: x + 41, y: lineY } : null,
    magnifier: null,
    menu: hasIcons && hasMenu ? { x: x + w - 13, y: lineY } : null,
    logY: y + h / 2,
    record: { w: 0, h: 0 },
    disk: rect(x + padPx, y + linePx + 1, w - 2 * padPx, h - linePx - 1 - Math.min(padPx, 4)),
  };
}

function placeZone(ids: readonly string[], band: Rect, x: number, grid: Grid) {
  const { columns, rows, w, h, gapPx, aislePx } = grid;
  const pairs = Math.ceil(rows / 2);
  const top = band.y + Math.round((band.h - rows * h - pairs * aislePx - (pairs - 1) * gapPx) / 2);
  return ids.map((id, k) => {
    const [row, column] = [Math.floor(k / columns), k % columns];
    const pairY = top + Math.floor(row / 2) * (2 * h + aislePx + gapPx);
    const isAbove = row % 2 === 0;
    const box = rect(Math.round(x + column * (w + gapPx)), pairY, Math.floor(w), h);
    const aisle: Aisle = { y: pairY + h, h: aislePx, isAbove, column };
    return { id, box: isAbove ? box : { ...box, y: pairY + h + aislePx }, aisle };
  });
}

export function layoutTiles(shape: ClusterShape, area: Rect, hasMenus: boolean): ClusterLayout {
  const zones = shape.zones.map((zone) => ({ ...zone, nodes: [] }));
  const bare = layoutCluster({ ...shape, zones }, area);
  const { bands, instanceX, instanceW, isNarrow } = bare;
  const nodeX =
    instanceX + instanceW + (isNarrow ? 16 : clamp(Math.round(bands.w * 0.075), 40, 96));
  const nodeW = right(bands) - nodeX - (isNarrow ? 2 : 8);
  const heightPx = Math.min(...bare.zones.map(({ band }) => band.h)) - (isNarrow ? 4 : 10);
  const count = Math.max(...shape.zones.map(({ nodes }) => nodes.length));
  const grid = bestGrid(count, rect(0, 0, nodeW, heightPx));
  const tiles = shape.zones.flatMap(({ nodes }, k) =>
    placeZone(nodes, bare.zones[k]?.band ?? bands, nodeX, grid),
  );
  const aisles = new Map(tiles.map(({ id, aisle }) => [id, aisle]));
  return {
    ...bare,
    nodeX,
    nodeW,
    nodes: new Map(tiles.map(({ id, box }) => [id, placeTile(id, box, hasMenus)])),
    routeToTile: createTileRouter(aisles, shape.wiredIds ?? [], instanceX + instanceW, nodeX),
  };
}
