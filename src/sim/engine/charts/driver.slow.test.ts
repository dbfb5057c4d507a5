import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createMachine,
  type EventObject,
  initialTransition,
  transition,
} from 'xstate';
import type { Effect, RuleResult } from '../effect.ts';
import {
  allFeaturesMachine,
  minimalMachine,
  parallelMachine,
  TEST_CHARTS,
  TEST_EVENT_TYPES,
  type TestContext,
} from './driver.testkit.ts';
import {
  createCompiledDriver,
  createInterpretedDriver,
  startMachine,
  type TransitionResult,
} from './driver.ts';
import { ruleAction } from './rule-action.ts';

const summarize = ({ snapshot, context, effects, accepted }: TransitionResult) => ({
  value: snapshot.value,
  context,
  effects,
  accepted,
});

/** Equivalent to `toEqual`, but faster: the slow matcher runs only to report a mismatch. */
const expectDeepEqual = (actual: unknown, expected: unknown): void => {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
};

/** Runs an event through XState itself and converts the outcome to a driver's result format. */
function transitionWithXState(
  machine: AnyStateMachine,
  snapshot: AnyMachineSnapshot,
  event: EventObject,
) {
  const [next, actions] = transition(machine, snapshot, event);
  const effects = actions.flatMap((action): readonly Effect[] => {
    const { type, params } = action as { readonly type: string; readonly params: unknown };
    const timerParams = params as { id: string; sendId: string; delay: number; event: EventObject };
    if (type === 'effects') return params as readonly Effect[];
    if (type === 'xstate.cancel') return [{ kind: 'disarm', timer: timerParams.sendId }];
    return [
      { kind: 'arm', timer: timerParams.id, delay: timerParams.delay, message: timerParams.event },
    ];
  });
  return { snapshot: next, context: next.context, effects, accepted: snapshot.can(event) };
}

describe('the drivers', () => {
  it.each(TEST_CHARTS)(
    'agree with each other and with XState on %s',
    async (_, machine) => {
      const interpreted = createInterpretedDriver();
      const compiled = createCompiledDriver();
      await fc.assert(
        fc.property(
          fc.array(fc.constantFrom(...TEST_EVENT_TYPES), { maxLength: 30, size: 'max' }),
          (sequence) => {
            let a = startMachine(machine, undefined);
            let b = a;
            let c = initialTransition(machine)[0] as AnyMachineSnapshot;
            for (const type of sequence) {
              a = interpreted(machine, a.snapshot, a.context, { type });
              b = compiled(machine, b.snapshot, b.context, { type });
              const expected = transitionWithXState(machine, c, { type });
              expectDeepEqual(summarize(a), summarize(expected));
              expectDeepEqual(summarize(b), summarize(expected));
              c = expected.snapshot;
            }
          },
        ),
        { numRuns: machine === allFeaturesMachine ? 2_000 : 200 },
      );
    },
    60_000,
  );

  it('accept a no-op transition but not an event without a transition', () => {
    for (const driver of [createInterpretedDriver(), createCompiledDriver()]) {
      const { snapshot, context } = startMachine(allFeaturesMachine, undefined);
      const accepted = (type: string) =>
        driver(allFeaturesMachine, snapshot, context, { type }).accepted;
      expect(accepted('LOOK')).toBe(true);
      expect(accepted('NEVER')).toBe(false);
      expect(accepted('NOTHING')).toBe(false);
    }
  });

  it('pass the original event object to the rule', () => {
    const received: EventObject[] = [];
    const recordEvent = (c: TestContext, e: EventObject): RuleResult<TestContext> => {
      received.push(e);
      return [c, []];
    };
    const machine = minimalMachine({
      PLAIN: { actions: ruleAction(recordEvent) },
      HOP: { actions: [ruleAction(recordEvent)] },
    });
    const { snapshot, context } = startMachine(machine, undefined);
    const event = { type: 'PLAIN', random: 7 };
    createInterpretedDriver()(machine, snapshot, context, event);
    createCompiledDriver()(machine, snapshot, context, event);
    expect(received[0]).toBe(event);
    expect(received[1]).toBe(event);
  });

  it('take the context from the argument, not from the snapshot', () => {
    const { snapshot } = startMachine(allFeaturesMachine, undefined);
    for (const driver of [createInterpretedDriver(), createCompiledDriver()]) {
      const { context } = driver(allFeaturesMachine, snapshot, { n: 41, log: [] }, { type: 'HOP' });
      expect(context).toEqual({ n: 42, log: ['HOP'] });
    }
  });

  it('skip XState for transitions that need no interpretation', () => {
    let referenceCalls = 0;
    const reference = createInterpretedDriver();
    const driver = createCompiledDriver((...args) => {
      referenceCalls++;
      return reference(...args);
    });
    const { snapshot, context } = startMachine(allFeaturesMachine, undefined);
    for (const type of ['OTHER', 'INHERITED', 'LOOK', 'NEVER', 'NOTHING'])
      driver(allFeaturesMachine, snapshot, context, { type });
    expect(referenceCalls).toBe(0);
  });

  it('call XState only the first time a transition is taken', () => {
    let referenceCalls = 0;
    const reference = createInterpretedDriver();
    const driver = createCompiledDriver((...args) => {
      referenceCalls++;
      return reference(...args);
    });
    let { snapshot, context } = startMachine(parallelMachine, undefined);
    const sendAll = (...sequence: readonly string[]): void => {
      for (const type of sequence)
        ({ snapshot, context } = driver(parallelMachine, snapshot, context, { type }));
    };
    sendAll('GO', 'BACK', 'DOWN', 'AGAIN');
    expect(referenceCalls).toBe(4);
    sendAll('GO', 'BACK', 'PLAIN', 'DOWN', 'AGAIN', 'GO', 'BACK');
    expect(referenceCalls).toBe(4);
    expect(context).toMatchObject({ n: 6 });
  });

  it('convert `after` into kernel timers', () => {
    const alarm = createMachine({
      id: 'alarm',
      initial: 'quiet',
      states: {
        quiet: { after: { 5000: 'ringing' }, on: { SNOOZE: { target: 'quiet', reenter: true } } },
        ringing: {},
      },
    });
    const timer = 'xstate.after.5000.alarm.quiet';
    const armed = { kind: 'arm', timer, delay: 5_000, message: { type: timer } };
    const quiet = startMachine(alarm, undefined);
    expect(quiet.effects).toEqual([armed]);
    const again = createCompiledDriver()(alarm, quiet.snapshot, quiet.context, { type: 'SNOOZE' });
    expect(again.effects).toEqual([{ kind: 'disarm', timer }, armed]);
    const rung = createCompiledDriver()(alarm, again.snapshot, again.context, { type: timer });
    expect(rung.snapshot.value).toBe('ringing');
  });

  it('reject an action that is neither a rule nor a timer', () => {
    const machine = createMachine({ on: { SHOUT: { actions: 'shout' } } });
    const { snapshot, context } = startMachine(machine, undefined);
    expect(() => createCompiledDriver()(machine, snapshot, context, { type: 'SHOUT' })).toThrow(
      'a protocol machine may not use the action "shout"',
    );
  });
});
