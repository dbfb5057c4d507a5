import type { Mutable } from '../mutable.ts';

/**
 * An actor's running timers as an immutable linked list, newest first. Most timers fire soon after
 * they are armed, so removing one rarely copies an entry.
 */
export type ArmedTimers = ArmedTimer | null;

/** A running timer. `order` identifies the queued envelope that will fire it. */
interface ArmedTimer {
  readonly name: string;
  readonly order: number;
  readonly older: ArmedTimers;
}

/** True if the envelope with this `order` belongs to a timer that is still running. */
export function isArmed(timers: ArmedTimers, order: number): boolean {
  let timer = timers;
  while (timer !== null && timer.order > order) timer = timer.older;
  return timer !== null && timer.order === order;
}

export function withoutOrder(timers: ArmedTimers, order: number): ArmedTimers {
  if (timers === null || timers.order === order) return timers?.older ?? null;
  // A loop, because an actor with thousands of timers would overflow the stack in a recursion.
  const first: Mutable<ArmedTimer> = { name: timers.name, order: timers.order, older: null };
  let last = first;
  let timer = timers.older;
  for (; timer !== null && timer.order !== order; timer = timer.older) {
    last.older = { name: timer.name, order: timer.order, older: null };
    last = last.older;
  }
  last.older = timer?.older ?? null;
  return first;
}

/** Returns the list without the named timer, or the same list if there is no such timer. */
export function withoutTimer(timers: ArmedTimers, name: string): ArmedTimers {
  for (let timer = timers; timer !== null; timer = timer.older)
    if (timer.name === name) return withoutOrder(timers, timer.order);
  return timers;
}

/** Returns the list with a new timer, replacing any timer of the same name. */
export const withTimer = (timers: ArmedTimers, name: string, order: number): ArmedTimers => ({
  name,
  order,
  older: withoutTimer(timers, name),
});
