/**
 * Guards that end a run which no longer makes progress. They count events and loop iterations, never wall time, so a
 * run stalls at the same event on every machine and under every engine version.
 */
import { InvariantError } from './assert.ts';
import type { Position } from './time.ts';

/** Far above what the largest cluster needs in one simulated microsecond. */
export const MAX_EVENTS_PER_INSTANT = 1_000_000;

/** Far above what one loop needs to scan the largest table or to follow the longest undo chain. */
const MAX_LOOP_STEPS = 1_000_000;

/** A loop inside one event has exceeded its budget. The kernel reports it as a `StallError`. */
export class LoopLimitError extends InvariantError {}

/** Call on every iteration of a loop that ends only if the pages it follows are intact. */
export function checkLoopLimit(steps: number, description: string): void {
  if (steps >= MAX_LOOP_STEPS) throw new LoopLimitError(`${description} is in an endless loop`);
}

/** The run cannot get past the event at `at`. The kernel that throws this still stands just before that event. */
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
