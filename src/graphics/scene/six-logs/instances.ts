/** Draws what surrounds the logs: the zones' labels, the instances in them, and the client. */
import type { LogInstance, SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import { capitalize } from '../../../text/format.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { baselineIn, type SixLogsLayout, type ZoneLayout } from './layout.ts';

const TWO_LINE_MIN_HEIGHT_PX = 40;
const CHECK_PATH = 'M-3.6 0.2 -1 2.9 3.8 -2.3';

export const CLIENT_LABELS = {
  waiting: 'waiting',
  error: 'error: connection lost',
  committed: 'committed',
} as const;

export const instanceTitle = ({ id, role }: LogInstance): string =>
  capitalize(id === 'W' && role.endsWith('writer') ? role : `${role} ${id}`);

export function drawZoneLabel(
  pen: Pen,
  { fonts, isBrief, isReadOnly }: SixLogsLayout,
  { zone, label }: ZoneLayout,
): void {
  const { colors } = pen;
  const face = fonts.label;
  const fill = zone.isDown ? colors.failText : colors.muted;
  const text = pen.pickFittingText(
    [`Availability Zone ${zone.az}`, `AZ ${zone.az}`],
    face,
    isBrief ? 0 : label.w - 28,
  );
  const end =
    label.x + 6 + pen.text('label', text, label.x + 6, baselineIn(label, face), { face, fill });
  if (!isReadOnly && end + 20 <= right(label))
    drawIcon(pen, 'power', end + 13, center(label).y, 14, colors.faint);
}

function drawCardText(pen: Pen, instance: LogInstance, box: Rect): void {
  const { colors } = pen;
  const { id, status, epoch, isDown } = instance;
  const { x, y } = center(box);
  const title = instanceTitle(instance);
  const detail = [status, epoch !== null && `epoch ${epoch}`].filter(Boolean).join(', ');
  const isTall = box.h >= TWO_LINE_MIN_HEIGHT_PX;
  const face = createCanvasFont('ui', isTall && box.w > 180 ? 17 : 12, 650);
  const maxWidth = box.w - 8;
  const style = {
    face,
    fill: isDown ? colors.failText : colors.text,
    align: 'center',
    maxWidth,
  } as const;
  if (isTall && detail) {
    const small = createCanvasFont('ui', Math.min(13, face.size), 500);
    pen.text('title', pen.pickFittingText([title, id], face, maxWidth), x, y - 2, style);
    pen.text('detail', pen.pickFittingText([detail, status ?? ''], small, maxWidth), x, y + 14, {
      ...style,
      face: small,
      fill: isDown ? colors.failText : colors.muted,
    });
    return;
  }
  const brief = status ? [`${title}: ${status}`, `${id}: ${status}`] : [];
  const detailed = detail ? [`${title}: ${detail}`, ...brief] : [];
  const text = pen.pickFittingText([...detailed, title, id], face, maxWidth);
  pen.text('title', text, x, baselineIn(box, face), style);
}

export function drawInstance(pen: Pen, instance: LogInstance, box: Rect): void {
  const { colors } = pen;
  const isWriter = instance.role === 'writer' || instance.role === 'new writer';
  const solid = isWriter
    ? { stroke: colors.text, width: 2 }
    : { stroke: colors.lineStrong, width: 1 };
  const edge = instance.isDown ? { stroke: colors.failStroke, width: 1.75, dash: [6, 4] } : solid;
  const r = Math.min(box.w, box.h) / 2;
  pen.rect('card', 'frame', box, r, { fill: colors.surface, ...edge });
  if (instance.isDown) pen.hatch('down', box, r, colors.fail, 0.1);
  drawCardText(pen, instance, box);
}

/** Draws the client, with its connection to the old writer if that is directly below it. */
export function drawClient(pen: Pen, { client, oldWriter }: SixLogs, layout: SixLogsLayout): void {
  const { colors } = pen;
  const { client: strip, fonts, isLarge } = layout;
  if (!client || strip.h === 0) return;
  const [x, { y }] = [strip.x + (isLarge ? 192 : 60), center(strip)];
  const color = { waiting: colors.redoText, error: colors.failText, committed: colors.ackText }[
    client
  ];
  const card = layout.zones[0]?.cards[0];
  if (isLarge && card?.instance.id === oldWriter && right(card.box) > x)
    pen.lines('connection', 'edge', [x, y + 9, x, card.box.y], {
      stroke: color,
      width: 1.5,
      dash: [5, 4],
    });
  const fill = client === 'committed' ? colors.ack : colors.surface;
  pen.circle('dot', 'port', x, y, 8, { fill, stroke: color, width: 1.75 });
  if (client === 'error') drawIcon(pen, 'cross', x, y, 10, color);
  if (client === 'committed')
    pen.path('check', 'mark', CHECK_PATH, [x, y, 1], { stroke: colors.onAck, width: 1.8 });
  const [face, baseline] = [fonts.label, baselineIn(strip, fonts.label)];
  pen.text('name', 'client', x - 16, baseline, { face, fill: colors.muted, align: 'right' });
  pen.text('state', CLIENT_LABELS[client], x + 16, baseline, { face, fill: color });
}
