/** Draws what moves inside the closed storage nodes: page reads, and merges into the page on disk. */
import type { ClusterModel, LogModel } from '../../../../analysis/cluster/model.ts';
import type { PageMerge } from '../../../../analysis/cluster/value-model.ts';
import { center, clamp } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Axis } from '../columns/axis.ts';
import type { FrameDisplay } from '../display.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { isDurableIn, redoPen } from '../marks.ts';
import { drawMovingRecord, type PageRow, placeOnWay, progressIn } from './moving-record.ts';
import { drawPageCopy } from './reconstruction.ts';

/** More records than this would be a blur, so only the newest are drawn. */
const MAX_MERGING_RECORDS = 9;
/** The share of a merge's time during which one record moves. */
const RECORD_SHARE = 0.7;

/** The records go in oldest first. Only the last one shows its word, which the page will have. */
function drawMerge(pen: Pen, merge: PageMerge, log: LogModel, row: PageRow, t: number): void {
  const records = merge.records.slice(-MAX_MERGING_RECORDS);
  const last = records.findLast(({ value }) => value !== undefined);
  for (const [k, record] of records.entries()) {
    const { lsn } = record;
    const share = clamp((t - ((1 - RECORD_SHARE) * k) / records.length) / RECORD_SHARE, 0, 1);
    if (share === 0 || (share === 1 && record !== last)) continue;
    const at = placeOnWay(row, lsn, center(row.page), share);
    const shown = record === last ? record : { lsn, value: undefined };
    drawMovingRecord(redoPen(pen, isDurableIn(log, lsn)), shown, at, row);
  }
}

export function drawPageWork(
  pen: Pen,
  { zones, log }: ClusterModel,
  layout: ClusterLayout,
  axis: Axis,
  display: FrameDisplay,
): void {
  for (const { id, rebuild, merge } of zones.flatMap(({ nodes }) => nodes)) {
    const place = layout.nodes.get(id);
    if (!place?.valuePage || !(merge || rebuild)) continue;
    const row = { place, page: place.valuePage, axis, layout };
    pen.withOwner(id, 1, () => {
      if (merge) drawMerge(pen, merge, log, row, progressIn(merge.span, display));
      if (rebuild?.copy) drawPageCopy(pen, rebuild, rebuild.copy, row, display);
    });
  }
}
