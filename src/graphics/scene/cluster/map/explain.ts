/** Connects the map and the storage nodes under the pointer: a group's copies, or a node's groups. */
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, contains } from '../../drawing/geometry.ts';
import type { Explanation } from '../../drawing/picture.ts';
import { magnifyRect } from '../layout/magnify.ts';
import type { ClusterPicture } from '../painter.ts';
import { columnOf, type DrawnMap, groupAt } from './layout.ts';
import { describeColumn, describeNode } from './words.ts';

function clickHint({ pickedGroup, isOpen, isPickable }: DrawnMap['model'], group: number): string {
  if (!isPickable) return '';
  if (group === pickedGroup) return isOpen ? '' : ' Click again to open it.';
  return ` Click to ${isOpen ? 'open' : 'pick'} it.`;
}

export function explainWithMap(
  { model, layout, scale }: DrawnMap,
  cluster: ClusterPicture,
  pointer: Point,
): Explanation | null {
  const at = { x: pointer.x / scale, y: pointer.y / scale };
  const magnify = (box: Rect): Rect => magnifyRect(box, scale);
  const { lanes, foot } = layout;
  // The tooltip stands over the instances, where it hides neither a column nor a copy.
  const box = magnify({ ...layout.box, w: 0 });
  const group = groupAt(layout, at.x);
  if (model.groups[group] && lanes.y <= at.y && at.y < bottom(foot)) {
    const related = [columnOf(layout, group), ...(cluster.boxesOfGroup?.(group) ?? [])];
    return {
      text: describeColumn(model, group) + clickHint(model, group),
      box,
      related: related.map(magnify),
    };
  }
  const own = cluster.explainAt?.(pointer) ?? null;
  const node =
    !model.isOpen && [...cluster.layout.nodes.values()].find((each) => contains(each.box, at));
  if (!node) return own;
  const held = model.groups.flatMap(({ id, nodes }) => (nodes.includes(node.id) ? id : []));
  return {
    text: `${describeNode(model, node.id, held)} ${own?.text ?? ''}`.trim(),
    box,
    related: [...held.map((id) => magnify(columnOf(layout, id))), ...(own?.related ?? [])],
  };
}
