/** Draws the storage nodes as tiles, and the repairs between them. */
import type { ClusterModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import type { CopyAddress, VolumeModel } from '../../../../analysis/cluster/tiles/volume-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, contains, insetRect, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Explanation } from '../../drawing/picture.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { part } from '../parts.ts';
import type { TileDrawing } from '../prepare.ts';
import { describeSquare, describeTiles, nodesOfGroup } from './describe.ts';
import { drawKey, keyEntries } from './key.ts';
import { drawTraveler, drawWay } from './repairs.ts';
import { createSquareFitter, fitsNumber } from './squares.ts';
import { tileTargets } from './targets.ts';
import { drawCopies, drawTile } from './tile.ts';

/** Above this many repairs, the traveling copies are smaller. */
const FEW_REPAIRS = 30;
/** A copy's tooltip leaves this much space for its tile's own label. */
const LABEL_PX = 18;

/** `boxOf` returns the bounds of a node's `k`th square, if it is drawn. */
function locateCopies(
  volume: VolumeModel,
  layout: ClusterLayout,
  boxOf: (node: string, k: number) => Rect | undefined,
) {
  const copiesOf = (node: string) => volume.copies.get(node) ?? [];
  const boxesOfGroup = (id: number): readonly Rect[] =>
    nodesOfGroup(volume, id).flatMap((node) => {
      const k = copiesOf(node).findIndex(({ group }) => group === id);
      return boxOf(node, k) ?? (layout.routeToTile && layout.nodes.get(node)?.box) ?? [];
    });
  const explainAt = (at: Point): Explanation | null => {
    const tile = [...layout.nodes.values()].find(({ box }) => contains(box, at));
    const copy =
      tile &&
      copiesOf(tile.id).find((_, k) => {
        const box = boxOf(tile.id, k);
        return box && contains(insetRect(box, -1.25), at);
      });
    if (!copy) return null;
    return {
      text: describeSquare(volume, copy.group),
      box: insetRect(tile.box, 0, -LABEL_PX),
      related: boxesOfGroup(copy.group),
    };
  };
  return { boxesOfGroup, explainAt };
}

/** An opened group's rows keep their tiles' squares, which show that a node also serves other groups. */
function drawRowSquares(
  volume: VolumeModel,
  nodes: readonly NodeModel[],
  layout: ClusterLayout,
): TileDrawing {
  const counts = nodes.map(({ id }) => volume.copies.get(id)?.length ?? 0);
  const rows = nodes.flatMap((node) => {
    const [place, copies = []] = [layout.nodes.get(node.id), volume.copies.get(node.id)];
    const area = place && areaIn(place, node);
    const squareAt = area && createSquareFitter(area, counts)(copies.length);
    return area && squareAt ? { node, copies, area, squareAt } : [];
  });
  return {
    parts: rows.map(({ node: { id, isDim }, copies, area, squareAt }) => {
      const data = [copies, squareAt(area, copies.length)];
      const draw = (pen: Pen) => drawCopies(pen, copies, area, squareAt);
      return part(id, data, draw, isDim, `copies:${id}`);
    }),
    drawMotion() {},
    ...locateCopies(volume, layout, (id, k) => {
      const row = rows.find(({ node }) => node.id === id);
      return row?.squareAt(row.area, k);
    }),
  };
}

/** Returns null for a picture without squares. */
export function drawTiles(model: ClusterModel, layout: ClusterLayout): TileDrawing | null {
  const { volume, openedVolume, zones, client } = model;
  const nodes = zones.flatMap((zone) => zone.nodes);
  if (openedVolume) return drawRowSquares(openedVolume, nodes, layout);
  const [first] = layout.nodes.values();
  if (!volume || !first?.disk) return null;
  const { repairs, writtenGroup, landedGroup } = volume;
  const copiesOf = (node: string) => volume.copies.get(node) ?? [];
  const squaresFor = createSquareFitter(
    first.disk,
    nodes.map(({ id }) => copiesOf(id).length),
  );
  const boxOf = (node: string, k: number): Rect | undefined => {
    const disk = layout.nodes.get(node)?.disk;
    return disk && k >= 0 ? squaresFor(copiesOf(node).length)?.(disk, k) : undefined;
  };
  const endOf = ({ node, segment }: CopyAddress): Point | undefined => {
    const k = copiesOf(node).findIndex(({ id }) => id === segment);
    const box = boxOf(node, k) ?? layout.nodes.get(node)?.box;
    return box && center(box);
  };

  const tiles = nodes.flatMap(({ id, status, health, condition, note, action, segments }) => {
    const place = layout.nodes.get(id);
    const tile = {
      machine: { id, status, health, condition, note, action, isDim: false },
      copies: copiesOf(id),
      isWritten:
        writtenGroup === null
          ? copiesOf(id).some(({ group }) => group === landedGroup)
          : segments.length > 0,
    };
    const squareAt = squaresFor(tile.copies.length);
    const data = [tile, boxOf(id, tile.copies.length)];
    return place ? part(id, data, (pen) => drawTile(pen, tile, place, squareAt)) : [];
  });
  const ways = repairs.flatMap(({ from: source, to: target, copiedAt }) => {
    const [from, to] = [endOf(source), endOf(target)];
    return from && to ? { owner: `repair:${target.segment}`, way: { from, to }, copiedAt } : [];
  });
  const lines = ways.map(({ owner, way }) =>
    part(owner, [way, ways.length], (pen) => drawWay(pen, way, ways.length)),
  );
  const travelerPx = (layout.isNarrow ? 8 : 14) * (ways.length > FEW_REPAIRS ? 0.65 : 1);
  const entries = keyEntries(volume);
  const style = { hasClient: client !== null, isCounted: !squaresFor(0) && fitsNumber(first.disk) };
  const key = part('headings', [entries, style], (pen) => drawKey(pen, entries, layout, style));

  return {
    parts: [...(layout.hasHeadings ? [key] : []), ...tiles, ...lines],
    drawMotion(pen, { shownUs }) {
      for (const { owner, way, copiedAt } of ways)
        pen.withOwner(owner, 1, () => drawTraveler(pen, way, copiedAt(shownUs), travelerPx));
    },
    description: describeTiles(volume, nodes),
    targetsOf(node) {
      const place = layout.nodes.get(node.id);
      return place ? tileTargets(node, place) : [];
    },
    ...locateCopies(volume, layout, boxOf),
  };
}

/** The squares take the line of the row's note. In a tall row, a note moves them up beside the name. */
function areaIn({ box, name, note, power }: NodePlace, node: NodeModel): Rect | null {
  // A page that is being reconstructed, and its records, pass through this space.
  if (!note || !power || node.rebuild?.copy) return null;
  if (note.y < bottom(name)) return node.note ? null : insetRect(note, 3, (note.h - 13) / 2);
  if (!node.note) return rect(note.x, note.y + 3, note.w - 8, bottom(box) - note.y - 7);
  return rect(power.x + 14, name.y + 1, right(note) - power.x - 18, name.h - 2);
}
