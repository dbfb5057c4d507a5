import type { FrameScheduler } from './frame-scheduler.ts';
import { nextTask } from './next-task.ts';

/**
 * The default time budget for computation in one frame, chosen so that the frame can still render
 * on time.
 */
export const TIME_SLICE_MS = 8;

/** The number of events to simulate between checks of the wall clock. */
export const EVENTS_PER_CLOCK_CHECK = 128;

export class TimeSlice {
  readonly #now: () => number;
  #deadlineMs = 0;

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

/** Advances a task for one time slice, and returns its last step. The task may yield at any time. */
export function runSlice<Progress, T>(
  clock: Pick<FrameScheduler, 'now'>,
  task: Iterator<Progress, T, void>,
): IteratorResult<Progress, T> {
  const deadlineMs = clock.now() + TIME_SLICE_MS;
  let step = task.next();
  while (!step.done && clock.now() < deadlineMs) step = task.next();
  return step;
}

/**
 * Runs a task in time slices, the first of them at once. Returns a function that stops it and leaves
 * it where it is, so that another call can continue it.
 */
export function runInSlices<T>(
  clock: Pick<FrameScheduler, 'now' | 'after'>,
  task: Iterator<unknown, T, void>,
  onResult: (result: T) => void,
): () => void {
  let cancel = (): void => {};
  const resume = (): void => {
    const step = runSlice(clock, task);
    if (step.done) onResult(step.value);
    else cancel = clock.after(0, resume);
  };
  resume();
  return () => cancel();
}

export function runToCompletion<T>(task: SlicedTask<T>): T {
  let step = task.next();
  while (!step.done) step = task.next();
  return step.value;
}

/** Longer than a frame's slice, because only a progress bar moves during an import or an export. */
const SLICE_MS = 30;

/** Lets the page handle input if the time slice has expired. Throws if the user has canceled. */
export async function yieldToPage(slice: TimeSlice, signal: AbortSignal): Promise<void> {
  if (slice.isExpired()) {
    await nextTask();
    slice.start(SLICE_MS);
  }
  signal.throwIfAborted();
}
