import type { Micros } from '../../../sim/engine/time.ts';
import type { SentMessage } from './message.ts';

/** So many times the median of its like, and a message is slow. */
const SLOW_FACTOR = 3;
/** Of fewer, nothing can be said about what is usual. */
const MIN_SAMPLES = 8;
/** The newest of a sort: what was usual long ago says nothing about now. */
const MAX_SAMPLES = 400;

type MessageClass = Pick<SentMessage, 'kind' | 'distance'>;

const classKey = ({ kind, distance }: MessageClass): string => `${kind} ${distance}`;

/** What messages of a kind usually take over a distance. */
export class MedianDelayTracker {
  readonly #samples = new Map<string, Micros[]>();
  readonly #medians = new Map<string, Micros | null>();

  add(message: MessageClass, tookUs: Micros): void {
    const key = classKey(message);
    let samples = this.#samples.get(key);
    if (samples === undefined) {
      samples = [];
      this.#samples.set(key, samples);
    }
    samples.push(tookUs);
    if (samples.length > 2 * MAX_SAMPLES) samples.splice(0, MAX_SAMPLES);
    // A median moves little with every message: it is looked up anew now and then.
    if (samples.length < 64 || samples.length % 64 === 0) this.#medians.delete(key);
  }

  /** Null while too few of its kind were seen. */
  medianUs(message: MessageClass): Micros | null {
    const key = classKey(message);
    const cached = this.#medians.get(key);
    if (cached !== undefined) return cached;
    const samples = this.#samples.get(key) ?? [];
    const sorted = samples.toSorted((a, b) => a - b);
    const median = samples.length < MIN_SAMPLES ? null : (sorted[sorted.length >> 1] ?? null);
    this.#medians.set(key, median);
    return median;
  }

  isSlow(message: MessageClass & Pick<SentMessage, 'sentUs' | 'dueUs' | 'lost'>): boolean {
    if (message.lost !== null) return false;
    const median = this.medianUs(message);
    return median !== null && message.dueUs - message.sentUs > SLOW_FACTOR * median;
  }
}
