import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** Something that learns from events in order. */
export interface EventConsumer {
  read(event: AuroraEvent): void;
}

/** Before what is kept, events are computed anew: no more than these. */
const MIN_LOOKBACK_EVENTS = 1_500;

/**
 * Reads a run, up to the present position or up to the furthest moment computed: on from where it stopped, or
 * anew after a change of the past. Who needs only the newest part says how many events back it may begin.
 */
export class IncrementalRunReader<R extends EventConsumer> {
  readonly #createConsumer: (run: Run) => R;
  readonly #maxLookback: number;
  #run: Run | null = null;
  #count = 0;
  #consumer: R | null = null;

  constructor(createConsumer: (run: Run) => R, maxLookback = Number.POSITIVE_INFINITY) {
    this.#createConsumer = createConsumer;
    this.#maxLookback = maxLookback;
  }

  readToPlayhead(player: RunPlayer): R {
    return this.#readTo(player, player.count());
  }

  /**
   * Going back and forth costs nothing, for what lies ahead stays read. Where accounts of what it missed are
   * gone, it begins anew.
   */
  readToEdge(player: RunPlayer): R {
    const { from, to } = player.cachedRange();
    if (from > this.#count + 1) this.#consumer = null;
    return this.#readTo(player, to);
  }

  #readTo(player: RunPlayer, end: number): R {
    const run = player.run();
    let consumer = this.#consumer;
    if (consumer === null || run !== this.#run || end < this.#count) {
      this.#run = run;
      this.#count = this.#startCount(player, end);
      consumer = this.#createConsumer(run);
      this.#consumer = consumer;
    }
    while (this.#count < end) {
      this.#count++;
      const event = player.eventAt(this.#count);
      if (event) consumer.read(event);
    }
    return consumer;
  }

  #startCount(player: RunPlayer, end: number): number {
    const earliest = Math.min(player.cachedRange().from - 1, end - MIN_LOOKBACK_EVENTS);
    return Math.max(0, earliest, end - this.#maxLookback);
  }
}
