import type { ActorLocalEvent, SentMessage } from '../../../analysis/history/messages/message.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { Micros } from '../drawing/view-types.ts';
import { eventSubject, messageSubject } from './hit.ts';
import type { Lane } from './lanes.ts';
import { describeLocalEvent, describeMessage } from './message-words.ts';
import type { SpacetimePlan } from './seen.ts';

/** Something on a lane that the cursor can stand on: an end of a message, or a deed. */
export interface CursorStop {
  /** `m` and the order of a message, or `e` and the name of an event. */
  readonly mark: string;
  readonly lane: string;
  readonly n: number;
  readonly atUs: Micros;
  readonly message: SentMessage | null;
  readonly event: ActorLocalEvent | null;
}

/** A lane by its name, or by that of somebody who stands on it. */
export const laneOf = ({ lanes }: SpacetimePlan, name: string): Lane | null =>
  lanes.all.find(({ id }) => id === name) ?? lanes.of(name);

/** All that can be read on a lane, in order, seen or not. */
export function stopsOf(plan: SpacetimePlan, lane: string): readonly CursorStop[] {
  const { history, lanes } = plan;
  const stops = history.messages.flatMap((message) => endsOn(plan, message, lane));
  for (const event of history.events)
    if (lanes.of(event.actor)?.id === lane)
      stops.push({
        mark: `e${event.id}`,
        lane,
        n: event.n,
        atUs: event.atUs,
        message: null,
        event,
      });
  return stops.sort((a, b) => a.n - b.n);
}

/** The ends of a message that lie on a lane. */
function endsOn(
  { lanes, options }: Pick<SpacetimePlan, 'lanes' | 'options'>,
  message: SentMessage,
  lane: string,
): readonly CursorStop[] {
  const from = lanes.of(message.from);
  const to = lanes.of(message.to);
  if (message.kind === 'heartbeat' || !from || !to || from === to) return [];
  const { order, sentN, sentUs, arrivedN, dueUs } = message;
  const stop = { mark: `m${order}`, lane, message, event: null };
  if (from.id === lane) return [{ ...stop, n: sentN, atUs: sentUs }];
  const here = to.id === lane && arrivedN !== null && dueUs <= options.nowUs;
  return here ? [{ ...stop, n: arrivedN, atUs: dueUs }] : [];
}

/** What stands there, in a sentence. */
export function describeCursorStop(
  { view, options, history }: SpacetimePlan,
  { message, event }: CursorStop,
): string {
  if (message) return describeMessage(view, message, options.nowUs, history.isSlow(message));
  return event ? describeLocalEvent(view, event) : '';
}

/** What is selected by it. */
export function cursorStopEntity({ message, event }: CursorStop): HitTarget['entity'] {
  if (message) return messageSubject(message);
  return event ? eventSubject(event) : null;
}

/** Draws a ring where the cursor stands. */
export function drawLaneCursor(pen: Pen, plan: SpacetimePlan): void {
  const { cursor } = plan.options;
  const lane = cursor && laneOf(plan, cursor.lane);
  const atUs = lane ? momentOf(plan, { lane: lane.id, mark: cursor.mark }) : null;
  if (!lane || atUs === null) return;
  const x = plan.xOf(atUs);
  if (x > plan.leftPx)
    pen.circle('cursor', 'frame', x, lane.y, 11, { stroke: pen.colors.focus, width: 2 });
}

/** When what the cursor stands on happened on its lane; null where it is not in the picture. */
function momentOf(
  plan: SpacetimePlan,
  { lane, mark }: { readonly lane: string; readonly mark: string },
): Micros | null {
  const event = plan.events.find((seen) => `e${seen.event.id}` === mark);
  if (event) return event.event.atUs;
  const seen = plan.messages.find(({ message }) => `m${message.order}` === mark);
  return (seen && endsOn(plan, seen.message, lane)[0]?.atUs) ?? null;
}
