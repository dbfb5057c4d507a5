import type {
  LogNode,
  LogSegment,
  RecordState,
  SixLogs,
} from '../../../analysis/history/recovery-logs-types.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { baselineIn, type SixLogsLayout } from './layout.ts';

/** A shorter row shows only its log, because its labels would overlap those of the next row. */
export const MIN_LABELED_ROW_PX = 10;

/** Draws the triangle that marks an SCL, with its tip at `x`, `y`. */
export function drawSclMark(pen: Pen, x: number, y: number, size: number): void {
  const corners = [x, y, x + size * 0.7, y + size, x - size * 0.7, y + size];
  pen.poly('scl-mark', 'mark', corners, { fill: pen.colors.text }, true);
}

export function drawRecord(pen: Pen, name: string, box: Rect, state: RecordState): void {
  const { colors } = pen;
  const isAnnulled = state === 'annulled' || state === 'truncated';
  pen.rect(name, 'pip', box, Math.min(3, box.w / 4), {
    fill: state === 'stored' || state === 'annulled' ? colors.redo : colors.surface,
    stroke: isAnnulled ? colors.failStroke : colors.redoStroke,
    width: 1.25,
    ...(state === 'truncated' && { dash: [3, 2] }),
  });
  if (!isAnnulled) return;
  const slash = [box.x - 2, bottom(box) - 1, right(box) + 2, box.y + 1];
  pen.lines(`${name}-annulled`, 'mark', slash, { stroke: colors.failStroke, width: 2 });
}

function drawLog(
  pen: Pen,
  logs: SixLogs,
  layout: SixLogsLayout,
  { scl, records }: LogSegment,
  box: Rect,
): void {
  const { colors } = pen;
  const { logLeft, logRight, pitch, xOf, fonts } = layout;
  const y = Math.round(box.y + box.h * 0.68);
  const h = Math.min(30, box.h * 0.52);
  const w = clamp(Math.min(pitch * 0.5, h * 0.5), 4, 14);
  pen.lines('ruler', 'ruler', [logLeft, y, logRight, y], { stroke: colors.ghost, width: 1 });
  pen.lines('complete', 'ruler', [logLeft, y, xOf(scl), y], { stroke: colors.text, width: 2 });
  const durableLsn = logs.vdlBeforeCrash ?? 0;
  logs.columns.forEach(({ lsn, isInWrite }, i) => {
    const [state = 'missing', x, name] = [records[i], xOf(lsn), `record-${lsn}`];
    if (state === 'missing') return;
    // Records that were durable before the crash recede to ticks.
    if (state === 'stored' && lsn <= durableLsn && !isInWrite)
      pen.lines(name, 'ruler', [x, y - 1, x, y - h / 2], { stroke: colors.tick, width: 1.5 });
    else drawRecord(pen, name, rect(x - w / 2, y - h - 1, w, h), state);
  });
  drawSclMark(pen, xOf(scl), y + 1, Math.min(9, box.h * 0.2));
  const afterGap = logs.columns[records.indexOf('beyond gap')];
  if (afterGap && h >= 12 && xOf(afterGap.lsn) - xOf(scl) >= 44) {
    const style = { face: fonts.strong, fill: colors.failText, align: 'center' } as const;
    pen.text('gap', 'gap', (xOf(scl) + xOf(afterGap.lsn)) / 2, y - 7, style);
  }
}

/** Draws a ring if the node replied, and says whether it is down. Only the icon fits on a phone. */
function drawStatus(
  pen: Pen,
  { sclRight, fonts, isLarge, isBrief }: SixLogsLayout,
  { status, isDown, segment }: LogNode,
  box: Rect,
): void {
  const { colors } = pen;
  const [x, { y }] = [sclRight + (isLarge ? 24 : 14), center(box)];
  const hasReplied = segment?.hasReplied ?? false;
  if (hasReplied) {
    const r = Math.min(isLarge ? 6 : 4.5, box.h * 0.3);
    pen.circle('reply', 'mark', x, y, r, { stroke: colors.ackStroke, width: r / 2 });
  } else if (status) drawIcon(pen, isDown ? 'cross' : 'hourglass', x, y, 12, colors.failText);
  pen.text(
    'status',
    status ?? (hasReplied && !isBrief ? 'replied' : ''),
    x + 12,
    baselineIn(box, fonts.strong),
    {
      face: fonts.strong,
      fill: status ? colors.failText : colors.ackText,
      maxWidth: right(box) - x - 12,
    },
  );
}

function drawFailureFrame(pen: Pen, box: Rect, isDown: boolean): void {
  const { colors } = pen;
  const frame = insetRect(box, 3, box.h * 0.06);
  const r = Math.min(8, frame.h / 3);
  if (isDown) pen.hatch('down', frame, r, colors.fail, 0.2);
  pen.rect('outline', 'frame', frame, r, { stroke: colors.failStroke, width: 1.25, dash: [5, 4] });
}

/** Draws one storage node: its name, its segment's log and SCL, and its status. */
export function drawLogRow(
  pen: Pen,
  logs: SixLogs,
  layout: SixLogsLayout,
  node: LogNode,
  box: Rect,
): void {
  const { colors } = pen;
  const { fonts, nameX, logLeft, logRight, sclRight } = layout;
  const { id, status, segment } = node;
  if (status) drawFailureFrame(pen, { ...box, w: logRight + 8 - box.x }, node.isDown);
  if (segment) pen.withOwner(id, status ? 0.6 : 1, () => drawLog(pen, logs, layout, segment, box));
  if (box.h < MIN_LABELED_ROW_PX) return;
  const fill = status ? colors.failText : colors.text;
  pen.text('name', id, nameX, baselineIn(box, fonts.name), { face: fonts.name, fill });
  if (layout.isLarge && !layout.isReadOnly)
    drawIcon(pen, 'power', logLeft - 18, center(box).y, 14, colors.faint);
  if (segment)
    pen.text('scl', String(segment.scl), sclRight, baselineIn(box, fonts.scl), {
      face: fonts.scl,
      fill: status ? colors.muted : colors.text,
      align: 'right',
    });
  else
    pen.text('empty', 'no segment', logLeft, baselineIn(box, fonts.label), {
      face: fonts.label,
      fill: colors.muted,
    });
  drawStatus(pen, layout, node, box);
}
