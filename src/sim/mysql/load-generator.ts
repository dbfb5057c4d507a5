import { setup } from 'xstate';
import {
  burst,
  type LoadGenerator,
  type LoadGeneratorEvent,
  onEndpointChanged,
  pacedWrite,
  readOnce,
  reserveRow,
  setWorkload,
  tick,
} from '../aurora/client/load-generator.ts';
import { protocolActions, ruleAction } from '../engine/charts/rule-action.ts';

type LoadEvent = Extract<
  LoadGeneratorEvent,
  {
    type:
      | 'SET_WORKLOAD'
      | 'TICK'
      | 'BURST'
      | 'PACED_WRITE'
      | 'READ_ONCE'
      | 'RESERVE_ROW'
      | 'ENDPOINT';
  }
>;

/** Runs the rules of Aurora's load generator, so that both systems get the same transactions. */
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
        SET_WORKLOAD: { actions: ruleAction(setWorkload) },
        TICK: { actions: ruleAction(tick) },
        BURST: { actions: ruleAction(burst) },
        PACED_WRITE: { actions: ruleAction(pacedWrite) },
        READ_ONCE: { actions: ruleAction(readOnce) },
        RESERVE_ROW: { actions: ruleAction(reserveRow) },
        ENDPOINT: { actions: ruleAction(onEndpointChanged) },
      },
    },
  },
});
