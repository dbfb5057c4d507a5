import type { FollowedWrite } from '../../../analysis/spacetime/messages/followed-write.ts';
import type {
  SegmentRoundTrip,
  SentMessage,
} from '../../../analysis/spacetime/messages/message.ts';
import type { Rect } from '../drawing/display-list.ts';
import { clamp, rect, rectAround } from '../drawing/geometry.ts';
import { drawLostMessageMark } from '../drawing/glyphs.ts';
import type { LineStyle, Pen } from '../drawing/pen.ts';
import { drawQuorumBadge } from '../drawing/quorum-badge.ts';
import type { LaneLayout } from './lanes.ts';
import { type MessageLine, messageLineOf } from './message-lines.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

/**
 * The opacity of one round trip's shaded area. It is low because the four areas of a write quorum
 * overlap.
 */
const ROUND_TRIP_OPACITY = 0.09;

function lineUnlessLost(layout: SpacetimeLayout, message: SentMessage | null): MessageLine | null {
  if (!message || message.isMissed) return null;
  const [from, to] = [layout.lanes.forActor(message.from), layout.lanes.forActor(message.to)];
  return from && to && messageLineOf(layout, { message, from, to });
}

const markSizePx = ({ stepPx }: LaneLayout): number => clamp(stepPx / 10, 3, 6.5);

export const quorumBadgeRadiusPx = (lanes: LaneLayout): number => 3.6 * markSizePx(lanes);

/** Returns the bounds of the badge, if there is one, which labels must not cover. */
export function quorumBadgeBoxes({ write, lanes, xOf }: SpacetimeLayout): readonly Rect[] {
  if (!write || write.commit.durableUs === null) return [];
  const [r, y] = [quorumBadgeRadiusPx(lanes), lanes.forActor(write.commit.instance)?.y ?? 0];
  return [rectAround({ x: xOf(write.commit.durableUs), y }, 2 * r)];
}

/**
 * Shades the area between the redo message and the ack of each round trip that counted toward the
 * write quorum.
 */
export function drawRoundTripAreas(pen: Pen, layout: SpacetimeLayout): void {
  for (const { redo, ack, role } of layout.write?.roundTrips ?? []) {
    const [outbound, inbound] = [lineUnlessLost(layout, redo), lineUnlessLost(layout, ack)];
    if (!outbound || inbound?.state !== 'arrived' || role === 'late') continue;
    const corners = [...lineCoords(outbound), ...lineCoords(inbound)];
    const gradient = { fill: pen.colors.redo, fade: pen.colors.ack };
    const opacity = role === 'completes-quorum' ? 2 * ROUND_TRIP_OPACITY : ROUND_TRIP_OPACITY;
    pen.withOwner(`sail ${redo?.to}`, opacity, () =>
      pen.polygon('cloth', 'edge', corners, gradient),
    );
  }
}

const ROLE_DRAW_ORDER: readonly SegmentRoundTrip['role'][] = [
  'late',
  'open',
  'counted',
  'completes-quorum',
];

/**
 * Draws the followed write in color: the client's query, the round trip to each segment, and the
 * reply.
 */
export function drawFollowedWrite(pen: Pen, layout: SpacetimeLayout): void {
  const { write } = layout;
  if (!write) return;
  const size = markSizePx(layout.lanes);
  const trips = write.roundTrips.toSorted(
    (a, b) => ROLE_DRAW_ORDER.indexOf(a.role) - ROLE_DRAW_ORDER.indexOf(b.role),
  );
  for (const trip of trips)
    pen.withOwner(`trip ${trip.redo?.to ?? trip.ack?.from}`, 1, () =>
      drawRoundTrip(pen, layout, trip, size),
    );
  pen.withOwner('write', 1, () => drawClientAndCommit(pen, layout, write, size));
}

const lineCoords = ({ x0, y0, x1, y1 }: MessageLine): readonly number[] => [x0, y0, x1, y1];

function drawRoundTrip(
  pen: Pen,
  layout: SpacetimeLayout,
  { redo, ack, role }: SegmentRoundTrip,
  size: number,
): void {
  const { colors } = pen;
  const [outbound, inbound] = [lineUnlessLost(layout, redo), lineUnlessLost(layout, ack)];
  const isLate = role === 'late';
  const line = (stroke: string): LineStyle =>
    isLate
      ? { stroke: colors.lineStrong, width: 1.25, dash: [7, 3], cap: 'butt' }
      : { stroke, width: role === 'completes-quorum' ? 3 : 2, cap: 'butt' };
  const hollow = { fill: colors.surface, stroke: colors.lineStrong, width: 1.5 };
  const half = isLate ? size * 0.8 : size;
  if (outbound) pen.lines('there', 'flight', lineCoords(outbound), line(colors.redoStroke));
  if (outbound && ack && outbound.state === 'arrived') {
    const disk = { stroke: isLate ? colors.lineStrong : colors.text, width: half * 0.9 };
    const { x1, y1 } = outbound;
    pen.lines('disk', 'mark', [x1, y1, layout.xOf(ack.sentUs), y1], disk);
  }
  if (inbound) {
    pen.lines('back', 'flight', lineCoords(inbound), line(colors.ackStroke));
    const ring = isLate ? hollow : { fill: colors.surface, stroke: colors.ackStroke, width: 2.5 };
    pen.circle('answer', 'flight', inbound.x1, inbound.y1, half, ring);
  }
  if (!outbound) return;
  const square = isLate ? hollow : { fill: colors.redo, stroke: colors.redoStroke, width: 1.25 };
  pen.rect('change', 'flight', rectAround({ x: outbound.x1, y: outbound.y1 }, 2 * half), 2, square);
}

function drawClientAndCommit(
  pen: Pen,
  layout: SpacetimeLayout,
  write: FollowedWrite,
  size: number,
): void {
  const { colors } = pen;
  const { durableUs, interruptedUs, instance } = write.commit;
  const [query, reply] = [lineUnlessLost(layout, write.query), lineUnlessLost(layout, write.reply)];
  const y = layout.lanes.forActor(instance)?.y ?? 0;
  if (query) {
    pen.lines('query', 'flight', lineCoords(query), { stroke: colors.text, width: 1.75 });
    pen.circle('asks', 'mark', query.x0, query.y0, size, {
      fill: colors.surface,
      stroke: colors.redoStroke,
      width: 2.5,
    });
  }
  if (reply)
    pen.lines('reply', 'flight', lineCoords(reply), { stroke: colors.ackStroke, width: 1.75 });
  if (reply?.state === 'arrived') {
    const { x1: x, y1: top } = reply;
    const checkMark = [-0.55, 0, -0.12, 0.45, 0.6, -0.42].map(
      (offset, k) => (k % 2 ? top : x) + offset * size,
    );
    pen.circle('answered', 'mark', x, top, size * 1.35, { fill: colors.ack });
    pen.poly('tick', 'mark', checkMark, { stroke: colors.onAck, width: 2 });
  }
  if (interruptedUs !== null) drawLostMessageMark(pen, layout.xOf(interruptedUs), y);
  if (durableUs === null) return;
  const counted = write.roundTrips.filter(({ role }) => role !== 'late').map(({ slot }) => slot);
  drawQuorumBadge(pen, { x: layout.xOf(durableUs), y }, quorumBadgeRadiusPx(layout.lanes), counted);
}

/** Draws a bar over each interval for which a replica delayed a read. */
export function drawDelayedReads(pen: Pen, { events, xOf }: SpacetimeLayout): void {
  const style = { fill: pen.colors.page, stroke: pen.colors.pageStroke, width: 1 };
  for (const { event, lane } of events) {
    const { id, atUs, waitedUs } = event;
    if (waitedUs === undefined) continue;
    const x = xOf(atUs - waitedUs);
    const box = rect(x, lane.y - 4, Math.max(2, xOf(atUs) - x), 8);
    pen.withOwner(`held ${id}`, 0.7, () => pen.rect('held', 'edge', box, 2, style));
  }
}
