/**
 * Pairs a session's statements with their replies. A reply does not name its statement, and the client
 * ignores some replies and retries after others. The matcher reads that decision from what the client
 * does, so it needs no copy of the client's state.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** The latest statement that a session has sent. */
export interface LastSent {
  readonly session: SessionId;
  readonly statement: Statement | null;
  readonly instance: ActorId | null;
  /** True if the client is looking for a writer. It logs only the first refusal on the way. */
  readonly seeksWriter: boolean;
}

export const nothingSent = (session: SessionId): LastSent => ({
  session,
  statement: null,
  instance: null,
  seeksWriter: false,
});

/**
 * The query can itself be a retry, which opens a connection to the cluster endpoint. Early engines do
 * not name the endpoint, but only a console session chooses one for its writes.
 */
export function lastSentOf(query: QueryMessage, instance: ActorId): LastSent {
  const { session, statement, begins, needsWriter = !isConsoleSession(session) } = query;
  return { session, statement, instance, seeksWriter: begins && needsWriter };
}

function sentIn({ sent }: AuroraEvent, session: SessionId): LastSent | null {
  // A patched writer resends the queries that it has held to itself.
  for (const { message, from, to } of sent)
    if (message.type === 'QUERY' && message.session === session && from !== to)
      return lastSentOf(message, to);
  return null;
}

const reconnectsIn = ({ notes }: AuroraEvent, session: SessionId): boolean =>
  notes.some(
    (note) => note.type === 'reconnect' && note.session === session && note.state === 'lost',
  );

/** Returns the reply if the client takes it as the result of its statement in this event. */
export function matchReply(last: LastSent, event: AuroraEvent): QueryReply | null {
  const { message, from, to } = event.envelope;
  if (message.type !== 'REPLY' || message.session !== last.session || !event.accepted) return null;
  // The client sends its own errors to itself. Any other sender answers an abandoned statement.
  if (from !== last.instance && from !== to) return null;
  if (message.refused === null) return message;
  const isResent =
    message.refused === 'no-connection' &&
    sentIn(event, last.session)?.statement === last.statement;
  return isResent || last.seeksWriter || reconnectsIn(event, last.session) ? null : message;
}

/** Applies an event after `matchReply` has seen it. Returns the same object if nothing changes. */
export function followSent(last: LastSent, event: AuroraEvent): LastSent {
  if (!last.seeksWriter && reconnectsIn(event, last.session)) return { ...last, seeksWriter: true };
  const next = sentIn(event, last.session);
  if (!next) return last;
  // Only a retry follows the lookup of the endpoint.
  if (event.envelope.type !== 'ENDPOINT') return next;
  return next.instance === last.instance ? last : { ...last, instance: next.instance };
}

/** Like `followSent`, for a request that holds the matcher's state. */
export function withLastSent<Request extends { readonly lastSent: LastSent }>(
  request: Request,
  event: AuroraEvent,
): Request {
  const lastSent = followSent(request.lastSent, event);
  return lastSent === request.lastSent ? request : { ...request, lastSent };
}
