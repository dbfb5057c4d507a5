/**
 * A simulated time or duration, in integer microseconds. Times are measured from the start of the
 * run.
 */
export type Micros = number;

/**
 * A position in a run: just after the `n`-th event of the microsecond `timeUs`. Several events can
 * occur in one microsecond, so a time alone does not identify a position.
 */
export interface Position {
  readonly timeUs: Micros;
  readonly n: number;
}

/** Returns the position after all events of the microsecond `timeUs`. */
export const endOfInstant = (timeUs: Micros): Position => ({ timeUs, n: Number.MAX_SAFE_INTEGER });

export const START_POSITION: Position = { timeUs: 0, n: 0 };

/**
 * Returns a negative number if `a` is before `b`, zero if they are equal, and a positive number
 * otherwise.
 */
export const comparePositions = (a: Position, b: Position): number =>
  a.timeUs - b.timeUs || a.n - b.n;

/** Converts milliseconds to microseconds, rounded to an integer. */
export const millis = (ms: number): Micros => Math.round(ms * 1_000);

/** Converts seconds to microseconds, rounded to an integer. */
export const seconds = (s: number): Micros => Math.round(s * 1_000_000);
