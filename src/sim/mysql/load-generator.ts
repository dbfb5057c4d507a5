import { setup } from 'xstate';
import { clientOfSession } from '../database/statements/connections.ts';
import type { Statement } from '../database/statements/statement.ts';
import {
  FIRST_TRANSACTION_DELAY_US,
  generateTransaction,
  generateWriteBurst,
  nextTransactionDelay,
  RAW_RECORDS_PAGE,
  type WorkloadConfig,
} from '../database/workload.ts';
import { protocolActions, ruleAction } from '../engine/charts/rule-action.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../engine/effect.ts';
import { type SignalDelivery, signal } from '../engine/signal.ts';
import type { BaselineConfig } from './config.ts';
import type {
  RawWriteMessage,
  ReadOnceMessage,
  SetWorkloadMessage,
  SubmitStatementsMessage,
  WriteBurstMessage,
} from './messages.ts';
import { INSTANCE_IDS } from './topology.ts';

/**
 * The state of the workload generator, which issues the same transactions at the same rate as in
 * the Aurora model.
 */
export interface LoadGenerator {
  readonly workload: WorkloadConfig;
  readonly source: BaselineConfig['source'];
  readonly connections: number;
  readonly count: number;
}

function onSetWorkload(
  load: LoadGenerator,
  { message }: Delivery<SetWorkloadMessage>,
): RuleResult<LoadGenerator> {
  const { workload } = message;
  const { on, perSecond } = workload;
  const effects: Effect[] = [disarm('tick')];
  if (on && perSecond > 0) effects.push(arm('tick', FIRST_TRANSACTION_DELAY_US, signal('TICK')));
  return [{ ...load, workload }, effects];
}

/** Starts a transaction and schedules the next one after a random delay. */
function onTick(
  load: LoadGenerator,
  { random }: SignalDelivery<'TICK'>,
): RuleResult<LoadGenerator> {
  const timer = arm('tick', nextTransactionDelay(load.workload), signal('TICK'));
  return [addTransactionCount(load, 1), [timer, startTransaction(load, random)]];
}

const addTransactionCount = (
  { workload, source, connections, count }: LoadGenerator,
  added: number,
): LoadGenerator => ({
  workload,
  source,
  connections,
  count: count + added,
});

function startTransaction(load: LoadGenerator, random: number): Effect {
  if (load.source === 'records') {
    const raw: RawWriteMessage = { type: 'RAW', page: RAW_RECORDS_PAGE };
    return send(INSTANCE_IDS.A, raw);
  }
  return submitToNextClient(load, load.count, generateTransaction(load.workload, random));
}

function submitToNextClient(
  load: LoadGenerator,
  sequence: number,
  statements: readonly Statement[],
): Effect {
  const submit: SubmitStatementsMessage = { type: 'SUBMIT', statements, text: '' };
  return send(clientOfSession((sequence % load.connections) + 1), submit);
}

/**
 * Starts `message.count` write transactions at once, distributed round-robin over the connections.
 */
function onBurst(
  load: LoadGenerator,
  { message, random }: Delivery<WriteBurstMessage>,
): RuleResult<LoadGenerator> {
  const effects = generateWriteBurst(load.workload, message.count, random).map((statements, i) =>
    submitToNextClient(load, load.count + i, statements),
  );
  return [addTransactionCount(load, message.count), effects];
}

/** Starts a transaction that reads a row. */
function onReadOnce(
  load: LoadGenerator,
  { random }: Delivery<ReadOnceMessage>,
): RuleResult<LoadGenerator> {
  const statements = generateTransaction({ ...load.workload, readPermille: 1000 }, random);
  return [addTransactionCount(load, 1), [submitToNextClient(load, load.count, statements)]];
}

type LoadEvent =
  | Delivery<SetWorkloadMessage>
  | Delivery<WriteBurstMessage>
  | Delivery<ReadOnceMessage>
  | SignalDelivery<'TICK'>;

/**
 * The state machine of the workload generator. One state is enough because stopping the workload
 * just disarms the tick timer.
 */
export const loadGeneratorMachine = setup({
  types: {} as { context: LoadGenerator; events: LoadEvent; input: LoadGenerator },
  actions: protocolActions,
}).createMachine({
  id: 'application',
  context: ({ input }) => input,
  initial: 'ready',
  states: {
    ready: {
      on: {
        SET_WORKLOAD: { actions: ruleAction(onSetWorkload) },
        TICK: { actions: ruleAction(onTick) },
        BURST: { actions: ruleAction(onBurst) },
        READ_ONCE: { actions: ruleAction(onReadOnce) },
      },
    },
  },
});
