import {
  type AnyStateMachine,
  assign,
  createMachine,
  type EventObject,
  not,
  or,
  setup,
} from 'xstate';
import type { RuleResult } from '../effect.ts';
import { protocolActions, ruleAction } from './rule-action.ts';

export interface TestContext {
  readonly n: number;
  readonly log: readonly string[];
}

const initialContext = (): TestContext => ({ n: 0, log: [] });
const appendEvent = (c: TestContext, e: EventObject): RuleResult<TestContext> => [
  { n: c.n + 1, log: [...c.log, e.type] },
  [{ kind: 'disarm', timer: `${c.n}` }],
];
const noOp = (c: TestContext): RuleResult<TestContext> => [c, []];
const emitEffect = (c: TestContext): RuleResult<TestContext> => [
  c,
  [{ kind: 'disarm', timer: `asked ${c.n}` }],
];
const everyThird = ({ context }: { context: TestContext }): boolean => context.n % 3 === 0;

/**
 * Combines many statechart features: parallel regions, nesting, inherited transitions, guards,
 * `always`, `after` and re-entry.
 */
export const allFeaturesMachine = setup({
  types: {} as { context: TestContext; events: EventObject },
  actions: protocolActions,
}).createMachine({
  id: 'chart',
  context: initialContext,
  type: 'parallel',
  on: {
    INHERITED: { actions: ruleAction(appendEvent) },
    LOOK: { actions: ruleAction(noOp) },
    MAYBE: {},
  },
  states: {
    left: {
      initial: 'one',
      states: {
        one: {
          on: {
            BOTH: { actions: ruleAction(appendEvent) },
            GUARDED: {
              guard: ({ context }) => context.n % 2 === 0,
              actions: ruleAction(appendEvent),
            },
            HOP: { target: 'two', actions: ruleAction(appendEvent) },
            GO: { target: 'two', actions: ruleAction(appendEvent) },
            TWICE: { actions: [ruleAction(appendEvent), ruleAction(emitEffect)] },
            FOREIGN: { actions: assign({ n: ({ context }) => context.n + 10 }) },
            PLAIN: { actions: ruleAction(appendEvent) },
            NOTHING: { actions: [] },
          },
          after: { 50: 'two' },
        },
        two: {
          initial: 'upper',
          entry: ruleAction(emitEffect),
          on: {
            BACK: 'one',
            INHERITED: { actions: ruleAction(emitEffect) },
            PLAIN: { actions: ruleAction(noOp) },
          },
          states: {
            upper: {
              on: {
                BOTH: [
                  { guard: everyThird, actions: ruleAction(appendEvent) },
                  { actions: ruleAction(noOp) },
                ],
                DOWN: { target: 'lower', actions: ruleAction(emitEffect) },
                AGAIN: { target: 'upper', reenter: true, actions: ruleAction(appendEvent) },
              },
              after: { 70: { target: 'lower', actions: ruleAction(appendEvent) } },
            },
            lower: {
              exit: ruleAction(emitEffect),
              on: { 'FAMILY.*': { actions: ruleAction(appendEvent) }, LOOK: { guard: everyThird } },
            },
          },
        },
      },
    },
    right: {
      initial: 'p',
      states: {
        p: {
          on: {
            OTHER: { actions: ruleAction(appendEvent) },
            BOTH: { actions: ruleAction(noOp) },
            GO: 'q',
            MAYBE: { guard: everyThird, actions: ruleAction(noOp) },
          },
        },
        q: {
          always: { guard: ({ context }) => context.n % 7 === 6, target: 'p' },
          on: {
            OTHER: { actions: ruleAction(appendEvent) },
            BACK: { target: 'q', reenter: true },
            SECOND: [
              { guard: everyThird, actions: ruleAction(emitEffect) },
              { actions: ruleAction(appendEvent) },
            ],
          },
        },
        unreached: { on: { NEVER: { actions: ruleAction(appendEvent) } } },
      },
    },
  },
});

/** Builds a minimal machine that tests one condition of the compiled driver in isolation. */
export const minimalMachine = (on: object, rest: object = {}): AnyStateMachine =>
  setup({
    types: {} as { context: TestContext; events: EventObject },
    actions: protocolActions,
  }).createMachine({
    id: 'single',
    context: initialContext,
    initial: 'a',
    states: { a: { on: on as never, ...rest }, b: { on: { BACK: 'a' } } },
  });

/** Builds a machine whose target state `b` has the given extra configuration. */
const machineWithTarget = (b: object): AnyStateMachine =>
  setup({
    types: {} as { context: TestContext; events: EventObject },
    actions: protocolActions,
  }).createMachine({
    id: 'entered',
    context: initialContext,
    initial: 'a',
    states: {
      a: { on: { GO: { target: 'b', actions: ruleAction(appendEvent) } } },
      b: { on: { BACK: { target: 'a', actions: ruleAction(appendEvent) }, PLAIN: 'b' }, ...b },
    },
  });

const guardedMachine = setup({
  types: {} as { context: TestContext; events: EventObject },
  actions: protocolActions,
  guards: {
    everyThird,
    odd: ({ context }) => context.n % 2 === 1,
    above: ({ context }, min: number) => context.n > min,
    neither: not(or(['everyThird', 'odd'])),
  },
}).createMachine({
  id: 'guarded',
  context: initialContext,
  initial: 'a',
  on: {
    INHERITED: { guard: 'odd', actions: ruleAction(appendEvent) },
    PLAIN: { actions: ruleAction(noOp) },
  },
  states: {
    a: {
      on: {
        GO: [
          { guard: 'everyThird', actions: ruleAction(appendEvent) },
          { guard: 'odd', target: 'b', actions: ruleAction(appendEvent) },
          { target: 'b', actions: ruleAction(emitEffect) },
        ],
        BOTH: {
          guard: { type: 'above', params: 3 },
          target: 'b',
          actions: ruleAction(appendEvent),
        },
        HOP: [{ guard: 'neither', target: 'b' }, { actions: ruleAction(appendEvent) }],
        PLAIN: { guard: everyThird, actions: ruleAction(appendEvent) },
        MAYBE: { guard: 'odd', target: 'b' },
      },
    },
    b: {
      on: {
        BACK: [{ guard: 'odd', target: 'a' }, { actions: ruleAction(appendEvent) }],
        INHERITED: 'a',
      },
    },
  },
});

export const parallelMachine = setup({
  types: {} as { context: TestContext; events: EventObject },
  actions: protocolActions,
}).createMachine({
  id: 'regions',
  context: initialContext,
  initial: 'on',
  states: {
    on: {
      type: 'parallel',
      on: {
        DOWN: { target: 'off', actions: ruleAction(appendEvent) },
        PLAIN: { actions: ruleAction(appendEvent) },
      },
      states: {
        left: {
          initial: 'a',
          states: {
            a: { on: { GO: { target: 'b', actions: ruleAction(appendEvent) }, BOTH: 'b' } },
            b: { on: { BACK: { target: 'a', actions: ruleAction(emitEffect) }, BOTH: 'a' } },
          },
        },
        right: {
          initial: 'p',
          states: { p: { on: { OTHER: 'q', BOTH: 'q' } }, q: { on: { HOP: 'p', BOTH: 'p' } } },
        },
      },
    },
    off: { on: { AGAIN: { target: 'on', actions: ruleAction(noOp) } } },
  },
});

const historyMachine = createMachine({
  id: 'remembering',
  context: initialContext,
  initial: 'on',
  states: {
    on: {
      initial: 'a',
      states: {
        a: { on: { GO: 'b' } },
        b: { on: { BACK: 'a' } },
        before: { type: 'history' },
      },
      on: { DOWN: 'off' },
    },
    off: { on: { AGAIN: 'on.before', HOP: 'on' } },
  },
});

/**
 * One machine per statechart feature, to check that the compiled driver takes its fast path only
 * when that is valid.
 */
export const TEST_CHARTS: readonly (readonly [string, AnyStateMachine])[] = [
  ['all features combined', allFeaturesMachine],
  [
    'a guard',
    minimalMachine({
      PLAIN: { guard: everyThird, actions: ruleAction(appendEvent) },
      BOTH: ruleAction(appendEvent),
    }),
  ],
  ['a target', minimalMachine({ PLAIN: { target: 'b', actions: ruleAction(appendEvent) } })],
  [
    'a self-transition',
    minimalMachine({ PLAIN: { target: 'a', actions: ruleAction(emitEffect) } }),
  ],
  ['a guarded transition with a target', guardedMachine],
  ['independent parallel regions', parallelMachine],
  ['a target with an entry action', machineWithTarget({ entry: ruleAction(emitEffect) })],
  ['a target with an exit action', machineWithTarget({ exit: ruleAction(emitEffect) })],
  ['a target with a timer', machineWithTarget({ after: { 30: 'a' } })],
  [
    'a target with an eventless transition',
    machineWithTarget({ always: { guard: everyThird, target: 'a' } }),
  ],
  ['a final target state', machineWithTarget({ type: 'final' })],
  [
    'a target with an initial action',
    machineWithTarget({
      initial: { target: 'c', actions: ruleAction(emitEffect) },
      states: { c: { on: { PLAIN: { actions: ruleAction(appendEvent) } } } },
    }),
  ],
  ['a history state', historyMachine],
  [
    'two actions',
    minimalMachine({ PLAIN: { actions: [ruleAction(appendEvent), ruleAction(emitEffect)] } }),
  ],
  ['an action that is not a rule', minimalMachine({ PLAIN: { actions: assign({ n: 3 }) } })],
  ['no action', minimalMachine({ PLAIN: {}, BOTH: { actions: ruleAction(appendEvent) } })],
  [
    'two candidate transitions',
    minimalMachine({
      PLAIN: [
        { guard: everyThird, actions: ruleAction(appendEvent) },
        { actions: ruleAction(emitEffect) },
      ],
    }),
  ],
  [
    'an eventless transition',
    minimalMachine(
      { PLAIN: { actions: ruleAction(appendEvent) } },
      { always: { guard: ({ context }: { context: TestContext }) => context.n > 1, target: 'b' } },
    ),
  ],
  ['a wildcard', minimalMachine({ '*': { actions: ruleAction(appendEvent) } })],
  ['a partial wildcard', minimalMachine({ 'FAMILY.*': { actions: ruleAction(appendEvent) } })],
];

/** The event types handled by the machines in `TEST_CHARTS`. */
export const TEST_EVENT_TYPES = [
  'INHERITED',
  'LOOK',
  'MAYBE',
  'BOTH',
  'GUARDED',
  'HOP',
  'GO',
  'TWICE',
  'FOREIGN',
  'PLAIN',
  'NOTHING',
  'BACK',
  'DOWN',
  'AGAIN',
  'FAMILY.CHILD',
  'OTHER',
  'SECOND',
  'NEVER',
  'xstate.after.50.chart.left.one',
  'xstate.after.70.chart.left.two.upper',
];
