import type { Micros } from '../../../sim/engine/time.ts';
import type { SentMessage } from './message.ts';

/** A message is slow beyond this multiple of the median for its kind and distance. */
const SLOW_FACTOR = 3;
/** With fewer samples than this, the median is not meaningful. */
const MIN_SAMPLES = 8;
/** Only recent samples of each class are kept, so that the median reflects current conditions. */
const MAX_SAMPLES = 400;

type MessageClass = Pick<SentMessage, 'kind' | 'distance'>;

const classKey = ({ kind, distance }: MessageClass): string => `${kind} ${distance}`;

/** Tracks the median delay of messages for each combination of kind and network distance. */
export class MedianDelayTracker {
  readonly #samples = new Map<string, Micros[]>();
  readonly #medians = new Map<string, Micros | null>();

  add(message: MessageClass, tookUs: Micros): void {
    const key = classKey(message);
    const samples = this.#samples.get(key) ?? [];
    this.#samples.set(key, samples);
    samples.push(tookUs);
    if (samples.length > 2 * MAX_SAMPLES) samples.splice(0, MAX_SAMPLES);
    // One sample barely moves the median of a large set, so invalidate the cached value only every
    // 64 samples.
    if (samples.length < 64 || samples.length % 64 === 0) this.#medians.delete(key);
  }

  /** Returns null if the message's class has too few samples. */
  #medianUs(message: MessageClass): Micros | null {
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
    const median = this.#medianUs(message);
    return median !== null && message.dueUs - message.sentUs > SLOW_FACTOR * median;
  }
}
