import type { ClientModel } from '../../../analysis/cluster/model.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, rect } from '../drawing/geometry.ts';
import { baselineAt, font, type Pen } from '../drawing/pen.ts';
import type { CanvasFont } from '../theme/fonts.ts';
import { CLIENT, clientPoint, routeBetween } from './layout/routes.ts';
import type { ClusterLayout } from './layout/types.ts';
import { DASH, textColor } from './marks.ts';

const LINE_PX = 17;
export const CHECK_PATH = 'M-3.6 0.2 -1 2.9 3.8 -2.6';
const CROSS_PATH = 'M-3 -3 3 3M3 -3 -3 3';
const TONES = {
  idle: 'plain',
  waiting: 'plain',
  committed: 'ack',
  answered: 'page',
  failed: 'fail',
} as const;

export function clientBox({ instanceId }: ClientModel, layout: ClusterLayout): Rect {
  const { x, y } = clientPoint(layout, instanceId);
  return layout.isNarrow ? rect(x - 8, y - 12, 64, 24) : rect(x - 32, y - 40, 64, 58);
}

const splitFirstWord = (text: string): readonly string[] => text.split(/ (.*)/s, 2);

/** Splits a text into at most two lines. Returns no line if it does not fit. */
function wrap(pen: Pen, text: string, face: CanvasFont, maxWidth: number): readonly string[] {
  const options = [[text], splitFirstWord(text)];
  return options.find((lines) => lines.every((line) => pen.fit([line], face, maxWidth))) ?? [];
}

/** A result is the point of a read, so it is set in bold, and cut instead of left out. */
const statusFont = ({ state }: ClientModel, sizePx: number) =>
  font(sizePx, state === 'answered' ? 700 : 500);

const DNS_CARD = { h: 44, gap: 22 };

type DnsRecord = NonNullable<ClientModel['dns']>;

const dnsStyle = ({ colors }: Pen, { isStale }: DnsRecord, sizePx: number) => ({
  face: font(sizePx, 650),
  fill: isStale ? colors.failText : colors.text,
});

/** The card stands above the client or, if the client is in the first zone, at the bottom of the margin. */
function drawDnsCard(pen: Pen, dns: DnsRecord, { x, y }: Point, layout: ClusterLayout): void {
  const { area, bands } = layout;
  const { colors } = pen;
  const [w, nameY] = [bands.x - area.x - 6, y - 38];
  const top = nameY - DNS_CARD.gap - DNS_CARD.h;
  const box = rect(x - w / 2, top < area.y ? bottom(bands) - DNS_CARD.h : top, w, DNS_CARD.h);
  const outline = { stroke: colors.lineStrong, width: 1.25 };
  if (box.y === top) pen.lines('dns-wire', 'edge', [x, bottom(box), x, nameY], outline);
  pen.rect('dns-card', 'frame', box, 6, { fill: colors.card, ...outline });
  pen.text('dns-name', 'DNS', x, box.y + 17, { align: 'center' });
  const style = dnsStyle(pen, dns, w < 96 ? 12 : 13);
  const texts = [`cluster → ${dns.target}`, `→ ${dns.target}`];
  const record = pen.pickFittingText(texts, style.face, w - 6);
  pen.text('dns-record', record, x, box.y + 35, { ...style, align: 'center' });
}

/** A phone has no margin for the card, so the record takes the place of the statement or the status. */
function drawDnsLine(pen: Pen, dns: DnsRecord, at: Point, maxWidth: number): void {
  const style = dnsStyle(pen, dns, 12);
  const texts = [`DNS: cluster → ${dns.target}`, `DNS → ${dns.target}`];
  pen.text('dns-record', pen.pickFittingText(texts, style.face, maxWidth), at.x, at.y, style);
}

/** On a phone, the status follows the name, and the statement stands above them if there is space. */
function drawNarrowLabels(pen: Pen, client: ClientModel, layout: ClusterLayout): void {
  const { instanceId, state, name, request, wordings, dns } = client;
  const { hasUpperLine, bands, nodeX } = layout;
  const { x, y } = clientPoint(layout, instanceId);
  const [nameFace, face] = [font(13, 650), statusFont(client, 12)];
  const baseline = baselineAt(y, nameFace);
  const nameStyle = { face: nameFace, fill: pen.colors.text };
  const textX = x + 20 + pen.text('client-name', name, x + 14, baseline, nameStyle);
  const maxWidth = nodeX - textX - 6;
  if (dns && !hasUpperLine) {
    drawDnsLine(pen, dns, { x: textX, y: baseline }, maxWidth);
    return;
  }
  const fill = textColor(pen.colors, TONES[state]);
  const written = hasUpperLine ? undefined : request.written;
  const texts = written ? [`${written} ${wordings.at(-1)}`, ...wordings] : wordings;
  pen.text('news', texts, textX, baseline, { face, fill, maxWidth });
  if (dns) drawDnsLine(pen, dns, { x: bands.x, y: baseline - 17 }, nodeX - bands.x - 8);
  if (dns || !hasUpperLine || request.lines.length === 0) return;
  const style = { fill: pen.colors.text, maxWidth: nodeX - bands.x - 8 };
  const full = request.lines.join(' ');
  pen.text('request-0', [full, request.short ?? full], bands.x, baseline - 17, style);
}

function drawWideLabels(pen: Pen, client: ClientModel, layout: ClusterLayout): void {
  const { instanceId, state, name, request, wordings } = client;
  const { area, bands } = layout;
  const { x, y } = clientPoint(layout, instanceId);
  const maxWidth = bands.x - area.x - 6;
  const plain = { fill: pen.colors.text, align: 'center', maxWidth } as const;
  pen.text('client-name', name, x, y - 21, { ...plain, face: font(15, 650) });
  if (client.dns) drawDnsCard(pen, client.dns, { x, y }, layout);
  const [face, statusFace] = [font(maxWidth < 100 ? 12 : 13), statusFont(client, 13)];
  const status =
    wordings
      .map((each) => wrap(pen, each, statusFace, maxWidth))
      .find((lines) => lines.length > 0) ?? splitFirstWord(wordings.at(-1) ?? '');
  const asked = request.lines.flatMap(
    (line) => pen.fit([line], face, maxWidth) || splitFirstWord(line),
  );
  const spareLines = Math.floor((area.y + area.h - y - 18) / LINE_PX) - status.length;
  const lines = asked.length <= spareLines ? asked : [];
  const style = { ...plain, face: statusFace, fill: textColor(pen.colors, TONES[state]) };
  for (const [k, line] of lines.entries())
    pen.text(`request-${k}`, line, x, y + 31 + k * LINE_PX, { ...plain, face });
  for (const [k, line] of status.entries())
    pen.text(`news-${k}`, line, x, y + 31 + (lines.length + k) * LINE_PX, style);
}

function drawClientWire(pen: Pen, client: ClientModel, layout: ClusterLayout, stroke: string) {
  const { instanceId, queriedId = instanceId, state, isConnected } = client;
  const { pageStroke, failStroke } = pen.colors;
  const route = routeBetween(layout, CLIENT, queriedId, instanceId);
  // The wire of the read in view stands out from those of the other replicas.
  const open = queriedId === instanceId ? { stroke } : { stroke: pageStroke, width: 2.5 };
  const style = isConnected && state !== 'failed' ? open : { stroke: failStroke, dash: DASH };
  if (route) pen.poly('way', 'edge', route.samples, { width: 1.5, ...style });
}

export function drawClient(pen: Pen, client: ClientModel, layout: ClusterLayout): void {
  const { colors } = pen;
  const { instanceId, state } = client;
  const { x, y } = clientPoint(layout, instanceId);
  const stroke = state === 'idle' ? colors.lineStrong : textColor(colors, TONES[state]);
  drawClientWire(pen, client, layout, stroke);
  const scale = layout.isNarrow ? 0.95 : 1.45;
  const dot = {
    fill: state === 'committed' ? colors.ack : state === 'answered' ? stroke : colors.card,
    stroke,
    width: 2.25,
  };
  pen.circle('client', 'port', x, y, 8 * scale, dot);
  if (state === 'committed')
    pen.path('heard', 'mark', CHECK_PATH, [x, y, scale], { stroke: colors.onAck, width: 2.25 });
  if (state === 'failed')
    pen.path('failed', 'mark', CROSS_PATH, [x, y, scale], { stroke, width: 1.75 });
  (layout.isNarrow ? drawNarrowLabels : drawWideLabels)(pen, client, layout);
}
