/**
 * The default time budget for computation in one frame, chosen so that the frame can still render
 * on time.
 */
export const TIME_SLICE_MS = 8;

/** The number of events to simulate between checks of the wall clock. */
export const EVENTS_PER_CLOCK_CHECK = 128;

/** Tracks a wall-clock deadline for the computation in one frame. */
export class TimeSlice {
  readonly #now: () => number;
  #deadlineMs = 0;

  /** `now` returns the wall-clock time in milliseconds. */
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
 * A generator for work that may take longer than one frame. It yields whenever its time slice
 * expires. It must leave all state consistent at each yield, because the caller may never resume
 * it.
 */
export type SlicedTask<T = void> = Generator<void, T, void>;

/** Runs a sliced task synchronously and returns its result. */
export function runToCompletion<T>(task: SlicedTask<T>): T {
  let step = task.next();
  while (!step.done) step = task.next();
  return step.value;
}
