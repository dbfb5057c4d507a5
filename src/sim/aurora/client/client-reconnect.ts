import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { Reply } from '../messages/messages.ts';
import type { Endpoint, Resolve } from '../messages/recovery-messages.ts';
import { NOTHING } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { playsBy } from '../settings/engine-version.ts';
import { CLUSTER, CONTROL } from '../volume/topology.ts';
import { type Client, type Conversation, cloneClient } from './client-connection.ts';

/** Between two looks at where the cluster endpoint leads (protocol choice). */
const ENDPOINT_LOOKUP_INTERVAL = { fromUs: 100_000, toUs: 300_000 };
/** A client that finds no writer for so long gives its statement up (protocol choice). */
const HOPELESS_US = 60_000_000;

/** The connection was gone before the statement came, and nothing was open on it: ask on a new one. */
export const isStaleConnection = (
  { inTransaction }: Pick<Client, 'inTransaction'>,
  { refused }: Reply,
): boolean => refused === 'no-connection' && !inTransaction;

/** This is not the writer (any more), and nothing is lost by asking another. */
export const isToRetry = (
  { current, inTransaction }: Conversation<'endpoint'>,
  { refused }: Reply,
): boolean => refused !== null && current?.endpoint === CLUSTER && !inTransaction;

/** The address of the endpoint that the client knows is no good: it looks for the writer. */
export function retryElsewhere(client: Client): RuleResult<Client> {
  const { session, endpoint, tries, application, engine } = client;
  // A person who types after a failover is long over should not sit through a backoff.
  const isImmediate = tries === 0 && !application && playsBy(engine, 'console reconnects at once');
  const effects: Effect[] = [
    arm('look up', isImmediate ? 0 : ENDPOINT_LOOKUP_INTERVAL, signal('LOOK_UP')),
  ];
  if (tries === 0) effects.push(note({ type: 'reconnect', session, endpoint, state: 'lost' }));
  const next = cloneClient(client);
  next.tries = tries + 1;
  next.connected = null;
  return [next, effects];
}

/** Asks where the cluster endpoint leads; the answer may never come. */
export const retryEndpointLookup = (client: Client): RuleResult<Client> => [
  client,
  [resolving(), arm('look up', ENDPOINT_LOOKUP_INTERVAL, signal('LOOK_UP'))],
];

function resolving(): Effect {
  const resolve: Resolve = { type: 'RESOLVE' };
  return send(CONTROL, resolve);
}

/** An answer is long missing: perhaps the instance is cut off, and the endpoint leads elsewhere by now. */
export function onReplyTimeout(
  client: Client,
  { atUs }: Delivery<Signal<'PATIENCE_OVER'>>,
): RuleResult<Client> {
  const { current, sinceUs, replyTimeoutUs } = client;
  const next = cloneClient(client);
  next.patient = current !== null;
  if (!next.patient) return [next, []];
  const effects: Effect[] = [arm('patience', replyTimeoutUs, signal('PATIENCE_OVER'))];
  const isLate = sinceUs !== null && atUs - sinceUs >= replyTimeoutUs;
  if (isLate && current?.endpoint === CLUSTER) effects.push(resolving());
  return [next, effects];
}

/** Records where the cluster endpoint leads. */
export function learnWriter(client: Client, { message }: Delivery<Endpoint>): RuleResult<Client> {
  if (message.writer === client.writer) return [client, []];
  const next = cloneClient(client);
  next.writer = message.writer;
  const { session } = client;
  return [next, [note({ type: 'reconnect', session, endpoint: message.writer, state: 'found' })]];
}

/** If the statement went to an instance that is no longer the writer, the client stops waiting. Its outcome is unknown. */
export function found(client: Client, delivery: Delivery<Endpoint>): RuleResult<Client> {
  const { id, engine, current, endpoint, tries } = client;
  const [next, effects] = learnWriter(client, delivery);
  const isAbandoned =
    next !== client &&
    (tries === 0 || playsBy(engine, 'retried statements time out')) &&
    current?.endpoint === CLUSTER &&
    endpoint !== next.writer;
  if (!isAbandoned) return [next, effects];
  const owed = playsBy(engine, 'late replies are dropped') ? [endpoint] : [];
  return [
    { ...next, unresponsive: [...next.unresponsive, ...owed] },
    [...effects, send(id, connectionLostReply(client, WRITER_REPLACED_MESSAGE))],
  ];
}

const WRITER_REPLACED_MESSAGE =
  'The writer stopped responding and was replaced. If a commit was in progress, its outcome is unknown.';
const NO_WRITER = 'Could not connect to a writer within one minute. The statement was not run.';

const connectionLostReply = ({ session }: Client, problem: string): Reply => ({
  ...NOTHING,
  session,
  problem,
  lost: true,
});

/** Whether a statement has waited for a writer as long as a client is willing to. */
export const isWithoutHope = ({ sinceUs }: Client, atUs: Micros): boolean =>
  sinceUs !== null && atUs - sinceUs >= HOPELESS_US;

/** Nobody writes: the statement fails. */
export const loseHope = (client: Client): RuleResult<Client> => [
  client,
  [send(client.id, connectionLostReply(client, NO_WRITER))],
];
