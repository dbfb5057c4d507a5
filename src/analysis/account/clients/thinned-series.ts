/**
 * Holds the durations that a run has measured, in bounded memory. Neighbors are merged into buckets,
 * and a bucket keeps its shortest and its longest, so thinning never hides a spike.
 */
import { greatestIndex, range } from 'd3-array';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { comparePositions, type Micros, type Position } from '../../../sim/engine/time.ts';
import type { Bucket, Duration } from './bucket.ts';

/** Even after it has been halved, a series has a bucket for each pixel of a wide window. */
export const MAX_BUCKETS = 2_048;
const MAX_VALUES = 8;
/** The time axis widens the first write after an action, so a section's first durations stay apart. */
const KEPT_FIRST = 16;

/** The buckets from one action to the next. */
interface Section {
  /** The number of durations in a full bucket. */
  readonly stride: number;
  readonly buckets: AppendLog<Bucket>;
}

const EMPTY_SECTION: Section = { stride: 1, buckets: AppendLog.empty() };

function bucketOf(only: Duration): Bucket {
  return { count: 1, fromUs: only.timeUs, min: only, max: only, last: only, values: [only.value] };
}

const join = (a: Bucket, b: Bucket, values: readonly Micros[]): Bucket => ({
  count: a.count + b.count,
  fromUs: a.fromUs,
  min: b.min.value < a.min.value ? b.min : a.min,
  max: b.max.value > a.max.value ? b.max : a.max,
  last: b.last,
  values,
});

function halve({ stride, buckets }: Section): Section {
  const pairs = range(KEPT_FIRST, buckets.length, 2).flatMap((index, k) => {
    const [a, b] = [buckets.at(index), buckets.at(index + 1)];
    if (!a || !b) return a ?? [];
    const all = [...a.values, ...b.values].sort((x, y) => x - y);
    // Always keeping the lower of two neighbors would make the median drift.
    const kept = all.length > MAX_VALUES ? all.filter((_, i) => (i + k) % 2 === 0) : all;
    return join(a, b, kept);
  });
  return { stride: 2 * stride, buckets: AppendLog.of([...buckets.slice(0, KEPT_FIRST), ...pairs]) };
}

export class ThinnedSeries {
  #sections: Section[] = [EMPTY_SECTION];
  /** The last section's bucket that is not full yet. */
  #open: Bucket | null = null;
  #bucketCount = 0;

  copy(): ThinnedSeries {
    const copy = new ThinnedSeries();
    copy.#sections = [...this.#sections];
    copy.#open = this.#open;
    copy.#bucketCount = this.#bucketCount;
    return copy;
  }

  add(duration: Duration): void {
    const [open, added, { stride }] = [this.#open, bucketOf(duration), this.#lastSection];
    const isKept = open && open.count % Math.ceil(stride / MAX_VALUES) === 0;
    this.#open = open
      ? join(open, added, isKept ? [...open.values, duration.value] : open.values)
      : added;
    if (this.#open.count >= stride) this.#closeBucket();
  }

  /** The time axis widens a short time between two actions, so that time is thinned by itself. */
  startSection(): void {
    this.#closeBucket();
    if (this.#lastSection.buckets.length > 0) this.#sections.push(EMPTY_SECTION);
  }

  /** Returns the buckets that were complete at `until`, and the later ones. */
  splitAt(until: Position): readonly [past: readonly Bucket[], later: readonly Bucket[]] {
    const all = this.#sections.flatMap(({ buckets }) => buckets.slice(0)).concat(this.#open ?? []);
    const count = all.findLastIndex(({ last }) => comparePositions(last, until) <= 0) + 1;
    return [all.slice(0, count), all.slice(count)];
  }

  get #lastSection(): Section {
    return this.#sections.at(-1) ?? EMPTY_SECTION;
  }

  #closeBucket(): void {
    if (!this.#open) return;
    const sections = this.#sections;
    const { stride, buckets } = this.#lastSection;
    sections[sections.length - 1] = { stride, buckets: buckets.push(this.#open) };
    this.#open = null;
    if (++this.#bucketCount <= MAX_BUCKETS + KEPT_FIRST * sections.length) return;
    const index = greatestIndex(sections, (each) => each.buckets.length) ?? 0;
    const longest = sections[index] ?? EMPTY_SECTION;
    const halved = halve(longest);
    sections[index] = halved;
    this.#bucketCount -= longest.buckets.length - halved.buckets.length;
  }
}
