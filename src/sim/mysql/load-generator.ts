import { setup } from 'xstate';
import {
  type LoadGenerator,
  type LoadGeneratorEvent,
  WORKLOAD_TRANSITIONS,
} from '../aurora/client/load-generator.ts';
import { protocolActions } from '../engine/charts/rule-action.ts';

type LoadEvent = Extract<LoadGeneratorEvent, { type: keyof typeof WORKLOAD_TRANSITIONS }>;

/** Runs the rules of Aurora's load generator, so that both systems get the same transactions. */
export const loadGeneratorMachine = setup({
  types: {} as { context: LoadGenerator; events: LoadEvent; input: LoadGenerator },
  actions: protocolActions,
}).createMachine({
  id: 'application',
  context: ({ input }) => input,
  initial: 'ready',
  states: { ready: { on: WORKLOAD_TRANSITIONS } },
});
