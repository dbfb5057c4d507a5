/** Finds space in an opened group's rows for the squares that their nodes have as tiles. */
import type { NodeModel } from '../../../../analysis/cluster/model.ts';
import type { VolumeModel } from '../../../../analysis/cluster/tiles/volume-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, insetRect, rect, right } from '../../drawing/geometry.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { createSquareFitter } from './squares.ts';

/** The squares take the line of the row's note. In a tall row, a note moves them up beside the name. */
function areaIn({ box, name, note, power }: NodePlace, node: NodeModel): Rect | null {
  // A page that is being reconstructed, and its records, pass through this space.
  if (!note || !power || node.rebuild?.copy) return null;
  if (note.y < bottom(name)) return node.note ? null : insetRect(note, 3, (note.h - 13) / 2);
  if (!node.note) return rect(note.x, note.y + 3, note.w - 8, bottom(box) - note.y - 7);
  return rect(power.x + 14, name.y + 1, right(note) - power.x - 18, name.h - 2);
}

export function placeRowSquares(
  volume: VolumeModel,
  nodes: readonly NodeModel[],
  layout: ClusterLayout,
) {
  const counts = nodes.map(({ id }) => volume.copies.get(id)?.length ?? 0);
  return nodes.flatMap((node) => {
    const [place, copies = []] = [layout.nodes.get(node.id), volume.copies.get(node.id)];
    const area = place && areaIn(place, node);
    const squareAt = area && createSquareFitter(area, counts)(copies.length);
    return area && squareAt ? { node, copies, area, squareAt } : [];
  });
}
