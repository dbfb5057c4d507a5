/**
 * Places the storage nodes as tiles. The zones and the instances keep the places that they have
 * beside rows. Each pair of tile rows shares an aisle, in which the wires run.
 */
import type { Rect } from '../../drawing/display-list.ts';
import { clamp, rect, right } from '../../drawing/geometry.ts';
import { layoutCluster } from '../layout/layout.ts';
import type { ClusterLayout, ClusterShape, NodePlace } from '../layout/types.ts';
import { chooseGrid, divideTile, type Grid } from './grid.ts';
import { type Aisle, createTileRouter } from './routes.ts';

const placeTile = (id: string, box: Rect, hasMenu: boolean): NodePlace => ({
  id,
  kind: 'node',
  box,
  isOpen: false,
  note: null,
  magnifier: null,
  logY: box.y + box.h / 2,
  record: { w: 0, h: 0 },
  ...divideTile(box),
  ...(!hasMenu && { menu: null }),
});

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
  const bandPx = Math.min(...bare.zones.map(({ band }) => band.h));
  const count = Math.max(...shape.zones.map(({ nodes }) => nodes.length));
  const grid = chooseGrid(count, nodeW, bandPx, isNarrow ? 4 : 10);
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
