/*
 * Each connection of the built-in workload carries both writes and reads, so either can hold up the
 * other. A read that blocks its connection times out, and goes back to the workload's driver
 * (`read-routing.ts`), as does one that fails. The reads behind a stalled statement at the writer
 * move to spare connections. Console sessions keep waiting, as a MySQL client does.
 */

import {
  clientOfSession,
  REPLICA_READ_SESSION,
  WRITER_READ_SESSION,
} from '../../database/statements/connections.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply, SubmitStatementsMessage } from '../messages/messages.ts';
import type { InstanceRespondsMessage, ReadFailedMessage } from '../messages/messages-reads.ts';
import { EMPTY_REPLY } from '../messages/reply.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT, LOAD_GENERATOR_ID } from '../volume/topology.ts';
import type { ClientRule } from './client-connection.ts';
import { type Client, cloneClient, type PendingStatement } from './client-connection.ts';

/**
 * The longest time that replica reads may block a statement queued for the writer (protocol
 * choice).
 */
const READ_TIMEOUT_US = 20_000;

/** The longest time that any statement may block the reads queued behind it (protocol choice). */
const STALL_US = 100_000;

const READ_TIMER_NAME = 'read timeout';

const TIMED_OUT_MESSAGE =
  'The read replica timed out. This connection sends its reads elsewhere until the replica responds.';

const hasDriver = ({ isApplication, engine }: Client): boolean =>
  isApplication && engineHasRule(engine, 'reads follow the open replicas');

/** The workload's write transactions contain no SELECT. */
const isRead = ({ statement }: PendingStatement): boolean => statement.kind === 'select';

export const isAtReplica = ({ current, writer }: Client): boolean =>
  current !== null && current.endpoint !== CLUSTER_ENDPOINT && current.endpoint !== writer;

/** True if a statement for the writer is queued behind a replica read. */
const isBlockedByRead = (client: Client): boolean =>
  client.isApplication &&
  isAtReplica(client) &&
  client.queue.some(({ endpoint }) => endpoint === CLUSTER_ENDPOINT) &&
  engineHasRule(client.engine, 'replica reads time out');

/**
 * Arms the read timeout when the connection becomes blocked, and disarms it when it is unblocked.
 * Consecutive reads share one timeout.
 */
export function withReadTimer(outcome: RuleResult<Client>): RuleResult<Client> {
  const [client, effects] = outcome;
  const isBlocked = isBlockedByRead(client);
  if (isBlocked === client.hasReadTimer) return outcome;
  const next = cloneClient(client);
  next.hasReadTimer = isBlocked;
  const timer = isBlocked
    ? arm(READ_TIMER_NAME, READ_TIMEOUT_US, signal('READ_TIMEOUT'))
    : disarm(READ_TIMER_NAME);
  return [next, [...effects, timer]];
}

/**
 * Fails the current read, and marks the replica as unresponsive. Without a driver, the queued reads
 * go to the writer.
 */
export const timeOutRead: ClientRule = (client, { atUs }) => {
  const { id, session, endpoint, unresponsive, queue } = client;
  const next = cloneClient(client);
  next.unresponsive = [...unresponsive, endpoint];
  const reply: QueryReply = { ...EMPTY_REPLY, session, problem: TIMED_OUT_MESSAGE, lost: true };
  if (!hasDriver(client)) {
    next.queue = queue.map((pending) => ({ ...pending, endpoint: CLUSTER_ENDPOINT }));
    return [next, [send(id, reply)]];
  }
  // The timer and a new statement can both time out the read in one microsecond.
  if (client.current && unresponsive.includes(client.current.endpoint)) return [client, NO_EFFECTS];
  // The timer stays set after it fires, and the next read needs one of its own.
  next.hasReadTimer = false;
  const report = reportFailedRead(client, endpoint, 'timeout', atUs);
  return [next, [disarm(READ_TIMER_NAME), ...report, send(id, reply)]];
};

/** Returns the current read to the driver, with the rest of its batch. */
export function reportFailedRead(
  client: Client,
  instance: ActorId,
  cause: ReadFailedMessage['cause'],
  failedUs: Micros,
): readonly Effect[] {
  const { current, queue } = client;
  if (current === null || !isRead(current) || !hasDriver(client)) return NO_EFFECTS;
  const statements = [current, ...queue.filter(({ batch }) => batch === current.batch)].map(
    ({ statement }) => statement,
  );
  const failed: ReadFailedMessage = { type: 'READ_FAILED', instance, cause, failedUs, statements };
  return [send(LOAD_GENERATOR_ID, failed)];
}

/** Reports a read whose connection was lost, unless the client itself gave up on it. */
export const reportLostRead = (
  client: Client,
  { message, from, sentUs }: Delivery<QueryReply>,
): readonly Effect[] =>
  from === client.id
    ? NO_EFFECTS
    : reportFailedRead(client, from, message.refused ? 'refused' : 'disconnected', sentUs);

/** True if the current statement has blocked the reads behind it for too long. */
export const isStalled = (client: Client, atUs: Micros): boolean =>
  client.sinceUs !== null && atUs - client.sinceUs >= STALL_US && hasDriver(client);

/**
 * Moves the queued reads from a connection that waits for the writer to the spare connections. The
 * spare for replicas never waits for the writer.
 */
export function handOverReads(client: Client): RuleResult<Client> {
  const { queue, resolved: writer } = client;
  if (!queue.some(isRead)) return [client, NO_EFFECTS];
  const next = cloneClient(client);
  next.queue = queue.filter((pending) => !isRead(pending));
  const effects = queue.filter(isRead).map(({ endpoint, statement }) => {
    const spare = endpoint === CLUSTER_ENDPOINT ? WRITER_READ_SESSION : REPLICA_READ_SESSION;
    const statements = [statement];
    const submit: SubmitStatementsMessage = {
      type: 'SUBMIT',
      endpoint,
      writer,
      statements,
      text: '',
    };
    return send(clientOfSession(spare), submit);
  });
  return [next, effects];
}

/** Without a driver, redirects a workload statement to the writer if its replica is unresponsive. */
export const rerouteIfUnresponsive = (
  client: Client,
  pending: PendingStatement,
): PendingStatement =>
  client.isApplication && client.unresponsive.includes(pending.endpoint) && !hasDriver(client)
    ? { ...pending, endpoint: CLUSTER_ENDPOINT }
    : pending;

/** Discards the reply to an abandoned statement, and marks its sender as responsive again. */
export const dropLateReply: ClientRule<QueryReply> = (client, { from }) => {
  if (!client.unresponsive.includes(from)) return [client, []];
  const next = cloneClient(client);
  next.unresponsive = client.unresponsive.filter((replica) => replica !== from);
  const responds: InstanceRespondsMessage = { type: 'INSTANCE_RESPONDS', instance: from };
  return [next, hasDriver(client) ? [send(LOAD_GENERATOR_ID, responds)] : []];
};
