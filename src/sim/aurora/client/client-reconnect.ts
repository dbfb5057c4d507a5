import { CONNECT_TIMEOUT_US } from '../../database/statements/connections.ts';
import { type ActorId, arm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { EndpointMessage, ResolveEndpointRequest } from '../messages/recovery-messages.ts';
import { EMPTY_REPLY } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT, CONTROL_PLANE_ID } from '../volume/topology.ts';
import type { ClientRule } from './client-connection.ts';
import { type Client, type ClientStatementState, cloneClient } from './client-connection.ts';

/** The range of delays between cluster endpoint lookups (protocol choice). */
const ENDPOINT_LOOKUP_INTERVAL = { fromUs: 100_000, toUs: 300_000 };

/**
 * True if the connection had closed before the statement arrived and no transaction was open, so
 * the statement can be resent on a new connection.
 */
export const isStaleConnection = (
  { inTransaction }: Pick<Client, 'inTransaction'>,
  { refused }: QueryReply,
): boolean => refused === 'no-connection' && !inTransaction;

/**
 * True if a statement sent through the cluster endpoint was refused outside a transaction, so it is
 * safe to retry on the current writer.
 */
export const shouldRetryOnNewWriter = (
  { current, inTransaction }: ClientStatementState<'endpoint'>,
  { refused }: QueryReply,
): boolean => refused !== null && current?.endpoint === CLUSTER_ENDPOINT && !inTransaction;

/** True unless a statement continues a transaction or an open connection to the cluster endpoint. */
export const canSwitchWriter = (client: Client, endpoint: ActorId): boolean =>
  !client.inTransaction &&
  !(
    endpoint === CLUSTER_ENDPOINT &&
    client.usedClusterEndpoint &&
    client.connectedTo === client.writer
  ) &&
  engineHasRule(client.engine, 'new connections resolve the endpoint');

/**
 * Drops the connection and schedules a cluster endpoint lookup, because the cached writer address
 * is stale.
 */
export function startReconnect(client: Client): RuleResult<Client> {
  const { session, endpoint, retries, isApplication, engine } = client;
  // Skip the backoff on a console session's first retry, since the failover may have finished long
  // before the user typed the statement.
  const isImmediate =
    retries === 0 && !isApplication && engineHasRule(engine, 'console reconnects at once');
  const effects: Effect[] = [
    arm('look up', isImmediate ? 0 : ENDPOINT_LOOKUP_INTERVAL, signal('LOOK_UP')),
  ];
  if (retries === 0) effects.push(note({ type: 'reconnect', session, endpoint, state: 'lost' }));
  const next = cloneClient(client);
  next.retries = retries + 1;
  next.connectedTo = null;
  return [next, effects];
}

/** Looks up the cluster endpoint, and schedules another attempt in case there is no response. */
export const retryEndpointLookup = (client: Client): RuleResult<Client> => [
  client,
  [resolveEndpoint(), arm('look up', ENDPOINT_LOOKUP_INTERVAL, signal('LOOK_UP'))],
];

function resolveEndpoint(): Effect {
  const resolve: ResolveEndpointRequest = { type: 'RESOLVE' };
  return send(CONTROL_PLANE_ID, resolve);
}

/**
 * Handles the reply timer. If the reply is overdue, looks up the cluster endpoint again, since the
 * writer may have been partitioned and replaced.
 */
export const onReplyTimeout: ClientRule<Signal<'PATIENCE_OVER'>> = (client, { atUs }) => {
  const { current, sinceUs, replyTimeoutUs } = client;
  const next = cloneClient(client);
  next.hasReplyTimer = current !== null;
  if (!next.hasReplyTimer) return [next, []];
  const effects: Effect[] = [arm('patience', replyTimeoutUs, signal('PATIENCE_OVER'))];
  const isLate = sinceUs !== null && atUs - sinceUs >= replyTimeoutUs;
  if (isLate && current?.endpoint === CLUSTER_ENDPOINT) effects.push(resolveEndpoint());
  return [next, effects];
};

/** Caches the writer that the cluster endpoint resolved to. */
export const updateWriterAddress: ClientRule<EndpointMessage> = (client, { message }) => {
  const next = cloneClient(client);
  next.resolved = message.writer;
  if (message.writer === client.writer) return [next, []];
  next.writer = message.writer;
  const { session } = client;
  return [next, [note({ type: 'reconnect', session, endpoint: message.writer, state: 'found' })]];
};

/**
 * Handles an endpoint lookup while a statement is in flight. If the statement went to an instance
 * that is no longer the writer, the client abandons it and reports its outcome as unknown.
 */
export const onEndpointResolved: ClientRule<EndpointMessage> = (client, delivery) => {
  const { id, engine, current, endpoint, retries } = client;
  const [next, effects] = updateWriterAddress(client, delivery);
  const isAbandoned =
    next.writer !== client.writer &&
    (retries === 0 || engineHasRule(engine, 'retried statements time out')) &&
    current?.endpoint === CLUSTER_ENDPOINT &&
    endpoint !== next.writer;
  if (!isAbandoned) return [next, effects];
  const newlyUnresponsive = engineHasRule(engine, 'late replies are dropped') ? [endpoint] : [];
  return [
    { ...next, unresponsive: [...next.unresponsive, ...newlyUnresponsive] },
    [...effects, send(id, connectionLostReply(client, WRITER_REPLACED_MESSAGE))],
  ];
};

const WRITER_REPLACED_MESSAGE =
  'The writer stopped responding and was replaced. If a commit was in progress, its outcome is unknown.';
export const NO_WRITER_MESSAGE =
  'Could not connect to a writer within one minute. The statement was not run.';

const connectionLostReply = ({ session }: Client, problem: string): QueryReply => ({
  ...EMPTY_REPLY,
  session,
  problem,
  lost: true,
});

/** True if the current statement has waited at least `CONNECT_TIMEOUT_US` for a writer. */
export const hasConnectTimedOut = ({ sinceUs }: Client, atUs: Micros): boolean =>
  sinceUs !== null && atUs - sinceUs >= CONNECT_TIMEOUT_US;

/** Fails the current statement because no writer was found in time. */
export const failWithConnectTimeout = (client: Client): RuleResult<Client> => [
  client,
  [send(client.id, connectionLostReply(client, NO_WRITER_MESSAGE))],
];
