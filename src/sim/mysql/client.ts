import { setup } from 'xstate';
import type { SessionId } from '../database/ids.ts';
import {
  CONNECT_TIMEOUT_US,
  isApplicationClient,
  MAX_QUEUED_STATEMENTS,
  type QueuedStatement,
  queuedRollback,
  toStatementBatch,
} from '../database/statements/connections.ts';
import { protocolActions, ruleAction } from '../engine/charts/rule-action.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../engine/effect.ts';
import { type SignalDelivery, signal } from '../engine/signal.ts';
import type { Micros } from '../engine/time.ts';
import type { QueryMessage, QueryReply, SubmitStatementsMessage } from './messages.ts';
import { INSTANCE_IDS, peerInstanceOf, REPLICA_IDS } from './topology.ts';

type RoutedStatement = QueuedStatement & { readonly onReplica?: true };

/** The client side of a connection. It has at most one statement in flight. */
export interface MysqlClient {
  readonly id: ActorId;
  readonly session: SessionId;
  readonly isApplication: boolean;
  /**
   * The instance that receives this client's queries. It switches to the other instance after a
   * refused connection or a timeout.
   */
  readonly endpoint: ActorId;
  readonly queue: readonly RoutedStatement[];
  readonly current: RoutedStatement | null;
  readonly batchCount: number;
  readonly inTransaction: boolean;
  /** When the statement that is being retried was first refused, or null if there is none. */
  readonly refusedUs: Micros | null;
  /** The number of connections that a console session has abandoned after a timeout. */
  readonly connection: number;
}

/** The delay between attempts to reach an open instance. */
const RETRY_DELAY_US = 500_000;
/** A console session tries the instances in turn, and so each one as often as Aurora's client would. */
const CONSOLE_RETRY_DELAY_US = 100_000;
/** How long a client waits for a reply before it assumes that the instance is down. */
const REPLY_TIMEOUT_US = 20_000_000;

/** Creates an idle client that connects to the instance in zone A. */
export const createMysqlClient = (id: ActorId, session: SessionId): MysqlClient => ({
  id,
  session,
  isApplication: isApplicationClient(id),
  endpoint: INSTANCE_IDS.A,
  queue: [],
  current: null,
  batchCount: 0,
  inTransaction: false,
  refusedUs: null,
  connection: 0,
});

/** Queues statements without sending them. */
function enqueue(
  client: MysqlClient,
  { message }: Delivery<SubmitStatementsMessage>,
): RuleResult<MysqlClient> {
  if (client.isApplication && client.queue.length >= MAX_QUEUED_STATEMENTS)
    return [client, NO_EFFECTS];
  const batch = client.batchCount + 1;
  const { statements, text, onReplica } = message;
  const added = toStatementBatch(statements, text, batch);
  const routed = onReplica ? added.map((each) => ({ ...each, onReplica })) : added;
  const queue = [...client.queue, ...routed];
  return [{ ...client, queue, batchCount: batch }, NO_EFFECTS];
}

const onSubmit: typeof enqueue = (client, delivery) => {
  const [queued] = enqueue(client, delivery);
  return client.current === null ? sendNextStatement(queued) : [queued, NO_EFFECTS];
};

function sendNextStatement(client: MysqlClient): RuleResult<MysqlClient> {
  const [current = null, ...queue] = client.queue;
  const { session, connection } = client;
  const endpoint = current?.onReplica ? REPLICA_IDS.instance : client.endpoint;
  const updated: MysqlClient = { ...client, current, queue };
  if (current === null) return [updated, [disarm('patience')]];
  const { statement, text } = current;
  const query: QueryMessage = { type: 'QUERY', session, statement, text, connection };
  return [updated, [send(endpoint, query), arm('patience', REPLY_TIMEOUT_US, signal('TIMEOUT'))]];
}

/**
 * Like Aurora's client, a console session retries a refused statement for a limited time, unless it
 * belongs to a transaction. The workload goes on to its next transaction instead.
 */
const shouldRetry = (
  { isApplication, inTransaction, refusedUs }: MysqlClient,
  { message, atUs }: Delivery<QueryReply>,
): boolean =>
  message.refused === true &&
  !isApplication &&
  !inTransaction &&
  atUs - (refusedUs ?? atUs) < CONNECT_TIMEOUT_US;

/** The first retry is immediate, because the failover may have finished long ago. */
function retryOnPeer(client: MysqlClient, { atUs }: Delivery<QueryReply>): RuleResult<MysqlClient> {
  const { current, queue, refusedUs } = client;
  const next: MysqlClient = {
    ...client,
    endpoint: peerInstanceOf(client.endpoint),
    current: null,
    queue: current ? [current, ...queue] : queue,
    refusedUs: refusedUs ?? atUs,
  };
  const delayUs = refusedUs === null ? 0 : CONSOLE_RETRY_DELAY_US;
  return [next, [arm('patience', delayUs, signal('TRY_AGAIN'))]];
}

/** A failure of the replica says nothing about which instance is the primary. */
const endpointAfterFailure = ({ current, endpoint }: MysqlClient): ActorId =>
  current?.onReplica ? endpoint : peerInstanceOf(endpoint);

function isInTransactionAfter({ current, inTransaction }: MysqlClient, reply: QueryReply): boolean {
  if (reply.problem !== null) return inTransaction && !reply.elsewhere;
  const kind = current?.statement.kind;
  return kind === 'begin' || (inTransaction && kind !== 'commit' && kind !== 'rollback');
}

/**
 * Handles a reply by sending the next statement. If the instance refused or lost the connection,
 * the client switches to the other instance and sends the next statement after a delay.
 */
function onReply(client: MysqlClient, { message }: Delivery<QueryReply>): RuleResult<MysqlClient> {
  const after: MysqlClient = {
    ...client,
    queue: queueAfterReply(client, message),
    inTransaction: isInTransactionAfter(client, message),
    refusedUs: null,
  };
  if (!message.elsewhere) return sendNextStatement(after);
  const redirected: MysqlClient = {
    ...after,
    endpoint: endpointAfterFailure(client),
    current: null,
  };
  if (redirected.queue.length === 0) return sendNextStatement(redirected);
  return [redirected, [arm('patience', RETRY_DELAY_US, signal('TRY_AGAIN'))]];
}

/**
 * Returns the queue that remains after a reply. An error discards the rest of the failed batch, and
 * an application client also queues a rollback of the interrupted transaction.
 */
function queueAfterReply(
  { queue, current, isApplication }: MysqlClient,
  reply: QueryReply,
): readonly QueuedStatement[] {
  if (reply.problem === null || current === null) return queue;
  const { batch } = current;
  const rest = queue.filter((each) => each.batch !== batch);
  if (!isApplication || reply.elsewhere || rest.length === queue.length) return rest;
  return [queuedRollback(batch), ...rest];
}

/**
 * Handles a reply timeout as a lost connection: discards the current batch and switches to the
 * other instance.
 */
function onTimeout(client: MysqlClient): RuleResult<MysqlClient> {
  const { current } = client;
  const rest = client.queue.filter(({ batch }) => batch !== current?.batch);
  return sendNextStatement({
    ...client,
    endpoint: endpointAfterFailure(client),
    queue: rest,
    inTransaction: false,
    refusedUs: null,
    connection: client.isApplication ? 0 : client.connection + 1,
  });
}

type ClientEvent =
  | Delivery<SubmitStatementsMessage>
  | Delivery<QueryReply>
  | SignalDelivery<'TRY_AGAIN' | 'TIMEOUT'>;

/** True if the client still has statements to send after this reply. */
const hasMoreStatements = (client: MysqlClient, reply: QueryReply): boolean =>
  queueAfterReply(client, reply).length > 0;

/**
 * The state machine of a client connection: idle, waiting for a reply, or looking for an open
 * instance.
 */
export const clientMachine = setup({
  types: {} as { context: MysqlClient; events: ClientEvent; input: MysqlClient },
  actions: protocolActions,
  guards: {
    // It answers a statement that timed out, and would seem to confirm the current one.
    isLateReply: ({ context: { connection }, event }) =>
      event.type === 'REPLY' && (event.message.connection ?? connection) !== connection,
    shouldRetry: ({ context, event }) => event.type === 'REPLY' && shouldRetry(context, event),
    shouldRedirect: ({ context, event }) =>
      event.type === 'REPLY' &&
      event.message.elsewhere &&
      hasMoreStatements(context, event.message),
    hasMoreStatements: ({ context, event }) =>
      event.type === 'REPLY' && hasMoreStatements(context, event.message),
    isLastBatch: ({ context }) =>
      context.queue.every(({ batch }) => batch === context.current?.batch),
  },
}).createMachine({
  id: 'client',
  context: ({ input }) => input,
  initial: 'idle',
  states: {
    idle: { on: { SUBMIT: { target: 'waiting', actions: ruleAction(onSubmit) } } },
    waiting: {
      on: {
        SUBMIT: { actions: ruleAction(onSubmit) },
        REPLY: [
          { guard: 'isLateReply' },
          { guard: 'shouldRetry', target: 'looking', actions: ruleAction(retryOnPeer) },
          { guard: 'shouldRedirect', target: 'looking', actions: ruleAction(onReply) },
          { guard: 'hasMoreStatements', actions: ruleAction(onReply) },
          { target: 'idle', actions: ruleAction(onReply) },
        ],
        TIMEOUT: [
          { guard: 'isLastBatch', target: 'idle', actions: ruleAction(onTimeout) },
          { actions: ruleAction(onTimeout) },
        ],
      },
    },
    looking: {
      on: {
        SUBMIT: { actions: ruleAction(enqueue) },
        TRY_AGAIN: { target: 'waiting', actions: ruleAction(sendNextStatement) },
      },
    },
  },
});
