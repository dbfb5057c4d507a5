import { arm, type Delivery, disarm, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { QueryReply } from '../messages/messages.ts';
import { EMPTY_REPLY } from '../messages/reply.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';
import { type Client, cloneClient, type PendingStatement } from './client-connection.ts';

/*
 * Each connection of the built-in workload carries both writes and replica reads. A replica that is
 * slow or cannot reach storage would block the writes queued behind a read. Such a read therefore
 * times out, and the connection sends reads to the writer until the replica responds. Console
 * sessions keep waiting, as a MySQL client does.
 */

/**
 * The longest time that replica reads may block a statement queued for the writer (protocol
 * choice).
 */
const READ_TIMEOUT_US = 20_000;

const READ_TIMER_NAME = 'read timeout';

const TIMED_OUT_MESSAGE =
  'The read replica timed out. This connection sends reads to the writer until the replica responds.';

/** True if a statement for the writer is queued behind a replica read. */
const isBlockedByRead = ({ current, queue, isApplication, engine, writer }: Client): boolean =>
  isApplication &&
  current !== null &&
  current.endpoint !== CLUSTER_ENDPOINT &&
  current.endpoint !== writer &&
  queue.some(({ endpoint }) => endpoint === CLUSTER_ENDPOINT) &&
  engineHasRule(engine, 'replica reads time out');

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
 * Fails the current read, redirects the queued reads to the writer, and marks the replica as
 * unresponsive.
 */
export function timeOutRead(client: Client): RuleResult<Client> {
  const { id, session, endpoint, unresponsive, queue } = client;
  const next = cloneClient(client);
  next.unresponsive = [...unresponsive, endpoint];
  next.queue = queue.map((pending) => ({ ...pending, endpoint: CLUSTER_ENDPOINT }));
  const reply: QueryReply = { ...EMPTY_REPLY, session, problem: TIMED_OUT_MESSAGE, lost: true };
  return [next, [send(id, reply)]];
}

/** Redirects a workload statement to the writer if its replica is unresponsive. */
export const rerouteIfUnresponsive = (
  { isApplication, unresponsive }: Client,
  pending: PendingStatement,
): PendingStatement =>
  isApplication && unresponsive.includes(pending.endpoint)
    ? { ...pending, endpoint: CLUSTER_ENDPOINT }
    : pending;

/** Discards the reply to an abandoned statement, and marks its sender as responsive again. */
export function dropLateReply(client: Client, { from }: Delivery<QueryReply>): RuleResult<Client> {
  if (!client.unresponsive.includes(from)) return [client, []];
  const next = cloneClient(client);
  next.unresponsive = client.unresponsive.filter((replica) => replica !== from);
  return [next, []];
}
