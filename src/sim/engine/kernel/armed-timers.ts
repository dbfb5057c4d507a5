import { appended } from '../containers/appended.ts';

/** A running timer of an actor. `order` identifies the queued envelope that will fire it. */
export interface ArmedTimer {
  readonly name: string;
  readonly order: number;
}

/** A shared empty list for all actors that have no timers. */
export const NO_TIMERS: readonly ArmedTimer[] = [];

function indexOf(timers: readonly ArmedTimer[], name: string): number {
  for (let i = 0; i < timers.length; i++) if (timers[i]?.name === name) return i;
  return -1;
}

/** Returns the list without the named timer, or the same list if there is no such timer. */
export function withoutTimer(timers: readonly ArmedTimer[], name: string): readonly ArmedTimer[] {
  const at = indexOf(timers, name);
  if (at === -1) return timers;
  if (timers.length === 1) return NO_TIMERS;
  return timers.toSpliced(at, 1);
}

/** Returns the list with `armed` added, replacing any timer of the same name. */
export function withTimer(timers: readonly ArmedTimer[], armed: ArmedTimer): readonly ArmedTimer[] {
  return appended(withoutTimer(timers, armed.name), armed);
}
