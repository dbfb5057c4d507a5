import type { Micros } from '../../../sim/engine/time.ts';

/** The default number of timestamps to keep. No screen has the resolution to show more. */
const DEFAULT_CAPACITY = 16_384;

/**
 * An ordered list of timestamps with bounded size. When the list is full, every other entry is
 * dropped, and each remaining entry represents twice as many timestamps.
 */
export class DownsampledTimestamps {
  readonly #capacity: number;
  #times: Micros[] = [];
  #stride = 1;
  /** The number of timestamps added since the last one that was retained. */
  #skipped = 0;

  constructor(capacity = DEFAULT_CAPACITY) {
    this.#capacity = capacity;
  }

  /** The retained timestamps, in ascending order. */
  get times(): readonly Micros[] {
    return this.#times;
  }
  /** The number of added timestamps that each retained timestamp represents. */
  get stride(): number {
    return this.#stride;
  }
  /** The total number of timestamps added, including those that were dropped. */
  get count(): number {
    return this.#times.length * this.#stride + this.#skipped;
  }

  add(timeUs: Micros): void {
    this.#skipped++;
    if (this.#skipped < this.#stride) return;
    this.#skipped = 0;
    this.#times.push(timeUs);
    if (this.#times.length < this.#capacity) return;
    this.#times = this.#times.filter((_, i) => i % 2 === 1);
    this.#stride *= 2;
  }

  /** Removes the timestamps at or after `fromUs`. */
  truncateFrom(fromUs: Micros): void {
    const keepCount = this.#times.findIndex((timeUs) => timeUs >= fromUs);
    if (keepCount < 0) return;
    this.#times.length = keepCount;
    this.#skipped = 0;
  }
}
