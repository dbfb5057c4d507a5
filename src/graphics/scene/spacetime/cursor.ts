import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { Micros } from '../drawing/view-types.ts';
import { entityOfEvent, entityOfMessage } from './hit-test.ts';
import type { Lane } from './lanes.ts';
import { describeLaneEvent, describeMessage } from './message-text.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

/**
 * A place on a lane where the keyboard cursor can stop: the send or arrival of a message, or a
 * local event.
 */
export interface CursorStop {
  /** `m` followed by a message's `order`, or `e` followed by an event's `id`. */
  readonly markId: string;
  readonly lane: string;
  readonly n: number;
  readonly atUs: Micros;
  readonly message: SentMessage | null;
  readonly event: ActorLocalEvent | null;
}

/** Finds a lane by its ID or by the ID of one of its actors. */
export const findLane = ({ lanes }: SpacetimeLayout, name: string): Lane | null =>
  lanes.all.find(({ id }) => id === name) ?? lanes.forActor(name);

/** Returns all cursor stops on a lane in event order, including those scrolled out of view. */
export function cursorStopsOnLane(layout: SpacetimeLayout, lane: string): readonly CursorStop[] {
  const { history, lanes } = layout;
  const stops = history.messages.flatMap((message) => messageStopsOnLane(layout, message, lane));
  for (const event of history.events) {
    const { id, actor, n, atUs } = event;
    if (lanes.forActor(actor)?.id === lane)
      stops.push({ markId: `e${id}`, lane, n, atUs, message: null, event });
  }
  return stops.sort((a, b) => a.n - b.n);
}

function messageStopsOnLane(
  { lanes, options }: Pick<SpacetimeLayout, 'lanes' | 'options'>,
  message: SentMessage,
  lane: string,
): readonly CursorStop[] {
  const from = lanes.forActor(message.from);
  const to = lanes.forActor(message.to);
  if (message.kind === 'heartbeat' || !from || !to || from === to) return [];
  const { order, sentN, sentUs, arrivedN, dueUs } = message;
  const stop = { markId: `m${order}`, lane, message, event: null };
  if (from.id === lane) return [{ ...stop, n: sentN, atUs: sentUs }];
  const hasArrived = to.id === lane && arrivedN !== null && dueUs <= options.nowUs;
  return hasArrived ? [{ ...stop, n: arrivedN, atUs: dueUs }] : [];
}

export function describeCursorStop(
  { view, options, history }: SpacetimeLayout,
  { message, event }: CursorStop,
): string {
  if (message) return describeMessage(view, message, options.nowUs, history.isSlow(message));
  return event ? describeLaneEvent(view, event) : '';
}

export function cursorStopEntity({ message, event }: CursorStop): HitTarget['entity'] {
  if (message) return entityOfMessage(message);
  return event ? entityOfEvent(event) : null;
}

export function drawLaneCursor(pen: Pen, layout: SpacetimeLayout): void {
  const { cursor } = layout.options;
  const lane = cursor && findLane(layout, cursor.lane);
  const atUs = lane ? cursorTimeUs(layout, { lane: lane.id, markId: cursor.markId }) : null;
  if (!lane || atUs === null) return;
  const x = layout.xOf(atUs);
  if (x > layout.leftPx)
    pen.circle('cursor', 'frame', x, lane.y, 11, { stroke: pen.colors.focus, width: 2 });
}

/** Returns the time of the cursor's mark on its lane, or null if the mark is not visible. */
function cursorTimeUs(
  layout: SpacetimeLayout,
  { lane, markId }: { readonly lane: string; readonly markId: string },
): Micros | null {
  const event = layout.events.find((visible) => `e${visible.event.id}` === markId);
  if (event) return event.event.atUs;
  const visible = layout.messages.find(({ message }) => `m${message.order}` === markId);
  return (visible && messageStopsOnLane(layout, visible.message, lane)[0]?.atUs) ?? null;
}
