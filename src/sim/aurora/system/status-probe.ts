/**
 * `replica_host_status` measures liveness on demand (protocol choice): periodic reports would fill an idle run with
 * events. The writer probes its replicas with an empty part of the stream, and a replica asks the writer for one.
 */
import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type StatusQuery, statusTimer } from '../access/status-query.ts';
import type { Query } from '../messages/messages.ts';
import { sendFeedback } from '../replica/replica-stream.ts';
import { playsBy } from '../settings/engine-version.ts';
import { cloneWriter, type ReplicaLink } from '../writer/writer.ts';
import { streamToAll } from '../writer/writer-stream.ts';
import type { Server } from './server.ts';

/** A round trip to another zone, and some more. */
const FIRST_WAIT_US = 2_000;
/** The wait doubles up to this timeout, which lets a slow replica answer. */
const TIMEOUT_US = 128_000;

export const pendingQuery = (server: Server, { session }: Query): StatusQuery | undefined =>
  server.statusQueries.find((each) => each.session === session);

export const hasAnswered = ({ feedback }: ReplicaLink, { sequence }: StatusQuery): boolean =>
  feedback !== undefined && feedback.sequence >= sequence;

export const isProbeComplete = (server: Server, pending: StatusQuery): boolean =>
  server.role === 'writer'
    ? server.replicas.every((link) => hasAnswered(link, pending))
    : server.sequence >= pending.sequence;

/** Defers the query until the probe is answered or times out. Returns null when the query can run. */
export function awaitProbe(server: Server, query: Delivery<Query>): RuleResult<Server> | null {
  const { message, atUs } = query;
  const again = (delayUs: number) => arm(statusTimer(message.session), delayUs, message);
  if (!playsBy(server.settings.engine, 'replica status is probed')) {
    const isUnknown = server.role === 'writer' && server.replicas.some(({ feedback }) => !feedback);
    if (!isUnknown || query.from === server.id) return null;
    const [next, effects] = probe(server, atUs);
    return [next, [...effects, again(FIRST_WAIT_US)]];
  }
  const pending = pendingQuery(server, message);
  if (pending !== undefined) {
    const waitedUs = atUs - pending.probedAtUs;
    const isOver = waitedUs >= TIMEOUT_US || isProbeComplete(server, pending);
    return isOver ? null : [server, [again(waitedUs)]];
  }
  if (server.role === 'writer' && server.replicas.length === 0) return null;
  const [next, effects] = probe(server, atUs);
  const started = { session: message.session, probedAtUs: atUs, sequence: server.sequence + 1 };
  const statusQueries = [...server.statusQueries, started];
  return [{ ...next, statusQueries }, [...effects, again(FIRST_WAIT_US)]];
}

function probe(server: Server, atUs: number): RuleResult<Server> {
  const [next, effects] =
    server.role === 'writer' ? streamToAll(cloneWriter(server), atUs, []) : sendFeedback(server);
  return [next, effects.map(withReplyRequest)];
}

function withReplyRequest(effect: Effect): Effect {
  if (effect.kind !== 'send') return effect;
  const message = { ...effect.message, asks: true };
  return send(effect.to, message);
}

export const withoutQuery = (server: Server, pending: StatusQuery): Server => ({
  ...server,
  statusQueries: server.statusQueries.filter((each) => each !== pending),
});
