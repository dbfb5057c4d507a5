import type { SentMessage } from '../../../analysis/history/messages/message.ts';
import type { Stroke } from '../drawing/display.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import { drawLoss } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawSeal } from '../drawing/seal.ts';
import { lineOf, type MessageLine } from './lines.ts';
import type { FollowedWrite, SpacetimePlan, Trip } from './seen.ts';

/** How much of a sail's colour shows: four lie upon each other. */
const SAIL = 0.13;

function lineUnlessLost(plan: SpacetimePlan, message: SentMessage | null): MessageLine | null {
  const [from, to] = message ? [plan.lanes.of(message.from), plan.lanes.of(message.to)] : [];
  return message && from && to && message.lost === null
    ? lineOf(plan, { message, from, to })
    : null;
}

/** A sail for each round trip that counted: what it covers, the write has waited for. */
export function drawSails(pen: Pen, plan: SpacetimePlan): void {
  for (const { redo, back, part } of plan.write?.trips ?? []) {
    const [out, home] = [lineUnlessLost(plan, redo), lineUnlessLost(plan, back)];
    if (!out || home?.state !== 'arrived' || part === 'late') continue;
    const corners = [out.x0, out.y0, out.x1, out.y1, home.x0, home.y0, home.x1, home.y1];
    const cloth = { fill: pen.colors.redo, fade: pen.colors.ack };
    const strength = part === 'decides' ? 2 * SAIL : SAIL;
    pen.for(`sail ${redo?.to}`, strength, () => pen.poly('cloth', 'edge', corners, cloth, true));
  }
}

const PARTS: readonly Trip['part'][] = ['late', 'open', 'counted', 'decides'];

/** The write that is followed, in colour: from its client to every copy, and back. */
export function drawWrite(pen: Pen, plan: SpacetimePlan): void {
  const { write } = plan;
  if (!write) return;
  const size = clamp(plan.lanes.stepPx / 10, 4, 6.5);
  const trips = write.trips.toSorted((a, b) => PARTS.indexOf(a.part) - PARTS.indexOf(b.part));
  for (const trip of trips)
    pen.for(`trip ${trip.redo?.to ?? trip.back?.from}`, 1, () => drawTrip(pen, plan, trip, size));
  pen.for('write', 1, () => drawEnds(pen, plan, write, size));
}

const ends = ({ x0, y0, x1, y1 }: MessageLine): readonly number[] => [x0, y0, x1, y1];

function drawTrip(pen: Pen, plan: SpacetimePlan, { redo, back, part }: Trip, size: number): void {
  const { colors } = pen;
  const [out, home] = [lineUnlessLost(plan, redo), lineUnlessLost(plan, back)];
  const isLate = part === 'late';
  const line = (stroke: string): Stroke =>
    isLate
      ? { stroke: colors.lineStrong, width: 1.25, dash: [6, 4] }
      : { stroke, width: part === 'decides' ? 3 : 2 };
  const hollow = { fill: colors.surface, stroke: colors.lineStrong, width: 1.5 };
  const half = isLate ? size * 0.8 : size;
  if (out) pen.lines('there', 'flight', ends(out), line(colors.redoStroke));
  if (out && back && out.state === 'arrived') {
    const disk = { stroke: isLate ? colors.lineStrong : colors.text, width: half * 0.9 };
    pen.lines('disk', 'mark', [out.x1, out.y1, plan.xOf(back.sentUs), out.y1], disk);
  }
  if (home) {
    pen.lines('back', 'flight', ends(home), line(colors.ackStroke));
    const ring = isLate ? hollow : { fill: colors.surface, stroke: colors.ackStroke, width: 2.5 };
    pen.circle('answer', 'flight', home.x1, home.y1, half, ring);
  }
  if (!out) return;
  const square = isLate ? hollow : { fill: colors.redo, stroke: colors.redoStroke, width: 1.25 };
  pen.rect('change', 'flight', rect(out.x1 - half, out.y1 - half, 2 * half, 2 * half), 2, square);
}

/** The client who asks and is answered, and between them the moment that made the write safe. */
function drawEnds(pen: Pen, plan: SpacetimePlan, write: FollowedWrite, size: number): void {
  const { colors } = pen;
  const { durableUs, interruptedUs, instance } = write.commit;
  const [query, reply] = [lineUnlessLost(plan, write.query), lineUnlessLost(plan, write.reply)];
  const y = plan.lanes.of(instance)?.y ?? 0;
  if (query) {
    pen.lines('query', 'flight', ends(query), { stroke: colors.text, width: 1.75 });
    pen.circle('asks', 'mark', query.x0, query.y0, size, {
      fill: colors.surface,
      stroke: colors.redoStroke,
      width: 2.5,
    });
  }
  if (reply) pen.lines('reply', 'flight', ends(reply), { stroke: colors.ackStroke, width: 1.75 });
  if (reply?.state === 'arrived') {
    const { x1: x, y1: top } = reply;
    const tick = [-0.55, 0, -0.12, 0.45, 0.6, -0.42].map((by, k) => (k % 2 ? top : x) + by * size);
    pen.circle('answered', 'mark', x, top, size * 1.35, { fill: colors.ack });
    pen.poly('tick', 'mark', tick, { stroke: colors.onAck, width: 2 });
  }
  if (interruptedUs !== null) drawLoss(pen, plan.xOf(interruptedUs), y, 1);
  if (durableUs === null) return;
  const counted = write.trips.filter(({ part }) => part !== 'late').map(({ slot }) => slot);
  drawSeal(pen, { x: plan.xOf(durableUs), y }, size * 4.2, counted);
}

/** The time for which a replica kept a read waiting. */
function drawHeldRead(pen: Pen, fromX: number, toX: number, y: number): void {
  const box = rect(fromX, y - 4, Math.max(2, toX - fromX), 8);
  pen.rect(
    'held',
    'edge',
    box,
    2,
    { fill: pen.colors.page, stroke: pen.colors.pageStroke, width: 1 },
    0.7,
  );
}

export function drawHeldReads(pen: Pen, { events, xOf }: SpacetimePlan): void {
  for (const { event, lane } of events) {
    const { id, atUs, waitedUs } = event;
    if (waitedUs !== undefined)
      pen.for(`held ${id}`, 1, () => drawHeldRead(pen, xOf(atUs - waitedUs), xOf(atUs), lane.y));
  }
}
