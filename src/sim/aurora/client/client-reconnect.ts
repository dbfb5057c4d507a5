import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { EndpointMessage, ResolveEndpointRequest } from '../messages/recovery-messages.ts';
import { EMPTY_REPLY } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT, CONTROL_PLANE_ID } from '../volume/topology.ts';
import { type Client, type ClientStatementState, cloneClient } from './client-connection.ts';

/** Between two looks at where the cluster endpoint leads (protocol choice). */
const ENDPOINT_LOOKUP_INTERVAL = { fromUs: 100_000, toUs: 300_000 };
/** A client that finds no writer for so long gives its statement up (protocol choice). */
const CONNECT_TIMEOUT_US = 60_000_000;

/** The connection was gone before the statement came, and nothing was open on it: ask on a new one. */
export const isStaleConnection = (
  { inTransaction }: Pick<Client, 'inTransaction'>,
  { refused }: QueryReply,
): boolean => refused === 'no-connection' && !inTransaction;

/** This is not the writer (any more), and nothing is lost by asking another. */
export const shouldRetryOnNewWriter = (
  { current, inTransaction }: ClientStatementState<'endpoint'>,
  { refused }: QueryReply,
): boolean => refused !== null && current?.endpoint === CLUSTER_ENDPOINT && !inTransaction;

/** The address of the endpoint that the client knows is no good: it looks for the writer. */
export function startReconnect(client: Client): RuleResult<Client> {
  const { session, endpoint, retries, isApplication, engine } = client;
  // A person who types after a failover is long over should not sit through a backoff.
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

/** Asks where the cluster endpoint leads; the answer may never come. */
export const retryEndpointLookup = (client: Client): RuleResult<Client> => [
  client,
  [resolveEndpoint(), arm('look up', ENDPOINT_LOOKUP_INTERVAL, signal('LOOK_UP'))],
];

function resolveEndpoint(): Effect {
  const resolve: ResolveEndpointRequest = { type: 'RESOLVE' };
  return send(CONTROL_PLANE_ID, resolve);
}

/** An answer is long missing: perhaps the instance is cut off, and the endpoint leads elsewhere by now. */
export function onReplyTimeout(
  client: Client,
  { atUs }: Delivery<Signal<'PATIENCE_OVER'>>,
): RuleResult<Client> {
  const { current, sinceUs, replyTimeoutUs } = client;
  const next = cloneClient(client);
  next.hasReplyTimer = current !== null;
  if (!next.hasReplyTimer) return [next, []];
  const effects: Effect[] = [arm('patience', replyTimeoutUs, signal('PATIENCE_OVER'))];
  const isLate = sinceUs !== null && atUs - sinceUs >= replyTimeoutUs;
  if (isLate && current?.endpoint === CLUSTER_ENDPOINT) effects.push(resolveEndpoint());
  return [next, effects];
}

/** Records where the cluster endpoint leads. */
export function updateWriterAddress(
  client: Client,
  { message }: Delivery<EndpointMessage>,
): RuleResult<Client> {
  if (message.writer === client.writer) return [client, []];
  const next = cloneClient(client);
  next.writer = message.writer;
  const { session } = client;
  return [next, [note({ type: 'reconnect', session, endpoint: message.writer, state: 'found' })]];
}

/** If the statement went to an instance that is no longer the writer, the client stops waiting. Its outcome is unknown. */
export function onEndpointResolved(
  client: Client,
  delivery: Delivery<EndpointMessage>,
): RuleResult<Client> {
  const { id, engine, current, endpoint, retries } = client;
  const [next, effects] = updateWriterAddress(client, delivery);
  const isAbandoned =
    next !== client &&
    (retries === 0 || engineHasRule(engine, 'retried statements time out')) &&
    current?.endpoint === CLUSTER_ENDPOINT &&
    endpoint !== next.writer;
  if (!isAbandoned) return [next, effects];
  const newlyUnresponsive = engineHasRule(engine, 'late replies are dropped') ? [endpoint] : [];
  return [
    { ...next, unresponsive: [...next.unresponsive, ...newlyUnresponsive] },
    [...effects, send(id, connectionLostReply(client, WRITER_REPLACED_MESSAGE))],
  ];
}

const WRITER_REPLACED_MESSAGE =
  'The writer stopped responding and was replaced. If a commit was in progress, its outcome is unknown.';
const NO_WRITER_MESSAGE =
  'Could not connect to a writer within one minute. The statement was not run.';

const connectionLostReply = ({ session }: Client, problem: string): QueryReply => ({
  ...EMPTY_REPLY,
  session,
  problem,
  lost: true,
});

/** Whether a statement has waited for a writer as long as a client is willing to. */
export const hasConnectTimedOut = ({ sinceUs }: Client, atUs: Micros): boolean =>
  sinceUs !== null && atUs - sinceUs >= CONNECT_TIMEOUT_US;

/** Nobody writes: the statement fails. */
export const failWithConnectTimeout = (client: Client): RuleResult<Client> => [
  client,
  [send(client.id, connectionLostReply(client, NO_WRITER_MESSAGE))],
];
