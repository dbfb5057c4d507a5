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
  ReserveRowMessage,
  SetWorkloadMessage,
  SubmitStatementsMessage,
  WriteBurstMessage,
} from '../messages/messages.ts';
import type { EndpointMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';

/**
 * The simulated application, which issues a steady stream of transactions over a connection pool.
 */
export interface LoadGenerator {
  readonly workload: WorkloadConfig;
  readonly source: ClusterConfig['source'];
  readonly connections: number;
  readonly replicas: readonly ActorId[];
  /** The current writer. Raw records are sent to it directly, without a connection. */
  readonly writer: ActorId;
  /** The number of transactions issued so far, used to choose connections round-robin. */
  readonly count: number;
  /** The ID of the row that the steady workload leaves to the user. */
  readonly reservedId?: number | undefined;
}

/** Returns a generator that is stopped until it receives `SET_WORKLOAD`. */
export const newLoadGenerator = (
  { workload, source, connections }: Pick<ClusterConfig, 'workload' | 'source' | 'connections'>,
  writer: ActorId,
  replicas: readonly ActorId[],
): LoadGenerator => ({
  workload: { ...workload, on: false },
  source,
  connections: Math.max(1, connections),
  replicas,
  writer,
  count: 0,
});

/** The key passed to `deriveRandom` when choosing the replica for a read-only transaction. */
const REPLICA_CHOICE_DRAW = 11;

/** Starts, stops or reconfigures the workload. */
export function setWorkload(
  load: LoadGenerator,
  { message: { workload } }: Delivery<SetWorkloadMessage>,
): RuleResult<LoadGenerator> {
  const effects: Effect[] = [disarm('tick')];
  if (workload.on && workload.perSecond > 0)
    effects.push(arm('tick', FIRST_TRANSACTION_DELAY_US, signal('TICK')));
  // Only `workload` changes. A spread would give the object a new hidden class in V8.
  const { source, connections, replicas, writer, count, reservedId } = load;
  return [{ workload, source, connections, replicas, writer, count, reservedId }, effects];
}

const setWorkloadWithNote: typeof setWorkload = (load, delivery) => {
  const [next, effects] = setWorkload(load, delivery);
  const { on, perSecond } = next.workload;
  if (!on && !load.workload.on) return [next, effects];
  return [next, [...effects, note({ type: 'workload', on, perSecond })]];
};

/** Starts one transaction and schedules the next after a randomized delay. */
export function tick(
  load: LoadGenerator,
  { random }: SignalDelivery<'TICK'>,
): RuleResult<LoadGenerator> {
  const nextTick = arm('tick', nextTransactionDelay(load.workload), signal('TICK'));
  return [addToCount(load, 1), [nextTick, startTransaction(load, random)]];
}

/**
 * Returns a copy with a higher transaction count. The fields are listed because an object spread is
 * about 20 times slower in V8.
 */
const addToCount = (
  { workload, source, connections, replicas, writer, count, reservedId }: LoadGenerator,
  added: number,
): LoadGenerator => ({
  workload,
  source,
  connections,
  replicas,
  writer,
  count: count + added,
  reservedId,
});

function startTransaction(load: LoadGenerator, random: number): Effect {
  if (load.source === 'records') {
    const raw: RawWriteMessage = { type: 'RAW', pages: [RAW_RECORDS_PAGE] };
    return send(load.writer, raw);
  }
  const statements = generateTransaction(load.workload, random, load.reservedId, load.count);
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
  const submit: SubmitStatementsMessage = {
    type: 'SUBMIT',
    endpoint,
    writer: load.writer,
    statements,
    text: '',
  };
  return send(clientOfSession((turn % load.connections) + 1), submit);
}

const pickReplica = (load: LoadGenerator, random: number): ActorId =>
  load.replicas[randomIntBelow(deriveRandom(random, REPLICA_CHOICE_DRAW), load.replicas.length)] ??
  CLUSTER_ENDPOINT;

/** Submits `count` write transactions at once, spread over the connections. */
export function burst(
  load: LoadGenerator,
  { message, random }: Delivery<WriteBurstMessage>,
): RuleResult<LoadGenerator> {
  const transactions = generateWriteBurst(load.workload, message.count, random, load.count);
  const effects = transactions.map((statements, i) =>
    submitTo(load, load.count + i, CLUSTER_ENDPOINT, statements),
  );
  return [addToCount(load, message.count), effects];
}

/** Submits a single-row read to the requested instance. */
export function readOnce(
  load: LoadGenerator,
  { message, random }: Delivery<ReadOnceMessage>,
): RuleResult<LoadGenerator> {
  const options = { ...load.workload, readPermille: 1000 };
  const statements = generateTransaction(options, random);
  return [addToCount(load, 1), [submitTo(load, load.count, message.endpoint, statements)]];
}

export const reserveRow = (
  load: LoadGenerator,
  { message }: Delivery<ReserveRowMessage>,
): RuleResult<LoadGenerator> => [{ ...load, reservedId: message.id }, []];

/** Records the new writer after the cluster endpoint changes. */
export const onEndpointChanged = (
  load: LoadGenerator,
  { message }: Delivery<EndpointMessage>,
): RuleResult<LoadGenerator> => [{ ...load, writer: message.writer }, []];

/** Forwards the user's raw redo records to the current writer. */
const forwardRawRecords = (
  load: LoadGenerator,
  { message }: Delivery<RawWriteMessage>,
): RuleResult<LoadGenerator> => [load, [send(load.writer, message)]];

/** Ignores the writer's reply to a raw log write, because nothing waits for that reply. */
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
  | Delivery<ReserveRowMessage>
  | SignalDelivery<'TICK'>;

/**
 * The load generator's state machine. One state is enough, because stopping the workload only
 * disarms the tick timer.
 */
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
        SET_WORKLOAD: { actions: ruleAction(setWorkloadWithNote) },
        TICK: { actions: ruleAction(tick) },
        BURST: { actions: ruleAction(burst) },
        READ_ONCE: { actions: ruleAction(readOnce) },
        RESERVE_ROW: { actions: ruleAction(reserveRow) },
        ENDPOINT: { actions: ruleAction(onEndpointChanged) },
        RAW: { actions: ruleAction(forwardRawRecords) },
        REPLY: { actions: ruleAction(ignoreReply) },
      },
    },
  },
});
