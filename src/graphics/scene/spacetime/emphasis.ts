import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import type { FlightKind } from '../../../sim/aurora/view/view.ts';
import type { EntityRef } from '../drawing/picture.ts';
import { EVENT_STYLES } from './event-styles.ts';
import type { SpacetimeLayout, VisibleMessage } from './spacetime-types.ts';

/**
 * The opacity of marks outside the causal cone, which could not have affected the highlighted write
 * or event.
 */
const OUTSIDE_CONE_OPACITY = 0.4;

const ROUTINE_MESSAGE_KINDS: readonly FlightKind[] = [
  'redo',
  'ack',
  'stream',
  'query',
  'reply',
  'feedback',
];

/**
 * True for the messages and events that every write produces. They are drawn in gray unless they
 * belong to the followed write.
 */
export const isRoutineMark = (mark: ActorLocalEvent | SentMessage): boolean =>
  'action' in mark
    ? EVENT_STYLES[mark.action].shape === undefined
    : ROUTINE_MESSAGE_KINDS.includes(mark.kind) && mark.lost === null && !mark.isError;

export const messageOpacity = ({ cone }: SpacetimeLayout, { message }: VisibleMessage): number =>
  cone === null || cone.messages.has(message.order) ? 1 : OUTSIDE_CONE_OPACITY;

export const eventOpacity = ({ cone }: SpacetimeLayout, { n, actor }: ActorLocalEvent): number =>
  cone === null || n <= (cone.lastEvent.get(actor) ?? -1) ? 1 : OUTSIDE_CONE_OPACITY;

type VisibleMarks = Pick<SpacetimeLayout, 'messages' | 'events'>;

export function findMarkById(
  { messages, events }: VisibleMarks,
  markId: string | null,
): ActorLocalEvent | SentMessage | null {
  if (markId === null) return null;
  const message = messages.find((visible) => `m${visible.message.order}` === markId)?.message;
  return message ?? events.find(({ event }) => `e${event.id}` === markId)?.event ?? null;
}

/**
 * Returns the last visible event that involves the entity. If there is none, returns the last
 * visible message that was sent to the entity or carried it.
 */
export function findLastMarkForEntity(
  { messages, events }: VisibleMarks,
  entity: EntityRef | null,
): ActorLocalEvent | SentMessage | null {
  if (entity === null) return null;
  const { kind, id } = entity;
  const includesEntity = (actors: readonly string[]): boolean =>
    ['node', 'instance', 'segment'].includes(kind) && actors.includes(id);
  const lastEvent = events.findLast(({ event: { lsn, page }, lane }) =>
    kind === 'record' || kind === 'page'
      ? String(kind === 'page' ? page : lsn) === id
      : includesEntity(lane.actors),
  );
  const message = messages.findLast(
    (visible) => includesEntity(visible.to.actors) || messageCarries(visible.message, entity),
  );
  return lastEvent?.event ?? message?.message ?? null;
}

function messageCarries(
  { first, last, page, txns }: SentMessage,
  { kind, id }: EntityRef,
): boolean {
  switch (kind) {
    case 'record':
      return first !== null && last !== null && Number(id) >= first && Number(id) <= last;
    case 'page':
      return String(page) === id;
    default:
      return kind === 'transaction' && txns.includes(Number(id));
  }
}
