import { setup } from 'xstate';
import {
  MAX_QUEUED_STATEMENTS,
  queuedRollback,
  toStatementBatch,
} from '../../database/statements/connections.ts';
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type SignalDelivery, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query, Reply, Submit } from '../messages/messages.ts';
import type { Simulation } from '../messages/messages-faults.ts';
import type { Endpoint } from '../messages/recovery-messages.ts';
import { unanswered } from '../messages/reply.ts';
import { playsBy } from '../settings/engine-version.ts';
import { CLUSTER } from '../volume/topology.ts';
import {
  type Client,
  type ClientInput,
  cloneClient,
  newClient,
  transactionAfter,
  type Waiting,
} from './client-connection.ts';
import { dropLateReply, routed, timeOutRead, withReadTimer } from './client-read-timeout.ts';
import {
  found,
  isStaleConnection,
  isToRetry,
  isWithoutHope,
  learnWriter,
  loseHope,
  onReplyTimeout,
  retryElsewhere,
  retryEndpointLookup,
} from './client-reconnect.ts';
import { beginSimulation, endSimulation } from './client-simulation.ts';

/** Takes statements in; the first goes out at once when the connection is idle. */
function submit(client: Client, { message, atUs }: Delivery<Submit>): RuleResult<Client> {
  const queued = enqueue(client, message);
  return withReadTimer(client.current === null ? next(queued, atUs) : [queued, []]);
}

function enqueue(client: Client, message: Submit): Client {
  if (client.application && client.queue.length >= MAX_QUEUED_STATEMENTS) return client;
  const batch = client.batches + 1;
  const { endpoint, statements, text } = message;
  const added = toStatementBatch(statements, text, batch).map((queued) => ({
    endpoint,
    ...queued,
  }));
  const next = cloneClient(client);
  next.queue = [...client.queue, ...added];
  next.batches = batch;
  return next;
}

function next(client: Client, atUs: Micros): RuleResult<Client> {
  const first = client.queue[0];
  const current = first === undefined ? null : routed(client, first);
  const next = cloneClient(client);
  next.current = current;
  next.sinceUs = null;
  next.tries = 0;
  if (current === null) return [next, NO_EFFECTS];
  next.queue = client.queue.slice(1);
  next.sinceUs = atUs;
  return sendStatement(next, current);
}

/** The present statement, to whoever its endpoint names; the first one there opens a connection. */
function sendStatement(
  client: Mutable<Client>,
  { endpoint, statement, text }: Waiting,
): RuleResult<Client> {
  const address = endpoint === CLUSTER ? client.writer : endpoint;
  const { session, connected, inTransaction } = client;
  const isStrict = playsBy(client.engine, 'transactions belong to connections');
  if (isStrict && inTransaction && connected !== address) return [client, [openElsewhere(client)]];
  if (client.unresponsive.includes(address)) return [client, [stillOwed(client, address)]];
  const begins = connected !== address && !inTransaction;
  const query: Query = isStrict
    ? { type: 'QUERY', session, begins, needsWriter: endpoint === CLUSTER, statement, text }
    : { type: 'QUERY', session, begins, statement, text };
  const effects: Effect[] = [send(address, query)];
  if (endpoint === CLUSTER && !client.patient) {
    effects.push(arm('patience', client.replyTimeoutUs, signal('PATIENCE_OVER')));
    client.patient = true;
  }
  client.endpoint = address;
  client.connected = address;
  return [client, effects];
}

/** Another instance knows nothing of the open transaction, and would report its COMMIT as a success. */
const openElsewhere = ({ session, connected }: Client): Effect =>
  unanswered(
    session,
    `This session has an open transaction on ${connected}. End it there with COMMIT or ROLLBACK, or use another session.`,
  );

/** Replies do not name their statement, so the client could not tell the late one from the new one. */
const stillOwed = ({ session }: Client, instance: ActorId): Effect =>
  unanswered(
    session,
    `${instance} has not answered this session’s previous statement yet. Try again later, or use another session.`,
  );

/** The answer is here: the next statement goes out, if there is one. */
function onReply(client: Client, delivery: Delivery<Reply>): RuleResult<Client> {
  const { message, atUs } = delivery;
  const updated = cloneClient(client);
  updated.queue = queueAfter(client, message);
  updated.inTransaction = transactionAfter(client, message);
  if (message.lost) updated.connected = null;
  if (message.fault === undefined) return withReadTimer(next(updated, atUs));
  const [asking, sendEffects] = next(updated, atUs);
  return [asking, [...beginSimulation(message.fault, atUs), ...sendEffects]];
}

/**
 * What is left to send after an answer. A failure takes the rest of what was submitted with the
 * statement; an application that was inside a transaction rolls it back, if its connection still stands.
 */
function queueAfter({ queue, current, application }: Client, reply: Reply): readonly Waiting[] {
  if (reply.problem === null || current === null) return queue;
  const rest = queue.filter(({ batch }) => batch !== current.batch);
  const rollsBack = application && !reply.lost && rest.length < queue.length;
  const { endpoint, batch } = current;
  return rollsBack ? [{ endpoint, ...queuedRollback(batch) }, ...rest] : rest;
}

/** The connection was gone before the statement came: a new one is opened for it. */
function resendOnNewConnection(client: Client): RuleResult<Client> {
  if (client.current === null) return [client, NO_EFFECTS];
  const again = cloneClient(client);
  again.connected = null;
  return sendStatement(again, client.current);
}

/** The writer was looked up: the statement goes there. */
function resendToResolvedWriter(client: Client, delivery: Delivery<Endpoint>): RuleResult<Client> {
  const [updated, lookupEffects] = learnWriter(client, delivery);
  const [next, sendEffects] = resendOnNewConnection(updated);
  return [next, [...lookupEffects, ...sendEffects]];
}

export type ClientEvent =
  | Delivery<Submit>
  | Delivery<Reply>
  | Delivery<Endpoint>
  | Delivery<Simulation>
  | SignalDelivery<'PATIENCE_OVER' | 'LOOK_UP' | 'READ_TIMEOUT'>;

const isLate = ({ unresponsive }: Client, { from }: ClientEvent): boolean =>
  unresponsive.includes(from);

const isReply = (client: Client, event: ClientEvent): event is Delivery<Reply> =>
  event.type === 'REPLY' &&
  (event.from === client.id || (event.from === client.endpoint && !isLate(client, event)));

/** A connection: idle, waiting for the answer to its statement, or looking for the writer. */
export const clientMachine = setup({
  types: {} as { context: Client; events: ClientEvent; input: ClientInput },
  actions: protocolActions,
  guards: {
    isLate: ({ context, event }) => isLate(context, event),
    isForeign: ({ context, event }) => !isReply(context, event),
    isConnectionGone: ({ context, event }) =>
      isReply(context, event) && isStaleConnection(context, event.message),
    isToRetry: ({ context, event }) => isReply(context, event) && isToRetry(context, event.message),
    hasMore: ({ context, event }) =>
      event.type === 'REPLY' && queueAfter(context, event.message).length > 0,
    isHopeless: ({ context, event }) =>
      event.type === 'LOOK_UP' && isWithoutHope(context, event.atUs),
  },
}).createMachine({
  id: 'client',
  context: ({ input }) => newClient(input),
  initial: 'idle',
  states: {
    idle: {
      on: {
        SUBMIT: { target: 'waiting', actions: ruleAction(submit) },
        REPLY: { guard: 'isLate', actions: ruleAction(dropLateReply) },
        PATIENCE_OVER: { actions: ruleAction(onReplyTimeout) },
        SIMULATION: { actions: ruleAction(endSimulation) },
      },
    },
    waiting: {
      on: {
        SUBMIT: { actions: ruleAction(submit) },
        REPLY: [
          { guard: 'isForeign', actions: ruleAction(dropLateReply) },
          { guard: 'isConnectionGone', actions: ruleAction(resendOnNewConnection) },
          { guard: 'isToRetry', target: 'reconnecting', actions: ruleAction(retryElsewhere) },
          { guard: 'hasMore', actions: ruleAction(onReply) },
          { target: 'idle', actions: ruleAction(onReply) },
        ],
        PATIENCE_OVER: { actions: ruleAction(onReplyTimeout) },
        SIMULATION: { actions: ruleAction(endSimulation) },
        ENDPOINT: { actions: ruleAction(found) },
        READ_TIMEOUT: { actions: ruleAction(timeOutRead) },
      },
    },
    reconnecting: {
      on: {
        SUBMIT: { actions: ruleAction(submit) },
        REPLY: { guard: 'isLate', actions: ruleAction(dropLateReply) },
        LOOK_UP: [
          { guard: 'isHopeless', target: 'waiting', actions: ruleAction(loseHope) },
          { actions: ruleAction(retryEndpointLookup) },
        ],
        ENDPOINT: { target: 'waiting', actions: ruleAction(resendToResolvedWriter) },
        PATIENCE_OVER: { actions: ruleAction(onReplyTimeout) },
        SIMULATION: { actions: ruleAction(endSimulation) },
      },
    },
  },
});
