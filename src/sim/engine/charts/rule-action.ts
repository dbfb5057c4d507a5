import { type EventObject, enqueueActions } from 'xstate';
import type { Effect, Rule } from '../effect.ts';

type AnyRule = Rule<unknown, unknown>;
const rules = new WeakMap<object, AnyRule>();

/** The parameters of the `effects` action, through which a machine passes effects to the kernel. */
export type EffectsParams = readonly Effect[];

/**
 * Wraps a pure rule in an XState action. The action is typed by the delivery that the rule accepts,
 * so attaching it to a different event is a compile error.
 */
export function ruleAction<C, D extends EventObject>(
  rule: Rule<C, D>,
): (args: { context: C; event: D }) => void {
  const action = enqueueActions(({ context, event, enqueue }) => {
    const [next, effects] = (rule as unknown as AnyRule)(context, event);
    if (next !== context) enqueue.assign(next as object);
    if (effects.length > 0) enqueue({ type: 'effects', params: effects } as never);
  });
  rules.set(action, rule as unknown as AnyRule);
  return action as unknown as (args: { context: C; event: D }) => void;
}

/** Returns the rule of an action created by `ruleAction`, or undefined for any other action. */
export const ruleOfAction = (action: unknown): AnyRule | undefined => rules.get(action as object);

/** The `actions` object that every protocol machine passes to XState's `setup`. */
export const protocolActions = { effects: (_: unknown, _params: EffectsParams): void => {} };
