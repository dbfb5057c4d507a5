/** A timer of an actor: the flight that carries it is told by its order. */
export interface ArmedTimer {
  readonly name: string;
  readonly order: number;
}

/** Shared by all actors without a timer. */
export const NO_TIMERS: readonly ArmedTimer[] = [];

function indexOf(timers: readonly ArmedTimer[], name: string): number {
  for (let i = 0; i < timers.length; i++) if (timers[i]?.name === name) return i;
  return -1;
}

/** The timers but the one of that name; the same list when there is none. */
export function withoutTimer(timers: readonly ArmedTimer[], name: string): readonly ArmedTimer[] {
  const at = indexOf(timers, name);
  if (at === -1) return timers;
  if (timers.length === 1) return NO_TIMERS;
  return timers.toSpliced(at, 1);
}

/** The timers with this one armed anew. */
export function withTimer(timers: readonly ArmedTimer[], armed: ArmedTimer): readonly ArmedTimer[] {
  if (timers.length === 0) return [armed];
  const next = timers.slice();
  const at = indexOf(timers, armed.name);
  if (at !== -1) next.splice(at, 1);
  next.push(armed);
  return next;
}
