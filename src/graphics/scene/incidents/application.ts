import { interpolateNumber } from 'd3-interpolate';
import type {
  ApplicationView,
  DnsRecordView,
  PooledConnectionView,
} from '../../../sim/aurora/view/application-view.ts';
import { formatSeconds } from '../../../text/time.ts';
import type { Point, Rect, StrokeStyle } from '../drawing/display-list.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import { type CustomIcon, drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { flattenPoints, PathBuilder } from '../drawing/route.ts';
import { type DeploymentLayout, LABEL_LINE_PX } from './deployment-layout.ts';
import { FONTS } from './fonts.ts';

const CHECK_ICON: CustomIcon = ['check', 'M5 12.5l5 5L19 7.5'];
/** The gap between two pools, as a multiple of the distance between two connections. */
const POOL_GAP = 0.8;

/** Returns the position of each connection on the application's lower edge, and their radius. */
function layoutPorts({ connections }: ApplicationView, box: Rect) {
  const endpoints = [...new Set(connections.map(({ endpoint }) => endpoint))];
  const span = connections.length - 1 + POOL_GAP * (endpoints.length - 1);
  const pitch = Math.min(34, (box.w - 40) / Math.max(1, span));
  const startX = center(box).x - (span * pitch) / 2;
  return {
    radius: Math.max(2, Math.min(9, pitch / 2 - 1)),
    endpoints,
    at: (index: number, endpoint: string): Point => ({
      x: startX + (index + POOL_GAP * endpoints.indexOf(endpoint)) * pitch,
      y: bottom(box),
    }),
  };
}

function wireStyle({ colors }: Pen, { state }: PooledConnectionView): StrokeStyle {
  if (state === 'healthy') return { stroke: colors.ackStroke, width: 1.75 };
  if (state === 'failing') return { stroke: colors.failStroke, width: 1.5, dash: [5, 4] };
  if (state === 'hanging') return { stroke: colors.lineStrong, width: 2, dash: [1, 5] };
  return { stroke: colors.wire, width: 1 };
}

/** Returns the points of a curve that leaves `from` and reaches `to` vertically. */
function curvePoints(from: Point, to: Point, bend: number): readonly number[] {
  const bendY = interpolateNumber(from.y, to.y)(bend);
  const path = new PathBuilder().lineTo(from.x, from.y);
  path.curveTo({ x: from.x, y: bendY }, { x: to.x, y: bendY }, to.x, to.y);
  return flattenPoints(path.points);
}

/**
 * Returns the connections with their positions. Within a pool they are ordered by the position of
 * their instance, so that their wires do not cross.
 */
function placeConnections(application: ApplicationView, layout: DeploymentLayout, box: Rect) {
  const { radius, endpoints, at } = layoutPorts(application, box);
  const targetX = ({ instance }: PooledConnectionView): number =>
    center(layout.instances[instance ?? ''] ?? box).x;
  const placed = application.connections
    .toSorted(
      (a, b) =>
        endpoints.indexOf(a.endpoint) - endpoints.indexOf(b.endpoint) || targetX(a) - targetX(b),
    )
    .map((connection, index) => ({ connection, port: at(index, connection.endpoint) }));
  return { radius, placed };
}

/** Draws a wire from each connection to its instance. Call it before drawing the instances. */
export function drawConnections(pen: Pen, application: ApplicationView, layout: DeploymentLayout) {
  if (!layout.application) return;
  const { placed } = placeConnections(application, layout, layout.application.box);
  for (const [id, card] of Object.entries(layout.instances)) {
    const wires = placed.filter(({ connection }) => connection.instance === id);
    const pitch = Math.min(14, (card.w - 44) / wires.length);
    wires.forEach(({ connection, port }, k) => {
      const offset = k - (wires.length - 1) / 2;
      const end = { x: center(card).x + offset * pitch, y: card.y };
      // Wires that run sideways bend at different heights, so that they stay apart.
      const bend = 0.5 + (Math.sign(port.x - end.x) * offset * 0.5) / Math.max(4, wires.length);
      pen.poly(`wire-${id}-${k}`, 'edge', curvePoints(port, end, bend), wireStyle(pen, connection));
    });
  }
}

function drawPort(pen: Pen, connection: PooledConnectionView, { x, y }: Point, r: number): void {
  const { colors } = pen;
  const { state, error } = connection;
  if (state === 'healthy') {
    pen.circle('port', 'port', x, y, r, { fill: colors.ack });
    if (r >= 5) drawIcon(pen, CHECK_ICON, x, y, r * 1.4, colors.onAck);
    return;
  }
  const hasFailed = state === 'failing' || (state !== 'hanging' && error !== null);
  const stroke = hasFailed ? colors.failStroke : colors.lineStrong;
  pen.circle('port', 'port', x, y, r - 0.75, { fill: colors.card, stroke, width: 1.5 });
  if (r >= 5 && (hasFailed || state === 'hanging'))
    drawIcon(pen, hasFailed ? 'cross' : 'hourglass', x, y, r * 1.25, stroke);
}

/** Returns the ways to write a DNS record, longest first. A stale cached answer takes its place. */
function recordTexts({ endpoint, instances, cached }: DnsRecordView): readonly string[] {
  if (cached !== null && !instances.includes(cached))
    return [`${endpoint} → ${cached} (stale)`, `${endpoint} → ${cached}`];
  return [`${endpoint} → ${instances.join(' ') || 'none'}`, `${endpoint} → ${instances[0]} …`];
}

function drawDns(pen: Pen, { dns, dnsTtlUs }: ApplicationView, box: Rect, isBrief: boolean): void {
  const { colors } = pen;
  pen.rect('card', 'frame', box, 6, { fill: colors.card, stroke: colors.line, width: 1 });
  const [inset, face] = box.w < 160 ? [8, FONTS.tinyStrong] : [12, FONTS.smallStrong];
  const [x, maxWidth] = [box.x + inset, box.w - inset - 4];
  const title = isBrief ? 'DNS' : `DNS · TTL ${formatSeconds(dnsTtlUs)}`;
  pen.text('title', title, x, box.y + 19);
  dns.forEach((record, i) => {
    const isStale = record.cached !== null && !record.instances.includes(record.cached);
    const fill = isStale ? colors.failText : colors.text;
    pen.text(`record-${i}`, recordTexts(record), x, box.y + 21 + (i + 1) * LABEL_LINE_PX, {
      face,
      fill,
      maxWidth,
    });
  });
}

const APPLICATION_TITLE = 'Application';

const titleStyle = ({ isNarrow }: DeploymentLayout) =>
  isNarrow ? { inset: 12, face: FONTS.smallTitle } : { inset: 22, face: FONTS.title };

/**
 * Draws the note at the right of the application's card. It is separate from `drawApplication`
 * because the length of the queue can change on every frame. `damage` names what went wrong although
 * the connections are healthy.
 */
export function drawApplicationNote(
  pen: Pen,
  { waitingRequests }: ApplicationView,
  layout: DeploymentLayout,
  isBrief: boolean,
  damage: string,
): void {
  if (!layout.application) return;
  const { box } = layout.application;
  const { inset, face } = titleStyle(layout);
  const note = waitingRequests > 9 ? `${waitingRequests} queued` : isBrief ? '' : 'connections';
  pen.withOwner('application', 1, () =>
    pen.text('note', damage || note, right(box) - inset, center(box).y, {
      face: layout.isNarrow ? FONTS.tiny : FONTS.label,
      fill: damage ? pen.colors.failText : pen.colors.muted,
      align: 'right',
      maxWidth: box.w - 2 * inset - pen.widthOf(APPLICATION_TITLE, face) - 8,
    }),
  );
}

/** Lists the values that `drawApplication` and `drawConnections` read from the application. */
export function applicationInputs(application: ApplicationView): readonly unknown[] {
  const inputs: unknown[] = [application.dnsTtlUs];
  for (const { endpoint, instance, state, error } of application.connections)
    inputs.push(endpoint, instance, state, error);
  for (const { endpoint, instances, cached } of application.dns)
    inputs.push(endpoint, ...instances, cached);
  return inputs;
}

export function drawApplication(
  pen: Pen,
  application: ApplicationView,
  layout: DeploymentLayout,
  isBrief: boolean,
): void {
  if (!layout.application) return;
  const { colors } = pen;
  const { box, dns } = layout.application;
  const { y } = center(box);
  pen.lines('dns-wire', 'edge', [right(box), y, dns.x, y], { stroke: colors.wire, width: 1.25 });
  pen.withOwner('dns', 1, () => drawDns(pen, application, dns, isBrief));
  pen.withOwner('application', 1, () => {
    pen.rect('card', 'frame', box, 10, {
      fill: colors.card,
      stroke: colors.lineStrong,
      width: 1.25,
    });
    const { inset, face } = titleStyle(layout);
    pen.text('title', APPLICATION_TITLE, box.x + inset, y, { face, fill: colors.text });
  });
  const { radius, placed } = placeConnections(application, layout, box);
  placed.forEach(({ connection, port }, i) => {
    pen.withOwner(`connection-${i}`, 1, () => drawPort(pen, connection, port, radius));
  });
}
