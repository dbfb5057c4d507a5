import type { ClientModel } from '../../../analysis/cluster-model/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { CLIENT, clientPoint, routeBetween } from './layout/routes.ts';
import type { ClusterLayout } from './layout/types.ts';
import { baselineAt, DASH, fitText, font, textColor } from './marks.ts';

const CHECK_PATH = 'M-3.6 0.2 -1 2.9 3.8 -2.6';
const CROSS_PATH = 'M-3 -3 3 3M3 -3 -3 3';
const TONES = { idle: 'plain', waiting: 'redo', committed: 'ack', failed: 'fail' } as const;

export function clientBox({ instanceId }: ClientModel, layout: ClusterLayout): Rect {
  const { x, y } = clientPoint(layout, instanceId);
  return layout.isNarrow ? rect(x - 8, y - 12, 64, 24) : rect(x - 32, y - 40, 64, 58);
}

/** Splits a text into at most two lines. Returns no line if it does not fit. */
function wrap(
  pen: Pen,
  text: string,
  face: ReturnType<typeof font>,
  maxWidth: number,
): readonly string[] {
  const space = text.indexOf(' ');
  const options = [[text], [text.slice(0, space), text.slice(space + 1)]].slice(
    0,
    space < 0 ? 1 : 2,
  );
  return options.find((lines) => lines.every((line) => fitText(pen, [line], face, maxWidth))) ?? [];
}

function drawClientLabels(pen: Pen, client: ClientModel, layout: ClusterLayout): void {
  const { instanceId, state, statement, wordings } = client;
  const { isNarrow, area, bands, nodeX } = layout;
  const { x, y } = clientPoint(layout, instanceId);
  const fill = textColor(pen.colors, TONES[state]);
  const [nameFace, face] = isNarrow ? [font(13, 650), font(12)] : [font(15, 650), font(13)];
  const name = { face: nameFace, fill: pen.colors.text };
  if (isNarrow) {
    const baseline = baselineAt(y, nameFace);
    const textX = x + 20 + pen.text('client-name', 'Client', x + 14, baseline, name);
    pen.text('news', fitText(pen, wordings, face, nodeX - textX - 8), textX, baseline, {
      face,
      fill,
    });
    return;
  }
  pen.text('client-name', 'Client', x, y - 21, { ...name, align: 'center' });
  const maxWidth = bands.x - area.x - 6;
  const status = wordings
    .map((each) => wrap(pen, each, face, maxWidth))
    .find((lines) => lines.length > 0);
  const asked = fitText(pen, [statement, statement.split(' ')[0] ?? ''], face, maxWidth);
  [asked, ...(status ?? [])].filter(Boolean).forEach((line, k) => {
    pen.text(`news-${k}`, line, x, y + 31 + k * 17, { face, fill, align: 'center' });
  });
}

export function drawClient(pen: Pen, client: ClientModel, layout: ClusterLayout): void {
  const { colors } = pen;
  const { instanceId, state, isConnected } = client;
  const { x, y } = clientPoint(layout, instanceId);
  const stroke = state === 'idle' ? colors.lineStrong : textColor(colors, TONES[state]);
  const route = routeBetween(layout, CLIENT, instanceId, instanceId);
  const wire =
    isConnected && state !== 'failed' ? { stroke } : { stroke: colors.failStroke, dash: DASH };
  if (route) pen.poly('way', 'edge', route.samples, { ...wire, width: 1.5 });
  const scale = layout.isNarrow ? 0.95 : 1.45;
  const dot = { fill: state === 'committed' ? colors.ack : colors.card, stroke, width: 2.25 };
  pen.circle('client', 'port', x, y, 8 * scale, dot);
  if (state === 'committed')
    pen.path('heard', 'mark', CHECK_PATH, [x, y, scale], { stroke: colors.onAck, width: 2.25 });
  if (state === 'failed')
    pen.path('failed', 'mark', CROSS_PATH, [x, y, scale], { stroke, width: 1.75 });
  drawClientLabels(pen, client, layout);
}
