import { setup } from 'xstate';
import type { SessionId } from '../database/ids.ts';
import {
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
import type { QueryMessage, QueryReply, SubmitStatementsMessage } from './messages.ts';
import { INSTANCE_IDS, peerInstanceOf } from './topology.ts';

/** The client's end of one connection: one statement at a time. */
export interface MysqlClient {
  readonly id: ActorId;
  readonly session: SessionId;
  readonly isApplication: boolean;
  /** The instance it was last answered by: after a refusal the other one. */
  readonly endpoint: ActorId;
  readonly queue: readonly QueuedStatement[];
  readonly current: QueuedStatement | null;
  readonly batchCount: number;
}

/** Between attempts to reach an open instance. */
const RETRY_DELAY_US = 500_000;
/** An answer that stays away for so long is not waited for: the machine asked is gone. */
const REPLY_TIMEOUT_US = 20_000_000;

/** A connection that has not been used yet. */
export const createMysqlClient = (id: ActorId, session: SessionId): MysqlClient => ({
  id,
  session,
  isApplication: isApplicationClient(id),
  endpoint: INSTANCE_IDS.A,
  queue: [],
  current: null,
  batchCount: 0,
});

function onSubmit(
  client: MysqlClient,
  { message }: Delivery<SubmitStatementsMessage>,
): RuleResult<MysqlClient> {
  if (client.isApplication && client.queue.length >= MAX_QUEUED_STATEMENTS)
    return [client, NO_EFFECTS];
  const batch = client.batchCount + 1;
  const { statements, text } = message;
  const queue = [...client.queue, ...toStatementBatch(statements, text, batch)];
  const queued = { ...client, queue, batchCount: batch };
  return client.current === null ? sendNextStatement(queued) : [queued, NO_EFFECTS];
}

function sendNextStatement(client: MysqlClient): RuleResult<MysqlClient> {
  const [current = null, ...queue] = client.queue;
  const { session, endpoint } = client;
  const updated: MysqlClient = { ...client, current, queue };
  if (current === null) return [updated, [disarm('patience')]];
  const { statement, text } = current;
  const query: QueryMessage = { type: 'QUERY', session, statement, text };
  return [updated, [send(endpoint, query), arm('patience', REPLY_TIMEOUT_US, signal('TIMEOUT'))]];
}

/** The answer is here: on with the next statement. Where nobody is open, the other instance is next. */
function onReply(client: MysqlClient, { message }: Delivery<QueryReply>): RuleResult<MysqlClient> {
  const after: MysqlClient = { ...client, queue: queueAfterReply(client, message) };
  if (!message.elsewhere) return sendNextStatement(after);
  const redirected: MysqlClient = {
    ...after,
    endpoint: peerInstanceOf(client.endpoint),
    current: null,
  };
  if (redirected.queue.length === 0) return sendNextStatement(redirected);
  return [redirected, [arm('patience', RETRY_DELAY_US, signal('TRY_AGAIN'))]];
}

/** A failure takes the rest of its batch with it; an application rolls back what it was inside of. */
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

/** Nobody answers: the machine is gone, and with it the connection. */
function onTimeout(client: MysqlClient): RuleResult<MysqlClient> {
  const { current } = client;
  const rest = client.queue.filter(({ batch }) => batch !== current?.batch);
  return sendNextStatement({ ...client, endpoint: peerInstanceOf(client.endpoint), queue: rest });
}

type ClientEvent =
  | Delivery<SubmitStatementsMessage>
  | Delivery<QueryReply>
  | SignalDelivery<'TRY_AGAIN' | 'TIMEOUT'>;

/** What is left after an answer decides where the connection stands. */
const hasMoreStatements = (client: MysqlClient, reply: QueryReply): boolean =>
  queueAfterReply(client, reply).length > 0;

/** A connection: idle, waiting for an answer, or looking for an instance that is open. */
export const clientMachine = setup({
  types: {} as { context: MysqlClient; events: ClientEvent; input: MysqlClient },
  actions: protocolActions,
  guards: {
    refused: ({ context, event }) =>
      event.type === 'REPLY' &&
      event.message.elsewhere &&
      hasMoreStatements(context, event.message),
    more: ({ context, event }) =>
      event.type === 'REPLY' && hasMoreStatements(context, event.message),
    lastOne: ({ context }) => context.queue.every(({ batch }) => batch === context.current?.batch),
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
          { guard: 'refused', target: 'looking', actions: ruleAction(onReply) },
          { guard: 'more', actions: ruleAction(onReply) },
          { target: 'idle', actions: ruleAction(onReply) },
        ],
        TIMEOUT: [
          { guard: 'lastOne', target: 'idle', actions: ruleAction(onTimeout) },
          { actions: ruleAction(onTimeout) },
        ],
      },
    },
    looking: {
      on: {
        SUBMIT: { actions: ruleAction(enqueueWithoutSending) },
        TRY_AGAIN: { target: 'waiting', actions: ruleAction(sendNextStatement) },
      },
    },
  },
});

/** Work that comes while nobody is open waits. */
function enqueueWithoutSending(
  client: MysqlClient,
  delivery: Delivery<SubmitStatementsMessage>,
): RuleResult<MysqlClient> {
  const [queued] = onSubmit({ ...client, current: PLACEHOLDER_STATEMENT }, delivery);
  return [{ ...queued, current: null }, NO_EFFECTS];
}

const PLACEHOLDER_STATEMENT: QueuedStatement = {
  statement: { kind: 'commit' },
  text: '',
  batch: 0,
};
