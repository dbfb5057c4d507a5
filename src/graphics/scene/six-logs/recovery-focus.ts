/** Points out the part of the logs that one rule of recovery is about. */

import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import { center, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { baselineIn, type SixLogsLayout } from './layout.ts';
import { MIN_LABELED_ROW_PX } from './log-row.ts';
import { drawMarkers, drawVdlMarkers } from './markers.ts';
import { rankReplies } from './replies.ts';

/** Frames the highest reply, and contrasts the VCL with the fourth highest SCL if that is lower. */
function drawHighestScl(pen: Pen, logs: SixLogs, layout: SixLogsLayout, vcl: number): void {
  const [highest, , , fourth] = rankReplies(logs);
  const markers = [{ name: 'new-vcl', lsn: vcl, text: `new VCL: ${vcl}`, isResult: true }];
  if (fourth && fourth.scl < vcl) {
    const { scl } = fourth;
    markers.unshift({ name: 'fourth', lsn: scl, text: `4th highest: ${scl}`, isResult: false });
  }
  drawMarkers(pen, markers, layout);
  const row = layout.zones.flatMap(({ rows }) => rows).find(({ node }) => node.id === highest?.id);
  if (!row) return;
  const { box, node } = row;
  const [x, face, fill] = [layout.sclRight + 36, layout.fonts.strong, pen.colors.text];
  pen.rect('focus', 'frame', box, 6, { stroke: fill, width: 1.25 });
  const fits = box.h >= MIN_LABELED_ROW_PX && x + pen.measure('highest', face.font) < right(box);
  if (fits && !node.status)
    pen.text('highest', 'highest', x, baselineIn(box, face), { face, fill });
}

export function drawRecoveryMarks(pen: Pen, logs: SixLogs, layout: SixLogsLayout): void {
  const { vcl, vdl } = logs.recovery;
  const { mtrs, xOf, isLarge } = layout;
  if (logs.focus === 'highest SCL' && vcl !== null) drawHighestScl(pen, logs, layout, vcl);
  else drawVdlMarkers(pen, logs, layout);
  if (logs.focus !== 'MTR end' || vdl === null || mtrs.h === 0) return;
  const stroke = { stroke: pen.colors.text, width: 1.5 };
  pen.circle('focus', 'mark', xOf(vdl), center(mtrs).y, isLarge ? 11 : 8, stroke);
}
