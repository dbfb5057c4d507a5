import { arm, type Delivery, disarm, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { QueryReply } from '../messages/messages.ts';
import { EMPTY_REPLY } from '../messages/reply.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';
import { type Client, cloneClient, type PendingStatement } from './client-connection.ts';

/*
 * One connection of the built-in workload carries both writes and reads at replicas. A replica that is slow or
 * cannot reach storage would block the writes queued behind a read. So such a read times out, and the
 * connection reads at the writer until the replica answers. Console sessions wait, as a MySQL client does.
 */

/** How long reads at replicas may hold up a statement for the writer (protocol choice). */
const READ_TIMEOUT_US = 20_000;

const READ_TIMER_NAME = 'read timeout';

const TIMED_OUT_MESSAGE =
  'The read replica timed out. This connection sends reads to the writer until the replica responds.';

/** True if a statement for the writer is queued behind a read at a replica. */
const isBlockedByRead = ({ current, queue, isApplication, engine, writer }: Client): boolean =>
  isApplication &&
  current !== null &&
  current.endpoint !== CLUSTER_ENDPOINT &&
  current.endpoint !== writer &&
  queue.some(({ endpoint }) => endpoint === CLUSTER_ENDPOINT) &&
  engineHasRule(engine, 'replica reads time out');

/** Keeps the timer running for exactly as long as the connection is blocked, by one read or by several in a row. */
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

/** Fails the read, sends the queued ones to the writer, and avoids the replica from now on. */
export function timeOutRead(client: Client): RuleResult<Client> {
  const { id, session, endpoint, unresponsive, queue } = client;
  const next = cloneClient(client);
  next.unresponsive = [...unresponsive, endpoint];
  next.queue = queue.map((pending) => ({ ...pending, endpoint: CLUSTER_ENDPOINT }));
  const reply: QueryReply = { ...EMPTY_REPLY, session, problem: TIMED_OUT_MESSAGE, lost: true };
  return [next, [send(id, reply)]];
}

/** The workload's statement, redirected to the writer if its replica is unresponsive. */
export const rerouteIfUnresponsive = (
  { isApplication, unresponsive }: Client,
  pending: PendingStatement,
): PendingStatement =>
  isApplication && unresponsive.includes(pending.endpoint)
    ? { ...pending, endpoint: CLUSTER_ENDPOINT }
    : pending;

/** Drops a reply that is no longer awaited. Its sender is responsive again. */
export function dropLateReply(client: Client, { from }: Delivery<QueryReply>): RuleResult<Client> {
  if (!client.unresponsive.includes(from)) return [client, []];
  const next = cloneClient(client);
  next.unresponsive = client.unresponsive.filter((replica) => replica !== from);
  return [next, []];
}
