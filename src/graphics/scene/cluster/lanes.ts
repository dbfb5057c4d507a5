/** Draws a node's segments as separate logs, one below the other. */
import type { SegmentLane } from '../../../analysis/cluster/model.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { LogRow } from './columns/axis.ts';
import { textColor } from './marks.ts';
import { drawRecords } from './records.ts';

const NAME_PX = 26;

export function drawLanes(pen: Pen, lanes: readonly SegmentLane[], row: LogRow): void {
  const { place, layout } = row;
  const { left, right } = layout.columns;
  const h = (place.box.h - 3) / lanes.length;
  const recordH = Math.round(Math.min(h * 0.6, h - 7));
  const record = { w: Math.min(place.record.w, Math.round(recordH * 0.8)), h: recordH };
  lanes.forEach(({ note, marks, scl, isDim }, k) => {
    // The SCL's triangle may reach into the space above the next lane's records.
    const box = { ...place.box, y: place.box.y + 3 + k * h, h: h + 2 };
    const logY = Math.round(box.y + h / 2 - 2);
    const face = font(12, note.tone === 'plain' ? 500 : 650);
    const fitWidth = left - 4 - place.name.x - NAME_PX;
    const style = {
      face,
      fill: textColor(pen.colors, note.tone),
      fitWidth,
      align: 'right',
    } as const;
    pen.withOwner(`${pen.owner}.lane-${k}`, 1, () =>
      pen.label('note', note.wordings, left - 4, logY, style),
    );
    pen.withOwner(`${pen.owner}.lane-${k}`, isDim ? 0.35 : 1, () => {
      const line = [left + 2, logY, right - 2, logY];
      pen.lines('log', 'ruler', line, { stroke: pen.colors.line, width: 1.5 });
      drawRecords(pen, { marks, scl }, { ...row, place: { ...place, box, logY, record } });
    });
  });
}
