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
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/chance.ts';
import { type SignalDelivery, signal } from '../../engine/signal.ts';
import type { Burst, Raw, ReadOnce, Reply, SetWorkload, Submit } from '../messages/messages.ts';
import type { Endpoint } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { CLUSTER } from '../volume/topology.ts';

/** The application: a steady source of transactions over a pool of connections. */
export interface Load {
  readonly workload: WorkloadConfig;
  readonly source: ClusterConfig['source'];
  readonly connections: number;
  readonly readers: readonly ActorId[];
  /** Where the cluster endpoint leads, for records that are written without a connection. */
  readonly writer: ActorId;
  /** Transactions handed out so far: connections take turns. */
  readonly count: number;
}

/** The draw from a transaction's luck that decides which reader it goes to. */
const WHICH_READER = 11;

/** Starts, stops or changes the load. */
function setWorkload(load: Load, { message }: Delivery<SetWorkload>): RuleResult<Load> {
  const { workload } = message;
  const { on, perSecond } = workload;
  const effects: Effect[] = [disarm('tick')];
  if (on || load.workload.on !== on) effects.push(note({ type: 'workload', on, perSecond }));
  if (on && perSecond > 0) effects.push(arm('tick', FIRST_TRANSACTION_DELAY_US, signal('TICK')));
  return [{ ...load, workload }, effects];
}

/** One transaction starts, and the next is due after a time around the mean. */
function tick(load: Load, { random }: SignalDelivery<'TICK'>): RuleResult<Load> {
  const due = arm('tick', nextTransactionDelay(load.workload), signal('TICK'));
  return [counted(load, 1), [due, transaction(load, random)]];
}

/** Written out: a spread costs V8 twenty times as much. */
const counted = (
  { workload, source, connections, readers, writer, count }: Load,
  more: number,
): Load => ({
  workload,
  source,
  connections,
  readers,
  writer,
  count: count + more,
});

function transaction(load: Load, random: number): Effect {
  if (load.source === 'records') {
    const raw: Raw = { type: 'RAW', pages: [RAW_RECORDS_PAGE] };
    return send(load.writer, raw);
  }
  const statements = generateTransaction(load.workload, random);
  const reads = statements.every(({ kind }) => kind === 'select');
  return submitTo(load, load.count, reads ? readerFor(load, random) : CLUSTER, statements);
}

function submitTo(
  load: Load,
  turn: number,
  endpoint: ActorId,
  statements: readonly Statement[],
): Effect {
  const submit: Submit = { type: 'SUBMIT', endpoint, statements, text: '' };
  return send(clientOfSession((turn % load.connections) + 1), submit);
}

const readerFor = (load: Load, random: number): ActorId =>
  load.readers[randomIntBelow(deriveRandom(random, WHICH_READER), load.readers.length)] ?? CLUSTER;

/** So many write transactions at once, over all connections. */
function burst(load: Load, { message, random }: Delivery<Burst>): RuleResult<Load> {
  const effects = generateWriteBurst(load.workload, message.count, random).map((statements, i) =>
    submitTo(load, load.count + i, CLUSTER, statements),
  );
  return [counted(load, message.count), effects];
}

/** One read of a row, at the instance asked for. */
function readOnce(load: Load, { message, random }: Delivery<ReadOnce>): RuleResult<Load> {
  const options = { ...load.workload, readPermille: 1000 };
  const statements = generateTransaction(options, random);
  return [counted(load, 1), [submitTo(load, load.count, message.endpoint, statements)]];
}

/** The cluster endpoint leads elsewhere now. */
const endpoint = (load: Load, { message }: Delivery<Endpoint>): RuleResult<Load> => [
  { ...load, writer: message.writer },
  [],
];

/** Bare records, written by hand: to whoever is the writer. */
const forward = (load: Load, { message }: Delivery<Raw>): RuleResult<Load> => [
  load,
  [send(load.writer, message)],
];

/** Bare records are durable: nobody waits for that. */
const ignoreReply = (load: Load, _: Delivery<Reply>): RuleResult<Load> => [load, []];

export type LoadEvent =
  | Delivery<Endpoint>
  | Delivery<Raw>
  | Delivery<Reply>
  | Delivery<SetWorkload>
  | Delivery<Burst>
  | Delivery<ReadOnce>
  | SignalDelivery<'TICK'>;

/** The application's load: one state, because a tick that is not armed never comes. */
export const loadMachine = setup({
  types: {} as { context: Load; events: LoadEvent; input: Load },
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
        ENDPOINT: { actions: ruleAction(endpoint) },
        RAW: { actions: ruleAction(forward) },
        REPLY: { actions: ruleAction(ignoreReply) },
      },
    },
  },
});
