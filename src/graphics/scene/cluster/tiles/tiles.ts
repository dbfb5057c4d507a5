/** Draws the storage nodes as tiles, and the repairs between them. */
import { max, mean, range } from 'd3-array';
import type { ClusterModel } from '../../../../analysis/cluster-model/model.ts';
import type { CopyAddress } from '../../../../analysis/cluster-model/tiles/volume-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { center, contains, insetRect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Explanation } from '../../drawing/picture.ts';
import { flattenPoints } from '../../drawing/route.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawArrowhead } from '../marks.ts';
import { part } from '../parts.ts';
import type { TileDrawing } from '../prepare.ts';
import { describeGroup, describeTiles, nodesOfGroup } from './describe.ts';
import { drawKey, keyEntries } from './key.ts';
import { arcBetween } from './routes.ts';
import { fitSquares } from './squares.ts';
import { drawTile } from './tile.ts';

/** With more repairs than this, their arrows would hide the tiles, whose bars still show the progress. */
const MAX_ARROWS = 48;
const ARC_PIECES = 24;

/** The arrow is solid as far as the copy has come. Its halo lifts it off the tiles that it passes. */
function drawRepair(pen: Pen, from: Rect, to: Rect, copied: number, isThin: boolean): void {
  const { gossipStroke: stroke, card } = pen.colors;
  const { pointAt, length } = arcBetween(center(from), center(to));
  const [start, end] = [from.w / 2 / length, 1 - (to.w / 2 + 2) / length];
  const stretch = (share: number) =>
    flattenPoints(
      range(ARC_PIECES + 1).map((k) => pointAt(start + ((end - start) * share * k) / ARC_PIECES)),
    );
  const width = isThin ? 1.75 : 2.5;
  // On a phone, a dozen halos would hide the tiles.
  if (!isThin)
    pen.withOwner(pen.owner, 0.75, () =>
      pen.poly('halo', 'edge', stretch(1), { stroke: card, width: width + 2.5 }),
    );
  pen.poly('way', 'edge', stretch(1), { stroke, width: 1, dash: [3, 3] });
  if (copied > 0) pen.poly('copied', 'edge', stretch(copied), { stroke, width });
  drawArrowhead(pen, pointAt(end - 4 / length), pointAt(end), stroke, isThin ? 1.25 : 2);
}

/** Returns null for a picture of rows. */
export function drawTiles(
  { volume, zones, client }: ClusterModel,
  layout: ClusterLayout,
  hasControls: boolean,
): TileDrawing | null {
  const [first] = layout.nodes.values();
  if (!volume || !first?.disk) return null;
  const { repairs, writtenGroup } = volume;
  const nodes = zones.flatMap((zone) => zone.nodes);
  const maxCopies = max(volume.copies.values(), ({ length }) => length) ?? 0;
  const squareAt = fitSquares(first.disk, maxCopies);
  const copiesOf = (node: string) => volume.copies.get(node) ?? [];
  const boxOf = (node: string, k: number): Rect | undefined => {
    const place = layout.nodes.get(node);
    return squareAt && place?.disk && k >= 0 ? squareAt(place.disk, k) : undefined;
  };
  const endOf = ({ node, segment }: CopyAddress): Rect | undefined => {
    const k = copiesOf(node).findIndex(({ id }) => id === segment);
    const tile = layout.nodes.get(node)?.box;
    return boxOf(node, k) ?? (tile && { ...center(tile), w: 0, h: 0 });
  };

  const tiles = nodes.flatMap(({ id, status, health, condition, note, action, segments }) => {
    const place = layout.nodes.get(id);
    const tile = {
      machine: { id, status, health, condition, note, action, isDim: false },
      copies: copiesOf(id),
      isWritten: writtenGroup !== null && segments.length > 0,
      copied: mean(repairs, ({ to, copied }) => (to.node === id ? copied : null)) ?? null,
    };
    const data = [tile, squareAt && boxOf(id, maxCopies)];
    return place ? part(id, data, (pen) => drawTile(pen, tile, place, squareAt, hasControls)) : [];
  });
  const arrows = (repairs.length > MAX_ARROWS ? [] : repairs).flatMap(({ from, to, copied }) => {
    const [a, b] = [endOf(from), endOf(to)];
    if (!a || !b) return [];
    const draw = (pen: Pen): void => drawRepair(pen, a, b, copied, layout.isNarrow);
    return part(`repair:${to.segment}`, [a, b, copied], draw);
  });
  const entries = keyEntries(volume);
  const style = { hasClient: client !== null, isCounted: !squareAt };
  const key = part('headings', [entries, style], (pen) => drawKey(pen, entries, layout, style));

  const explainAt = (at: Point): Explanation | null => {
    const tile = [...layout.nodes.values()].find(({ box }) => contains(box, at));
    const copy =
      tile &&
      copiesOf(tile.id).find((_, k) => {
        const box = boxOf(tile.id, k);
        return box && contains(insetRect(box, -1.25), at);
      });
    if (!copy) return null;
    const related = nodesOfGroup(volume, copy.group).flatMap((node) => {
      const k = copiesOf(node).findIndex(({ group }) => group === copy.group);
      return boxOf(node, k) ?? [];
    });
    return { text: describeGroup(volume, copy.group), box: tile.box, related };
  };
  return {
    parts: [...(layout.hasHeadings ? [key] : []), ...tiles, ...arrows],
    description: describeTiles(volume, nodes),
    explainAt,
  };
}
