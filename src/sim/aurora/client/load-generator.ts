import { setup } from 'xstate';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { Statement } from '../../database/statements/statement.ts';
import {
  FIRST_TRANSACTION_DELAY_US,
  generateTransaction,
  generateWriteBurst,
  nextTransactionDelay,
  RAW_RECORDS_PAGE,
  type WorkloadConfig,
} from '../../database/workload.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import { type SignalDelivery, signal } from '../../engine/signal.ts';
import type {
  QueryReply,
  RawWriteMessage,
  ReadOnceMessage,
  SetWorkloadMessage,
  SubmitStatementsMessage,
  WriteBurstMessage,
} from '../messages/messages.ts';
import type { EndpointMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';

/** The application: a steady source of transactions over a pool of connections. */
export interface LoadGenerator {
  readonly workload: WorkloadConfig;
  readonly source: ClusterConfig['source'];
  readonly connections: number;
  readonly replicas: readonly ActorId[];
  /** Where the cluster endpoint leads, for records that are written without a connection. */
  readonly writer: ActorId;
  /** Transactions handed out so far: connections take turns. */
  readonly count: number;
}

/** The draw from a transaction's luck that decides which reader it goes to. */
const REPLICA_CHOICE_DRAW = 11;

/** Starts, stops or changes the load. */
function setWorkload(
  load: LoadGenerator,
  { message }: Delivery<SetWorkloadMessage>,
): RuleResult<LoadGenerator> {
  const { workload } = message;
  const { on, perSecond } = workload;
  const effects: Effect[] = [disarm('tick')];
  if (on || load.workload.on !== on) effects.push(note({ type: 'workload', on, perSecond }));
  if (on && perSecond > 0) effects.push(arm('tick', FIRST_TRANSACTION_DELAY_US, signal('TICK')));
  return [{ ...load, workload }, effects];
}

/** One transaction starts, and the next is due after a time around the mean. */
function tick(load: LoadGenerator, { random }: SignalDelivery<'TICK'>): RuleResult<LoadGenerator> {
  const nextTick = arm('tick', nextTransactionDelay(load.workload), signal('TICK'));
  return [addToCount(load, 1), [nextTick, startTransaction(load, random)]];
}

/** Written out: a spread costs V8 twenty times as much. */
const addToCount = (
  { workload, source, connections, replicas, writer, count }: LoadGenerator,
  added: number,
): LoadGenerator => ({
  workload,
  source,
  connections,
  replicas,
  writer,
  count: count + added,
});

function startTransaction(load: LoadGenerator, random: number): Effect {
  if (load.source === 'records') {
    const raw: RawWriteMessage = { type: 'RAW', pages: [RAW_RECORDS_PAGE] };
    return send(load.writer, raw);
  }
  const statements = generateTransaction(load.workload, random);
  const isReadOnly = statements.every(({ kind }) => kind === 'select');
  return submitTo(
    load,
    load.count,
    isReadOnly ? pickReplica(load, random) : CLUSTER_ENDPOINT,
    statements,
  );
}

function submitTo(
  load: LoadGenerator,
  turn: number,
  endpoint: ActorId,
  statements: readonly Statement[],
): Effect {
  const submit: SubmitStatementsMessage = { type: 'SUBMIT', endpoint, statements, text: '' };
  return send(clientOfSession((turn % load.connections) + 1), submit);
}

const pickReplica = (load: LoadGenerator, random: number): ActorId =>
  load.replicas[randomIntBelow(deriveRandom(random, REPLICA_CHOICE_DRAW), load.replicas.length)] ??
  CLUSTER_ENDPOINT;

/** So many write transactions at once, over all connections. */
function burst(
  load: LoadGenerator,
  { message, random }: Delivery<WriteBurstMessage>,
): RuleResult<LoadGenerator> {
  const effects = generateWriteBurst(load.workload, message.count, random).map((statements, i) =>
    submitTo(load, load.count + i, CLUSTER_ENDPOINT, statements),
  );
  return [addToCount(load, message.count), effects];
}

/** One read of a row, at the instance asked for. */
function readOnce(
  load: LoadGenerator,
  { message, random }: Delivery<ReadOnceMessage>,
): RuleResult<LoadGenerator> {
  const options = { ...load.workload, readPermille: 1000 };
  const statements = generateTransaction(options, random);
  return [addToCount(load, 1), [submitTo(load, load.count, message.endpoint, statements)]];
}

/** The cluster endpoint leads elsewhere now. */
const onEndpointChanged = (
  load: LoadGenerator,
  { message }: Delivery<EndpointMessage>,
): RuleResult<LoadGenerator> => [{ ...load, writer: message.writer }, []];

/** Bare records, written by hand: to whoever is the writer. */
const forwardRawRecords = (
  load: LoadGenerator,
  { message }: Delivery<RawWriteMessage>,
): RuleResult<LoadGenerator> => [load, [send(load.writer, message)]];

/** Bare records are durable: nobody waits for that. */
const ignoreReply = (load: LoadGenerator, _: Delivery<QueryReply>): RuleResult<LoadGenerator> => [
  load,
  [],
];

export type LoadGeneratorEvent =
  | Delivery<EndpointMessage>
  | Delivery<RawWriteMessage>
  | Delivery<QueryReply>
  | Delivery<SetWorkloadMessage>
  | Delivery<WriteBurstMessage>
  | Delivery<ReadOnceMessage>
  | SignalDelivery<'TICK'>;

/** The application's load: one state, because a tick that is not armed never comes. */
export const loadGeneratorMachine = setup({
  types: {} as { context: LoadGenerator; events: LoadGeneratorEvent; input: LoadGenerator },
  actions: protocolActions,
}).createMachine({
  id: 'application',
  context: ({ input }) => input,
  initial: 'ready',
  states: {
    ready: {
      on: {
        SET_WORKLOAD: { actions: ruleAction(setWorkload) },
        TICK: { actions: ruleAction(tick) },
        BURST: { actions: ruleAction(burst) },
        READ_ONCE: { actions: ruleAction(readOnce) },
        ENDPOINT: { actions: ruleAction(onEndpointChanged) },
        RAW: { actions: ruleAction(forwardRawRecords) },
        REPLY: { actions: ruleAction(ignoreReply) },
      },
    },
  },
});
