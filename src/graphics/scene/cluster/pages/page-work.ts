/** Draws what moves inside the closed storage nodes: writes, page reads, and merges into the page on disk. */

import { easeSinOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import type { ClusterModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Axis } from '../columns/axis.ts';
import { columnOpacity } from '../columns/axis.ts';
import type { Word } from '../columns/widths.ts';
import type { FrameDisplay } from '../display.ts';
import { hasWordLane } from '../layout/nodes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawRecordMark, redoPen } from '../marks.ts';
import { drawRecords, recordAt } from '../records.ts';
import { drawValueRecord } from '../values/word.ts';
import { drawMerge } from './merge.ts';
import { drawRead, isLogCovered } from './reconstruction.ts';
import { type PageRow, progressIn } from './row.ts';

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
      if (isLogCovered(node, place)) drawRecords(pen, node, row);
      drawArrivals(pen, node, row);
      if (merge && diskValue) drawMerge(pen, merge, diskValue, row);
      if (rebuild) drawRead(pen, rebuild, builtValue, row);
    });
  }
}

/** After this share of the disk's time, the record is below its column, and rises into the log. */
const LANE_SHARE = 0.85;

/** A low lane has no space for the word, so only a small mark passes through it. */
function drawArrival(pen: Pen, { index, value }: Word, lane: Rect, row: PageRow, t: number): void {
  const { place, axis } = row;
  const to = recordAt(row, index);
  const [name, { y }, hasWord] = [`record-${axis.lsns[index]}`, center(lane), hasWordLane(place)];
  const [w, h] = [hasWord ? to.w : 14, lane.h - 3];
  const way = [lane.x, y, to.x, y, to.x, to.y + to.h / 2];
  pen.poly(`${name}-way`, 'edge', way, { stroke: pen.colors.redo, width: 1.5 });
  const x = interpolateNumber(lane.x + w / 2 + 2, to.x)(easeSinOut(Math.min(1, t / LANE_SHARE)));
  const risen = hasWord ? Math.max(0, (t - LANE_SHARE) / (1 - LANE_SHARE)) : 0;
  const at = rect(x, interpolateNumber(y, to.y)(risen), w, h);
  if (hasWord) drawValueRecord(pen, `${name}-moving`, 'pending', value, at);
  else drawRecordMark(pen, `${name}-moving`, 'pending', at);
}

/** A write passes the page by in the lane, and joins the end of the log once it is on disk. */
function drawArrivals(pen: Pen, node: NodeModel, row: PageRow): void {
  const { marks, note, logWrite = null } = node;
  const { place, axis, layout, display } = row;
  const { words = [], durableCount = 0 } = axis;
  const t = display.reducedMotion ? LANE_SHARE : progressIn(logWrite, display);
  // If the node's note is in the lane, the record starts after it.
  const isShared = note && !note.isInLane && hasWordLane(place);
  const lane = place.lane && { ...place.lane, x: isShared ? layout.columns.left : place.lane.x };
  for (const word of words)
    if (lane && marks?.[word.index] === 'queued' && columnOpacity(axis, layout, word.index) > 0)
      drawArrival(redoPen(pen, word.index < durableCount), word, lane, row, t);
}
