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
import { protocolActions, ruleAction } from '../engine/charts/step.ts';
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
import type { Burst, Raw, ReadOnce, SetWorkload, Submit } from './messages.ts';
import { INSTANCES } from './places.ts';

/** The application: the same transactions, at the same pace, as the other system is given. */
export interface Load {
  readonly workload: WorkloadConfig;
  readonly source: BaselineConfig['source'];
  readonly connections: number;
  readonly count: number;
}

function setWorkload(load: Load, { message }: Delivery<SetWorkload>): RuleResult<Load> {
  const { workload } = message;
  const { on, perSecond } = workload;
  const effects: Effect[] = [disarm('tick')];
  if (on && perSecond > 0) effects.push(arm('tick', FIRST_TRANSACTION_DELAY_US, signal('TICK')));
  return [{ ...load, workload }, effects];
}

/** One transaction starts, and the next is due after a time around the mean. */
function tick(load: Load, { random }: SignalDelivery<'TICK'>): RuleResult<Load> {
  const due = arm('tick', nextTransactionDelay(load.workload), signal('TICK'));
  return [counted(load, 1), [due, transaction(load, random)]];
}

const counted = ({ workload, source, connections, count }: Load, more: number): Load => ({
  workload,
  source,
  connections,
  count: count + more,
});

function transaction(load: Load, random: number): Effect {
  if (load.source === 'records') {
    const raw: Raw = { type: 'RAW', page: RAW_RECORDS_PAGE };
    return send(INSTANCES.A, raw);
  }
  return submitTo(load, load.count, generateTransaction(load.workload, random));
}

function submitTo(load: Load, turn: number, statements: readonly Statement[]): Effect {
  const submit: Submit = { type: 'SUBMIT', statements, text: '' };
  return send(clientOfSession((turn % load.connections) + 1), submit);
}

/** So many write transactions at once, over all connections. */
function burst(load: Load, { message, random }: Delivery<Burst>): RuleResult<Load> {
  const effects = generateWriteBurst(load.workload, message.count, random).map((statements, i) =>
    submitTo(load, load.count + i, statements),
  );
  return [counted(load, message.count), effects];
}

/** One read of a row. */
function readOnce(load: Load, { random }: Delivery<ReadOnce>): RuleResult<Load> {
  const statements = generateTransaction({ ...load.workload, readPermille: 1000 }, random);
  return [counted(load, 1), [submitTo(load, load.count, statements)]];
}

type LoadEvent =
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
      },
    },
  },
});
