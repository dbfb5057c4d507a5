/**
 * The files in this folder derive display data from the player's run without changing it: cost
 * estimates, timeline data, write lifecycles and invariant check results.
 *
 * A run can be long, so data that depends on its history is computed incrementally.
 * `IncrementalRunReader` passes only new events to an `EventConsumer`, and starts over when the run
 * changes. `BackgroundChecker` instead replays the run in a separate simulation, in short time
 * slices.
 */
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { EVENTS_PER_CLOCK_CHECK } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/** Accumulates state from a run's events, which it receives in order. */
export interface EventConsumer {
  read(event: AuroraEvent): void;
}

/**
 * The number of recent events to read even if they are not cached. It is small because uncached
 * events must be recomputed.
 */
const MIN_LOOKBACK_EVENTS = 1_500;

/** A read may have to recompute the events that a seek has passed. This many take about 0.3 s. */
const MAX_CATCH_UP_EVENTS = 65_536;

/**
 * Passes a run's events to a consumer, up to the playhead or the furthest position computed. Each
 * call continues where the last one stopped. If the run changed, or the end position moved backward
 * or far ahead, it starts over with a new consumer, at most `maxLookback` events back.
 */
export class IncrementalRunReader<R extends EventConsumer> {
  readonly #createConsumer: (run: Run) => R;
  readonly #maxLookback: number;
  #run: Run | null = null;
  #count = 0;
  #consumer: R | null = null;
  #isCaughtUp = false;

  constructor(createConsumer: (run: Run) => R, maxLookback = Number.POSITIVE_INFINITY) {
    this.#createConsumer = createConsumer;
    this.#maxLookback = maxLookback;
  }

  /** True if the last read reached its end, and `shouldStop` did not interrupt it. */
  get isCaughtUp(): boolean {
    return this.#isCaughtUp;
  }

  /** Reads up to the playhead, or until `shouldStop` returns true. */
  readToPlayhead(player: ReadonlyPlayer, shouldStop?: () => boolean): R {
    return this.#readTo(player, player.count(), shouldStop);
  }

  /**
   * Reads up to the furthest position computed, so moving the playhead within that range costs
   * nothing. Starts over if unread events have been evicted from the cache.
   */
  readToEdge(player: ReadonlyPlayer, shouldStop?: () => boolean): R {
    const { from, to } = player.cachedRange();
    if (from > this.#count + 1) this.#consumer = null;
    return this.#readTo(player, to, shouldStop);
  }

  /** Makes the next read start over if a new consumer would have fewer events to read. */
  resetIfFarBehind(player: ReadonlyPlayer): void {
    if (this.#count < this.#startCount(player, player.count())) this.#consumer = null;
  }

  #readTo(player: ReadonlyPlayer, end: number, shouldStop?: () => boolean): R {
    const run = player.run();
    let consumer = this.#consumer;
    const gap = end - this.#count;
    if (consumer === null || run !== this.#run || gap < 0 || gap > MAX_CATCH_UP_EVENTS) {
      this.#run = run;
      this.#count = this.#startCount(player, end);
      consumer = this.#createConsumer(run);
      this.#consumer = consumer;
    }
    while (this.#count < end) {
      this.#count++;
      const event = player.eventAt(this.#count);
      if (event) consumer.read(event);
      if (this.#count % EVENTS_PER_CLOCK_CHECK === 0 && shouldStop?.()) break;
    }
    this.#isCaughtUp = this.#count === end;
    return consumer;
  }

  #startCount(player: ReadonlyPlayer, end: number): number {
    const earliest = Math.min(player.cachedRange().from - 1, end - MIN_LOOKBACK_EVENTS);
    return Math.max(0, earliest, end - this.#maxLookback);
  }
}
