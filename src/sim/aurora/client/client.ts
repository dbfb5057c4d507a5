/**
 * Models database clients. Each `Client` is one connection, used by either the built-in workload or
 * a console session. It queues statements, sends them one at a time, and follows the cluster
 * endpoint to the new writer after a failover.
 *
 * This file holds the state machine and `client-connection.ts` its state. `client-reconnect.ts`
 * handles endpoint lookups and retries, and `client-reads.ts` handles failed and blocked reads.
 * `load-generator.ts` spreads the workload's transactions over the connections.
 */

import { setup } from 'xstate';
import {
  MAX_QUEUED_STATEMENTS,
  queuedRollback,
  REPLICA_READ_SESSION,
  toStatementBatch,
  WRITER_READ_SESSION,
} from '../../database/statements/connections.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import { mapped } from '../../engine/containers/arrays.ts';
import {
  type ActorId,
  affectNetwork,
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
import { startInjectedFault } from '../cluster/injected-fault-rules.ts';
import type { QueryMessage, QueryReply, SubmitStatementsMessage } from '../messages/messages.ts';
import type { FaultSimulationMessage } from '../messages/messages-faults.ts';
import type { EndpointMessage } from '../messages/recovery-messages.ts';
import { replyWithError } from '../messages/reply.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';
import type { ClientRule } from './client-connection.ts';
import {
  type Client,
  type ClientInput,
  cloneClient,
  isInTransactionAfter,
  newClient,
  type PendingStatement,
} from './client-connection.ts';
import {
  dropLateReply,
  handOverReads,
  isAtReplica,
  isStalled,
  reportFailedRead,
  reportLostRead,
  rerouteIfUnresponsive,
  timeOutRead,
  withReadTimer,
} from './client-reads.ts';
import {
  canSwitchWriter,
  failWithConnectTimeout,
  hasConnectTimedOut,
  isStaleConnection,
  onEndpointResolved,
  onReplyTimeout,
  retryEndpointLookup,
  shouldRetryOnNewWriter,
  startReconnect,
  updateWriterAddress,
} from './client-reconnect.ts';

/** Queues the submitted statements. If the connection is idle, sends the first one immediately. */
const submit: ClientRule<SubmitStatementsMessage> = (client, delivery) => {
  const { message, atUs } = delivery;
  const { current, isApplication, queue, session } = client;
  const isFull = isApplication && queue.length >= MAX_QUEUED_STATEMENTS;
  const queued = isFull ? client : enqueue(client, message);
  if (current === null) return withReadTimer(sendNextStatement(queued, atUs));
  if (!isStalled(client, atUs)) return withReadTimer([queued, []]);
  if (session === REPLICA_READ_SESSION || isAtReplica(client)) return timeOutRead(queued, delivery);
  if (session === WRITER_READ_SESSION) return [queued, []];
  // A read leaves the queue again at once, so it needs no room there.
  const isRead = message.statements[0]?.kind === 'select';
  return handOverReads(isFull && isRead ? enqueue(client, message) : queued);
};

function enqueue(client: Client, message: SubmitStatementsMessage): Client {
  const batch = client.batchCount + 1;
  const { endpoint, statements, text } = message;
  const added = mapped(toStatementBatch(statements, text, batch), (queued) => ({
    endpoint,
    statement: queued.statement,
    text: queued.text,
    batch,
  }));
  const next = cloneClient(client);
  next.queue = client.queue.length === 0 ? added : [...client.queue, ...added];
  next.batchCount = batch;
  next.resolved = message.writer;
  return next;
}

function sendNextStatement(client: Client, atUs: Micros): RuleResult<Client> {
  const first = client.queue[0];
  const current = first === undefined ? null : rerouteIfUnresponsive(client, first);
  const next = cloneClient(client);
  next.current = current;
  next.sinceUs = null;
  next.retries = 0;
  if (current === null) return [next, NO_EFFECTS];
  next.queue = client.queue.slice(1);
  next.sinceUs = atUs;
  return sendStatement(next, current, atUs);
}

/**
 * Sends a statement to the instance that its endpoint resolves to. The first statement to an
 * instance opens a connection.
 */
function sendStatement(
  client: Mutable<Client>,
  { endpoint, statement, text }: PendingStatement,
  atUs: Micros,
): RuleResult<Client> {
  if (client.resolved !== client.writer && canSwitchWriter(client, endpoint))
    client.writer = client.resolved;
  const address = endpoint === CLUSTER_ENDPOINT ? client.writer : endpoint;
  const { session, connectedTo, inTransaction } = client;
  const isStrict = engineHasRule(client.engine, 'transactions belong to connections');
  if (isStrict && inTransaction && connectedTo !== address)
    return [client, [transactionElsewhereError(client)]];
  if (client.unresponsive.includes(address)) {
    const report = reportFailedRead(client, address, 'timeout', atUs);
    return [client, [...report, replyPendingError(client, address)]];
  }
  const begins = connectedTo !== address && !inTransaction;
  const query: QueryMessage = isStrict
    ? {
        type: 'QUERY',
        session,
        begins,
        needsWriter: endpoint === CLUSTER_ENDPOINT,
        statement,
        text,
      }
    : { type: 'QUERY', session, begins, statement, text };
  const effects: Effect[] = [send(address, query)];
  if (endpoint === CLUSTER_ENDPOINT && !client.hasReplyTimer) {
    effects.push(arm('patience', client.replyTimeoutUs, signal('PATIENCE_OVER')));
    client.hasReplyTimer = true;
  }
  client.endpoint = address;
  client.usedClusterEndpoint = endpoint === CLUSTER_ENDPOINT;
  client.connectedTo = address;
  return [client, effects];
}

/**
 * Rejects a statement addressed to another instance during a transaction. That instance has no
 * record of the transaction and would report its COMMIT as successful.
 */
const transactionElsewhereError = ({ session, connectedTo }: Client): Effect =>
  replyWithError(
    session,
    `This session has an open transaction on ${connectedTo}. End it there with COMMIT or ROLLBACK, or use another session.`,
  );

/**
 * Rejects a statement to an instance that still owes a reply. Replies do not identify their
 * statement, so the client could not distinguish the late reply from the new one.
 */
const replyPendingError = ({ session }: Client, instance: ActorId): Effect =>
  replyWithError(
    session,
    `${instance} has not answered this session’s previous statement yet. Try again later, or use another session.`,
  );

/** Handles a reply and sends the next queued statement, if any. */
const onReply: ClientRule<QueryReply> = (client, delivery) => {
  const { message, atUs } = delivery;
  const updated = cloneClient(client);
  updated.queue = queueAfterReply(client, message);
  updated.inTransaction = isInTransactionAfter(client, message);
  if (message.lost) updated.connectedTo = null;
  const sent = sendNextStatement(updated, atUs);
  const [next, sendEffects] = sent;
  if (message.fault) return [next, [...startInjectedFault(message.fault, atUs), ...sendEffects]];
  if (!message.lost) return withReadTimer(sent);
  return withReadTimer([next, [...reportLostRead(client, delivery), ...sendEffects]]);
};

/**
 * Returns the queue after a reply. An error discards the rest of the statement's batch. If that
 * interrupts a workload transaction and the connection is still open, a ROLLBACK is queued first.
 */
function queueAfterReply(
  { queue, current, isApplication }: Client,
  reply: QueryReply,
): readonly PendingStatement[] {
  if (reply.problem === null || current === null) return queue;
  const rest = queue.filter(({ batch }) => batch !== current.batch);
  const rollsBack = isApplication && !reply.lost && rest.length < queue.length;
  const { endpoint, batch } = current;
  return rollsBack ? [{ endpoint, ...queuedRollback(batch) }, ...rest] : rest;
}

const resendOnNewConnection: ClientRule = (client, { atUs }) => {
  if (client.current === null) return [client, NO_EFFECTS];
  const next = cloneClient(client);
  next.connectedTo = null;
  return sendStatement(next, client.current, atUs);
};

/** Resends the current statement to the writer returned by an endpoint lookup. */
const resendToResolvedWriter: ClientRule<EndpointMessage> = (client, delivery) => {
  const [updated, lookupEffects] = updateWriterAddress(client, delivery);
  const [next, sendEffects] = resendOnNewConnection(updated, delivery);
  return [next, [...lookupEffects, ...sendEffects]];
};

/** Deactivates a simulated fault when its duration has elapsed. */
const endInjectedFault: ClientRule<FaultSimulationMessage> = (client, { message }) => [
  client,
  [affectNetwork(message)],
];

export type ClientEvent =
  | Delivery<SubmitStatementsMessage>
  | Delivery<QueryReply>
  | Delivery<EndpointMessage>
  | Delivery<FaultSimulationMessage>
  | SignalDelivery<'PATIENCE_OVER' | 'LOOK_UP' | 'READ_TIMEOUT'>;

const isLateReply = ({ unresponsive }: Client, { from }: ClientEvent): boolean =>
  unresponsive.includes(from);

const isExpectedReply = (client: Client, event: ClientEvent): event is Delivery<QueryReply> =>
  event.type === 'REPLY' &&
  (event.from === client.id || (event.from === client.endpoint && !isLateReply(client, event)));

/**
 * The state machine of a connection: `idle`, `waiting` for a reply, or `reconnecting` to the
 * writer.
 */
export const clientMachine = setup({
  types: {} as { context: Client; events: ClientEvent; input: ClientInput },
  actions: protocolActions,
  guards: {
    isLateReply: ({ context, event }) => isLateReply(context, event),
    isUnexpectedReply: ({ context, event }) => !isExpectedReply(context, event),
    isStaleConnection: ({ context, event }) =>
      isExpectedReply(context, event) && isStaleConnection(context, event.message),
    shouldRetry: ({ context, event }) =>
      isExpectedReply(context, event) && shouldRetryOnNewWriter(context, event.message),
    hasMoreStatements: ({ context, event }) =>
      event.type === 'REPLY' && queueAfterReply(context, event.message).length > 0,
    hasConnectTimedOut: ({ context, event }) =>
      event.type === 'LOOK_UP' && hasConnectTimedOut(context, event.atUs),
  },
}).createMachine({
  id: 'client',
  context: ({ input }) => newClient(input),
  initial: 'idle',
  states: {
    idle: {
      on: {
        SUBMIT: { target: 'waiting', actions: ruleAction(submit) },
        REPLY: { guard: 'isLateReply', actions: ruleAction(dropLateReply) },
        PATIENCE_OVER: { actions: ruleAction(onReplyTimeout) },
        SIMULATION: { actions: ruleAction(endInjectedFault) },
      },
    },
    waiting: {
      on: {
        SUBMIT: { actions: ruleAction(submit) },
        REPLY: [
          { guard: 'isUnexpectedReply', actions: ruleAction(dropLateReply) },
          { guard: 'isStaleConnection', actions: ruleAction(resendOnNewConnection) },
          { guard: 'shouldRetry', target: 'reconnecting', actions: ruleAction(startReconnect) },
          { guard: 'hasMoreStatements', actions: ruleAction(onReply) },
          { target: 'idle', actions: ruleAction(onReply) },
        ],
        PATIENCE_OVER: { actions: ruleAction(onReplyTimeout) },
        SIMULATION: { actions: ruleAction(endInjectedFault) },
        ENDPOINT: { actions: ruleAction(onEndpointResolved) },
        READ_TIMEOUT: { actions: ruleAction(timeOutRead) },
      },
    },
    reconnecting: {
      on: {
        SUBMIT: { actions: ruleAction(submit) },
        REPLY: { guard: 'isLateReply', actions: ruleAction(dropLateReply) },
        LOOK_UP: [
          {
            guard: 'hasConnectTimedOut',
            target: 'waiting',
            actions: ruleAction(failWithConnectTimeout),
          },
          { actions: ruleAction(retryEndpointLookup) },
        ],
        ENDPOINT: { target: 'waiting', actions: ruleAction(resendToResolvedWriter) },
        PATIENCE_OVER: { actions: ruleAction(onReplyTimeout) },
        SIMULATION: { actions: ruleAction(endInjectedFault) },
      },
    },
  },
});
