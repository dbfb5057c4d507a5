/** Time that work may take of one frame, so that a frame stays a frame. */
export const TIME_SLICE_MS = 8;

/** Events computed between two looks at the wall clock. */
export const EVENTS_PER_CLOCK_CHECK = 128;

/** The share of a frame that is being used up. */
export class TimeSlice {
  readonly #now: () => number;
  #deadlineMs = 0;

  /** `now`: the wall clock, in milliseconds. */
  constructor(now: () => number) {
    this.#now = now;
  }

  start(durationMs = TIME_SLICE_MS): void {
    this.#deadlineMs = this.#now() + durationMs;
  }

  isExpired(): boolean {
    return this.#now() >= this.#deadlineMs;
  }
}

/**
 * Work that may be too long for one frame: it yields whenever the slice is used up, and leaves
 * everything in order at each yield, because it may never be gone on with.
 */
export type SlicedTask<T = void> = Generator<void, T, void>;

/** Does all of it at once. */
export function runToCompletion<T>(task: SlicedTask<T>): T {
  let step = task.next();
  while (!step.done) step = task.next();
  return step.value;
}
