import type { ClusterModel } from '../../../../analysis/cluster-model/model.ts';
import type { InteriorDrawing, InteriorFrame } from './frame.ts';
import { layoutInstanceInterior } from './instance.ts';
import { layoutNodeInterior } from './node.ts';
import { layoutPageInterior } from './page.ts';

/** Lays out the inside of the model's opened machine. */
export function layoutInterior(
  { opened, zones, log }: ClusterModel,
  frame: InteriorFrame,
): InteriorDrawing {
  if (opened?.interior.kind === 'instance')
    return layoutInstanceInterior(opened.id, opened.interior, frame);
  const row = zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === opened?.id);
  if (!opened || !row) throw new Error('the model has no opened machine');
  const node = opened.interior;
  return node.page
    ? layoutPageInterior(node, node.page, row, log, frame)
    : layoutNodeInterior(node, row, log, frame);
}
