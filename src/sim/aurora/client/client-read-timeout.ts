import { arm, type Delivery, disarm, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Reply } from '../messages/messages.ts';
import { NOTHING } from '../messages/reply.ts';
import { playsBy } from '../settings/engine-version.ts';
import { CLUSTER } from '../volume/topology.ts';
import { type Client, cloneClient, type Waiting } from './client-connection.ts';

/*
 * One connection of the built-in workload carries both writes and reads at replicas. A replica that is slow or
 * cannot reach storage would block the writes queued behind a read. So such a read times out, and the
 * connection reads at the writer until the replica answers. Console sessions wait, as a MySQL client does.
 */

/** How long reads at replicas may hold up a statement for the writer (protocol choice). */
const READ_TIMEOUT_US = 20_000;

const TIMER = 'read timeout';

const TIMED_OUT =
  'The read replica timed out. This connection sends reads to the writer until the replica responds.';

/** True if a statement for the writer is queued behind a read at a replica. */
const isBlockedByRead = ({ current, queue, application, engine, writer }: Client): boolean =>
  application &&
  current !== null &&
  current.endpoint !== CLUSTER &&
  current.endpoint !== writer &&
  queue.some(({ endpoint }) => endpoint === CLUSTER) &&
  playsBy(engine, 'replica reads time out');

/** Keeps the timer running for exactly as long as the connection is blocked, by one read or by several in a row. */
export function withReadTimer(outcome: RuleResult<Client>): RuleResult<Client> {
  const [client, effects] = outcome;
  const isBlocked = isBlockedByRead(client);
  if (isBlocked === client.hasReadTimer) return outcome;
  const next = cloneClient(client);
  next.hasReadTimer = isBlocked;
  const timer = isBlocked ? arm(TIMER, READ_TIMEOUT_US, signal('READ_TIMEOUT')) : disarm(TIMER);
  return [next, [...effects, timer]];
}

/** Fails the read, sends the queued ones to the writer, and avoids the replica from now on. */
export function timeOutRead(client: Client): RuleResult<Client> {
  const { id, session, endpoint, unresponsive, queue } = client;
  const next = cloneClient(client);
  next.unresponsive = [...unresponsive, endpoint];
  next.queue = queue.map((waiting) => ({ ...waiting, endpoint: CLUSTER }));
  const reply: Reply = { ...NOTHING, session, problem: TIMED_OUT, lost: true };
  return [next, [send(id, reply)]];
}

/** The workload's statement, redirected to the writer if its replica is unresponsive. */
export const routed = ({ application, unresponsive }: Client, waiting: Waiting): Waiting =>
  application && unresponsive.includes(waiting.endpoint)
    ? { ...waiting, endpoint: CLUSTER }
    : waiting;

/** Drops a reply that is no longer awaited. Its sender is responsive again. */
export function dropLateReply(client: Client, { from }: Delivery<Reply>): RuleResult<Client> {
  if (!client.unresponsive.includes(from)) return [client, []];
  const next = cloneClient(client);
  next.unresponsive = client.unresponsive.filter((replica) => replica !== from);
  return [next, []];
}
