import type { Micros } from '../../../sim/engine/time.ts';

/** So many can be told apart on any screen. */
const DEFAULT_CAPACITY = 16_384;

/**
 * Times in order, however many: when there are too many every other one is let go of, and each that is left
 * stands for twice as many.
 */
export class DownsampledTimestamps {
  readonly #capacity: number;
  #times: Micros[] = [];
  #stride = 1;
  /** Those since the last one kept. */
  #skipped = 0;

  constructor(capacity = DEFAULT_CAPACITY) {
    this.#capacity = capacity;
  }

  /** Those kept. */
  get times(): readonly Micros[] {
    return this.#times;
  }
  /** How many each of them stands for. */
  get stride(): number {
    return this.#stride;
  }
  /** How many there were, those let go of included. */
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

  /** Lets go of those from a time on. */
  truncateFrom(fromUs: Micros): void {
    const keepCount = this.#times.findIndex((timeUs) => timeUs >= fromUs);
    if (keepCount < 0) return;
    this.#times.length = keepCount;
    this.#skipped = 0;
  }
}
