/**
 * Guards that abort a run that is no longer making progress. They count events and loop iterations,
 * never wall-clock time, so a run stalls at the same event on every computer and in every engine
 * version.
 */
import { InvariantError } from './assert.ts';
import type { Position } from './time.ts';

/**
 * The limit on events in one simulated microsecond. It is far above what the largest cluster
 * produces.
 */
export const MAX_EVENTS_PER_INSTANT = 1_000_000;

/**
 * The limit on loop iterations within one event. It is far above what it takes to scan the largest
 * table or follow the longest undo chain.
 */
const MAX_LOOP_STEPS = 1_000_000;

/**
 * Thrown when a loop within one event exceeds `MAX_LOOP_STEPS`. The kernel reports it as a
 * `StallError`.
 */
export class LoopLimitError extends InvariantError {}

/**
 * Throws a `LoopLimitError` if `steps` reaches the limit. Call it on every iteration of a loop that
 * corrupt pages could make infinite.
 */
export function checkLoopLimit(steps: number, description: string): void {
  if (steps >= MAX_LOOP_STEPS) throw new LoopLimitError(`${description} is in an endless loop`);
}

/**
 * Thrown when the run cannot get past the event at `at`. The kernel remains in its state just
 * before that event.
 */
export class StallError extends InvariantError {
  readonly seed: number;
  readonly at: Position;

  constructor(reason: string, seed: number, at: Position) {
    super(
      `The run with seed ${seed} stopped making progress at ${at.timeUs / 1_000} ms: ${reason}.`,
    );
    this.seed = seed;
    this.at = at;
  }
}
