/**
 * Opens and closes the pool's connections. The pool has a fixed size, and learns that a connection
 * is dead only when it uses it. No driver publishes one set of timings, so these are protocol
 * choices.
 */
import { withItem } from '../../engine/containers/arrays.ts';
import { type ActorId, arm, disarm, send } from '../../engine/effect.ts';
import { type Micros, millis, seconds } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { ConnectionTimer, DnsAnswer, DnsQuery } from '../messages/messages-application.ts';
import { note } from '../notes/note.ts';
import type { CloseReason } from '../notes/notes-application.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT, DNS_ID } from '../volume/topology.ts';
import { cachedAddress, withAddress } from './address-cache.ts';
import {
  type Connection,
  closeSocket,
  enterPhase,
  openSocket,
  type Step,
  sendStatement,
} from './application.ts';
import { READER_ENDPOINT } from './dns.ts';
import { MYSQL_ERROR } from './mysql-errors.ts';
import { ENABLE_FORWARDING, selectVariable } from './statements.ts';

/** A connection attempt fails after this much silence, or after the read timeout if that is shorter. */
const CONNECT_TIMEOUT_US = seconds(10);
/** An empty slot tries again after one second on average. */
export const RECONNECT_DELAY = { fromUs: millis(500), toUs: millis(1_500) };
/** Lifetimes vary by this fraction, as in HikariCP, so that connections do not all expire at once. */
const LIFETIME_VARIANCE = 0.25;

const slotTimerName = ({ slot }: Connection): string => `slot ${slot}`;
const lifetimeTimerName = ({ slot }: Connection): string => `lifetime ${slot}`;
const timerOf = <T extends string>(type: T, { slot }: Connection): ConnectionTimer<T> => ({
  type,
  slot,
});

/** Starts the timer that ends the wait for a reply, unless the timeout is null. */
export function armReplyTimeout(
  step: Step,
  connection: Connection,
  timeoutUs: Micros | null,
): void {
  if (timeoutUs !== null)
    step.effects.push(
      arm(slotTimerName(connection), timeoutUs, timerOf('REPLY_TIMEOUT', connection)),
    );
}

export function fillSlot(step: Step, connection: Connection): void {
  const { endpoint } = connection;
  const usesDns = step.app.config.driver === 'plain';
  const instance = usesDns
    ? cachedAddress(step.app.addresses, endpoint, step.atUs)
    : pickFromTopology(step, connection);
  if (instance !== null) {
    connect(step, connection, instance);
    return;
  }
  enterPhase(step, connection, 'resolving');
  const query: DnsQuery = { type: 'DNS_QUERY', endpoint };
  if (usesDns) step.effects.push(send(DNS_ID, query));
}

/**
 * Chooses the writer, or the next reader in turn. A slot that has tried every reader falls back to
 * the writer, as in the wrapper's default `reader-or-writer` mode. Returns null while the writer is
 * unknown.
 */
function pickFromTopology({ app }: Step, { endpoint, unreachable }: Connection): ActorId | null {
  const { writer, instances, readerTurn } = app.topology;
  if (endpoint === CLUSTER_ENDPOINT) return writer;
  if (endpoint !== READER_ENDPOINT) return endpoint;
  const readers = instances.filter((id) => id !== writer);
  // Before the first topology query, the only known instance is the writer.
  if (writer === null && app.topology.refreshedUs === 0) return null;
  app.topology = { ...app.topology, readerTurn: readerTurn + 1 };
  const fallsBack = engineHasRule(app.engine, 'reads fall back to the writer');
  const untried = readers.filter((id) => !fallsBack || !unreachable.includes(id));
  return (
    untried[readerTurn % untried.length] ?? writer ?? readers[readerTurn % readers.length] ?? null
  );
}

export function onDnsAnswer(step: Step, answer: DnsAnswer): void {
  const { app, atUs } = step;
  app.addresses = withAddress(app.addresses, answer, atUs + app.config.dnsCacheUs);
  for (const connection of app.connections)
    if (connection.phase === 'resolving' && connection.endpoint === answer.endpoint)
      connect(step, connection, answer.instance);
}

function connect(step: Step, connection: Connection, instance: ActorId): void {
  // The handshake succeeds on a reader too, so it does not reveal the instance's role.
  const socket = openSocket(step, instance, selectVariable('version'));
  enterPhase(step, connection, 'connecting', { socket, isExpired: false });
  const timeoutUs = Math.min(CONNECT_TIMEOUT_US, step.app.config.readTimeoutUs ?? Infinity);
  armReplyTimeout(step, connection, timeoutUs);
}

export function onHandshakeReply(step: Step, connection: Connection, reply: QueryReply): void {
  const { socket, endpoint, phase } = connection;
  const { forwardsWrites, maxLifetimeUs } = step.app.config;
  if (reply.problem !== null || socket === null) {
    failConnectionAttempt(step, connection, !reply.lost);
  } else if (forwardsWrites && phase === 'connecting') {
    enterPhase(step, connection, 'configuring', { sinceUs: connection.sinceUs });
    sendStatement(step, socket, ENABLE_FORWARDING);
  } else {
    step.effects.push(note({ type: 'connection', ...socket, endpoint, state: 'opened' }));
    if (maxLifetimeUs !== null) {
      const fromUs = Math.floor(maxLifetimeUs * (1 - LIFETIME_VARIANCE));
      const timer = timerOf('LIFETIME_OVER', connection);
      step.effects.push(arm(lifetimeTimerName(connection), { fromUs, toUs: maxLifetimeUs }, timer));
    }
    releaseConnection(step, { ...connection, unreachable: [] }, null);
  }
}

/** Empties a slot whose instance refused the connection or did not answer. */
export function failConnectionAttempt(step: Step, connection: Connection, isOpen: boolean): void {
  const { socket } = connection;
  if (isOpen && socket) closeSocket(step, socket);
  const unreachable = socket ? withItem(connection.unreachable, socket.instance) : [];
  enterPhase(step, connection, 'closed', {
    socket: null,
    error: MYSQL_ERROR.cannotConnect,
    unreachable,
  });
  scheduleRefill(step, connection);
}

function scheduleRefill({ effects }: Step, connection: Connection): void {
  effects.push(arm(slotTimerName(connection), RECONNECT_DELAY, timerOf('RECONNECT', connection)));
}

/** Returns a connection to the pool after a statement that ended with `error`, or with none. */
export function releaseConnection(step: Step, connection: Connection, error: number | null): void {
  step.effects.push(disarm(slotTimerName(connection)));
  if (connection.isExpired) closeConnection(step, connection, 'expired', error);
  else enterPhase(step, connection, 'idle', { request: null, error });
}

/** Closes a connection and opens another in its slot. */
export function closeConnection(
  step: Step,
  connection: Connection,
  reason: CloseReason,
  error: number | null,
): void {
  const { socket, endpoint } = connection;
  if (socket === null) return;
  step.effects.push(
    disarm(slotTimerName(connection)),
    disarm(lifetimeTimerName(connection)),
    note({ type: 'connection', ...socket, endpoint, state: reason }),
  );
  closeSocket(step, socket);
  const closed = enterPhase(step, connection, 'closed', { socket: null, request: null, error });
  if (error === null) fillSlot(step, closed);
  else scheduleRefill(step, closed);
}

/** Replaces an idle connection that has reached its lifetime. A pool never closes one that is in use. */
export function expireConnection(step: Step, connection: Connection): void {
  if (connection.phase === 'idle') closeConnection(step, connection, 'expired', null);
  else
    step.app.connections = step.app.connections.with(connection.slot, {
      ...connection,
      isExpired: true,
    });
}
