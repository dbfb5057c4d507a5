import { setup } from 'xstate';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { Statement } from '../../database/statements/statement.ts';
import {
  FIRST_TRANSACTION_DELAY_US,
  generatePacedWrite,
  generateTransaction,
  generateWriteBurst,
  nextTransactionDelay,
  PACED_CONNECTIONS,
  RAW_RECORDS_PAGE,
  type WorkloadConfig,
} from '../../database/workload.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import type { Message, Rule } from '../../engine/effect.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Signal } from '../../engine/signal.ts';
import { type SignalDelivery, signal } from '../../engine/signal.ts';
import type {
  PacedWriteMessage,
  QueryReply,
  RawWriteMessage,
  ReadOnceMessage,
  ReserveRowMessage,
  SetWorkloadMessage,
  SubmitStatementsMessage,
  WriteBurstMessage,
} from '../messages/messages.ts';
import type {
  InstanceRespondsMessage,
  PartitionedInstancesMessage,
  ReadFailedMessage,
  ReplicaOpenMessage,
  RetryReadTimer,
} from '../messages/messages-reads.ts';
import type { EndpointMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';
import {
  newReadRouting,
  type ReadRouting,
  routeRead,
  withFailedRead,
  withOpenReplica,
  withoutReplica,
  withPartitioned,
  withResponse,
} from './read-routing.ts';

/**
 * The simulated application, which issues a steady stream of transactions over a connection pool.
 */
export interface LoadGenerator {
  readonly workload: WorkloadConfig;
  readonly source: ClusterConfig['source'];
  readonly connections: number;
  /** False if the reads go to the initial replicas whatever becomes of them, as in older engines. */
  readonly followsReplicas: boolean;
  /** False if the hot row gets item names, as in older engines. */
  readonly writesPrices: boolean;
  readonly routing: ReadRouting;
  /** The number of reads that have failed so far. */
  readonly failedReads: number;
  /** The current writer. Raw records are sent to it directly, without a connection. */
  readonly writer: ActorId;
  /** The number of transactions issued so far, used to choose connections round-robin. */
  readonly count: number;
  /** The ID of the row that the steady workload leaves to the user. */
  readonly reservedId?: number | undefined;
}

export type LoadRule<M extends Message> = Rule<LoadGenerator, Delivery<M>>;

/** Returns a generator that is stopped until it receives `SET_WORKLOAD`. */
export const newLoadGenerator = (
  { workload, source, connections }: Pick<ClusterConfig, 'workload' | 'source' | 'connections'>,
  writer: ActorId,
  replicas: readonly ActorId[],
  { followsReplicas, writesPrices }: Pick<LoadGenerator, 'followsReplicas' | 'writesPrices'>,
): LoadGenerator => ({
  workload: { ...workload, on: false },
  source,
  connections: Math.max(1, connections),
  followsReplicas,
  writesPrices,
  routing: newReadRouting(replicas),
  failedReads: 0,
  writer,
  count: 0,
});

/** The time from a read's failure until it is sent to another instance (protocol choice). */
export const READ_RETRY_DELAY_US = 10_000;

/** Starts, stops or reconfigures the workload. */
const setWorkload: LoadRule<SetWorkloadMessage> = (load, { message: { workload } }) => {
  const effects: Effect[] = [disarm('tick')];
  if (workload.on && workload.perSecond > 0)
    effects.push(arm('tick', FIRST_TRANSACTION_DELAY_US, signal('TICK')));
  const next = addToCount(load, 0);
  next.workload = workload;
  return [next, effects];
};

const setWorkloadWithNote: typeof setWorkload = (load, delivery) => {
  const [next, effects] = setWorkload(load, delivery);
  const { on, perSecond } = next.workload;
  if (!on && !load.workload.on) return [next, effects];
  return [next, [...effects, note({ type: 'workload', on, perSecond })]];
};

/** Starts one transaction and schedules the next after a randomized delay. */
const tick: LoadRule<Signal<'TICK'>> = (load, { random }) => {
  const nextTick = arm('tick', nextTransactionDelay(load.workload), signal('TICK'));
  const next = addToCount(load, 1);
  if (load.source === 'records') {
    const raw: RawWriteMessage = { type: 'RAW', pages: [RAW_RECORDS_PAGE] };
    return [next, [nextTick, send(load.writer, raw)]];
  }
  const { workload, reservedId, count, writesPrices } = load;
  const statements = generateTransaction(workload, random, reservedId, count, writesPrices);
  let endpoint = CLUSTER_ENDPOINT;
  if (statements.every(({ kind }) => kind === 'select'))
    [next.routing, endpoint] = routeRead(load.routing, random);
  return [next, [nextTick, submitTo(load, load.count, endpoint, statements)]];
};

/**
 * Returns a copy with a higher transaction count. The fields are listed because an object spread is
 * about 20 times slower in V8.
 */
const addToCount = (load: LoadGenerator, added: number): Mutable<LoadGenerator> => ({
  workload: load.workload,
  source: load.source,
  connections: load.connections,
  followsReplicas: load.followsReplicas,
  writesPrices: load.writesPrices,
  routing: load.routing,
  failedReads: load.failedReads,
  writer: load.writer,
  count: load.count + added,
  reservedId: load.reservedId,
});

function submitTo(
  load: LoadGenerator,
  turn: number,
  endpoint: ActorId,
  statements: readonly Statement[],
  connections = load.connections,
): Effect {
  const submit: SubmitStatementsMessage = {
    type: 'SUBMIT',
    endpoint,
    writer: load.writer,
    statements,
    text: '',
  };
  return send(clientOfSession((turn % connections) + 1), submit);
}

/** Submits `count` write transactions at once, spread over the connections. */
const burst: LoadRule<WriteBurstMessage> = (load, { message, random }) => {
  const { workload, count, writesPrices } = load;
  const transactions = generateWriteBurst(workload, message.count, random, count, writesPrices);
  const effects = transactions.map((statements, i) =>
    submitTo(load, load.count + i, CLUSTER_ENDPOINT, statements),
  );
  return [addToCount(load, message.count), effects];
};

/** Returns the message that starts the writes of a `write` act. */
export const burstMessage = ({
  count,
  perSecond,
}: {
  readonly count: number;
  readonly perSecond?: number;
}): WriteBurstMessage | PacedWriteMessage =>
  perSecond ? { type: 'PACED_WRITE', count, perSecond } : { type: 'BURST', count };

/** Submits one write of a paced burst, and schedules the next. */
const pacedWrite: LoadRule<PacedWriteMessage> = (load, { message }) => {
  const { count, perSecond } = message;
  const statements = [generatePacedWrite(count, load.reservedId)];
  const effects = [submitTo(load, count, CLUSTER_ENDPOINT, statements, PACED_CONNECTIONS)];
  const next: PacedWriteMessage = { ...message, count: count - 1 };
  if (count > 1) effects.push(arm(`burst ${perSecond}`, Math.round(1_000_000 / perSecond), next));
  return [load, effects];
};

/** Submits a single-row read to the requested instance. */
const readOnce: LoadRule<ReadOnceMessage> = (load, { message, random }) => {
  const options = { ...load.workload, readPermille: 1000 };
  const statements = generateTransaction(options, random);
  return [addToCount(load, 1), [submitTo(load, load.count, message.endpoint, statements)]];
};

const reserveRow: LoadRule<ReserveRowMessage> = (load, { message }) => [
  { ...load, reservedId: message.id },
  [],
];

/** Records the new writer after the cluster endpoint changes. */
const onEndpointChanged: LoadRule<EndpointMessage> = (load, { message: { writer }, sentUs }) => {
  const routing = load.followsReplicas
    ? withoutReplica(load.routing, writer, sentUs)
    : load.routing;
  return withRouting({ ...load, writer }, routing);
};

/** Adopts the driver's new state, and logs any change to the replicas that get the reads. */
export function withRouting(load: LoadGenerator, routing: ReadRouting): RuleResult<LoadGenerator> {
  const isLogged = routing.targets !== load.routing.targets && load.followsReplicas;
  const notes = isLogged ? [note({ type: 'read-targets', replicas: routing.targets })] : [];
  return [{ ...load, routing }, notes];
}

const onReplicaOpen = (load: LoadGenerator, { from, sentUs }: Delivery<ReplicaOpenMessage>) =>
  withRouting(load, withOpenReplica(load.routing, from, sentUs));

const onInstanceResponds = (load: LoadGenerator, { message }: Delivery<InstanceRespondsMessage>) =>
  withRouting(load, withResponse(load.routing, message.instance));

const onPartitioned = (load: LoadGenerator, { message }: Delivery<PartitionedInstancesMessage>) =>
  withRouting(load, withPartitioned(load.routing, message.instances));

const onReadFailed: LoadRule<ReadFailedMessage> = (load, { message }) => {
  const { instance, statements } = message;
  const failedReads = load.failedReads + 1;
  const [next, notes] = withRouting(
    { ...load, failedReads },
    withFailedRead(load.routing, message),
  );
  const retry: RetryReadTimer = { type: 'RETRY_READ', failedAt: instance, statements };
  const timer = arm(`retry #${failedReads}`, READ_RETRY_DELAY_US, retry);
  return [next, [note({ type: 'read-failed', instance }), ...notes, timer]];
};

/** Sends a failed read to another instance. If there is none, the read stays failed. */
const retryRead: LoadRule<RetryReadTimer> = (
  load,
  { message: { failedAt, statements }, random },
) => {
  const [routing, endpoint] = routeRead(load.routing, random, failedAt);
  const to = endpoint === CLUSTER_ENDPOINT ? load.writer : endpoint;
  if (to === failedAt) return [load, []];
  const retried = note({ type: 'read-retried', from: failedAt, to });
  return [{ ...load, routing }, [retried, submitTo(load, load.count, endpoint, statements)]];
};

/** Forwards the user's raw redo records to the current writer. */
const forwardRawRecords: LoadRule<RawWriteMessage> = (load, { message }) => [
  load,
  [send(load.writer, message)],
];

/** Ignores the writer's reply to a raw log write, because nothing waits for that reply. */
const ignoreReply: LoadRule<QueryReply> = (load) => [load, []];

export type LoadGeneratorEvent =
  | Delivery<EndpointMessage>
  | Delivery<RawWriteMessage>
  | Delivery<QueryReply>
  | Delivery<SetWorkloadMessage>
  | Delivery<WriteBurstMessage>
  | Delivery<PacedWriteMessage>
  | Delivery<ReadOnceMessage>
  | Delivery<ReserveRowMessage>
  | Delivery<ReplicaOpenMessage>
  | Delivery<InstanceRespondsMessage>
  | Delivery<PartitionedInstancesMessage>
  | Delivery<ReadFailedMessage>
  | Delivery<RetryReadTimer>
  | SignalDelivery<'TICK'>;

/** The transitions that MySQL's load generator shares. */
export const WORKLOAD_TRANSITIONS = {
  SET_WORKLOAD: { actions: ruleAction(setWorkload) },
  TICK: { actions: ruleAction(tick) },
  BURST: { actions: ruleAction(burst) },
  PACED_WRITE: { actions: ruleAction(pacedWrite) },
  READ_ONCE: { actions: ruleAction(readOnce) },
  RESERVE_ROW: { actions: ruleAction(reserveRow) },
  ENDPOINT: { actions: ruleAction(onEndpointChanged) },
} as const;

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
        ...WORKLOAD_TRANSITIONS,
        SET_WORKLOAD: { actions: ruleAction(setWorkloadWithNote) },
        RAW: { actions: ruleAction(forwardRawRecords) },
        REPLY: { actions: ruleAction(ignoreReply) },
        REPLICA_OPEN: { actions: ruleAction(onReplicaOpen) },
        INSTANCE_RESPONDS: { actions: ruleAction(onInstanceResponds) },
        PARTITIONED: { actions: ruleAction(onPartitioned) },
        READ_FAILED: { actions: ruleAction(onReadFailed) },
        RETRY_READ: { actions: ruleAction(retryRead) },
      },
    },
  },
});
