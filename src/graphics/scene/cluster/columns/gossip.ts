import type { NodeModel } from '../../../../analysis/cluster/model.ts';
import { rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { type Axis, boundaryX } from './axis.ts';

/** Frames the columns that gossip copies, in the log of its sender and of its receiver. */
export function drawGossipFrame(
  pen: Pen,
  { first, last }: NonNullable<NodeModel['gossip']>,
  { logY, record }: NodePlace,
  axis: Axis,
  layout: ClusterLayout,
): void {
  const [left, right] = [boundaryX(axis, layout, first - 1), boundaryX(axis, layout, last)];
  if (right - left < record.w) return;
  const box = rect(left, logY - record.h / 2 - 2, right - left, record.h + 4);
  pen.rect('gossip-tint', 'mark', box, 5, { fill: pen.colors.gossip }, 0.12);
  pen.rect('gossip-frame', 'mark', box, 5, { stroke: pen.colors.gossipStroke, width: 1.5 });
}
