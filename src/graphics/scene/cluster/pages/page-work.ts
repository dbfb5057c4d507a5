/** Draws what moves inside the closed storage nodes: writes, page reads, and merges into the page on disk. */
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Axis } from '../columns/axis.ts';
import type { FrameDisplay } from '../display.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawRecords } from '../records.ts';
import { drawArrivals } from './arrival.ts';
import { drawMerge } from './merge.ts';
import { drawRead, isLogCovered } from './reconstruction.ts';

export function drawPageWork(
  pen: Pen,
  { zones }: ClusterModel,
  layout: ClusterLayout,
  axis: Axis,
  display: FrameDisplay,
): void {
  for (const node of zones.flatMap(({ nodes }) => nodes)) {
    const { id, rebuild, merge, diskValue, builtValue = null, logWrite } = node;
    const place = layout.nodes.get(id);
    if (!place?.valuePage || !(merge || rebuild || logWrite !== undefined)) continue;
    const row = { place, page: place.valuePage, axis, layout, display };
    pen.withOwner(id, 1, () => {
      if (isLogCovered(node, place)) drawRecords(pen, node, place, axis, layout);
      drawArrivals(pen, node, row);
      if (merge && diskValue) drawMerge(pen, merge, diskValue, row);
      if (rebuild) drawRead(pen, rebuild, builtValue, row);
    });
  }
}
