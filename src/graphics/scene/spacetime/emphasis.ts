import type {
  ActorLocalEvent,
  LocalEventKind,
  SentMessage,
} from '../../../analysis/history/messages/message.ts';
import type { FlightKind } from '../../../sim/aurora/view/view.ts';
import type { EntityRef } from '../drawing/picture.ts';
import type { SpacetimeLayout, VisibleMessage } from './spacetime-types.ts';

/** What could not have affected what the picture is about. */
const OUTSIDE_CONE_OPACITY = 0.4;

const ROUTINE_EVENT_KINDS: ReadonlySet<LocalEventKind> = new Set<LocalEventKind>([
  ...(['persist', 'close', 'queue', 'durable', 'return', 'apply', 'skip', 'read view'] as const),
  ...(['coalesce', 'collect'] as const),
]);
const ROUTINE_MESSAGE_KINDS: readonly FlightKind[] = [
  'redo',
  'ack',
  'stream',
  'query',
  'reply',
  'feedback',
];

/** Every write brings it about: it has no colour, unless it belongs to the write that is followed. */
export const isRoutineMark = (mark: ActorLocalEvent | SentMessage): boolean =>
  'action' in mark
    ? ROUTINE_EVENT_KINDS.has(mark.action)
    : ROUTINE_MESSAGE_KINDS.includes(mark.kind) && mark.lost === null;

/** How strongly a message is drawn. */
export const messageOpacity = ({ cone }: SpacetimeLayout, { message }: VisibleMessage): number =>
  cone === null || cone.messages.has(message.order) ? 1 : OUTSIDE_CONE_OPACITY;

/** How strongly something that happened at one place is drawn. */
export const eventOpacity = ({ cone }: SpacetimeLayout, { n, actor }: ActorLocalEvent): number =>
  cone === null || n <= (cone.lastEvent.get(actor) ?? -1) ? 1 : OUTSIDE_CONE_OPACITY;

type VisibleMarks = Pick<SpacetimeLayout, 'messages' | 'events'>;

/** A mark by its name, if it is in the picture. */
export function findMarkById(
  { messages, events }: VisibleMarks,
  markId: string | null,
): ActorLocalEvent | SentMessage | null {
  if (markId === null) return null;
  const message = messages.find((visible) => `m${visible.message.order}` === markId)?.message;
  return message ?? events.find(({ event }) => `e${event.id}` === markId)?.event ?? null;
}

/** The last in the picture that a thing has done or had, else that has come to it or carried it. */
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
