/**
 * Measures how many writes MySQL's appliers manage. While they wait for work, their rate is only that
 * of the load, so only the time in which every applier had a next write counts.
 */
import { pairs, sum } from 'd3-array';
import { type Micros, seconds } from '../../../../sim/engine/time.ts';
import type { BaselineEvent } from '../../../../sim/mysql/baseline-event.ts';

export interface ApplierPace {
  readonly perSecond: number;
  /** The mean time from an applier's taking a write until that is committed on the replica's disk. */
  readonly commitUs: Micros;
}

interface Applied {
  readonly count: number;
  readonly timeUs: Micros;
  readonly tookUs: Micros;
  readonly waiting: number;
}

/** The primary sends its commits in groups, so a few writes can wait under any load. */
const MIN_SAMPLES = 30;
const MAX_ENTRIES = 10_000;

export class ApplierLog {
  /** The commits that left a queue, and the next commit after each of them. */
  #applied: Applied[] = [];
  #readCount = 0;

  /** Ignores an event that it has already read. */
  read({ count, timeUs, notes }: BaselineEvent): void {
    if (count <= this.#readCount) return;
    this.#readCount = count;
    for (const note of notes)
      if (note.type === 'replica-applied' && (note.waiting > 0 || this.#applied.at(-1)?.waiting))
        this.#applied.push({ count, timeUs, tookUs: note.tookUs, waiting: note.waiting });
    if (this.#applied.length > 2 * MAX_ENTRIES) this.#applied = this.#applied.slice(-MAX_ENTRIES);
  }

  /** Forgets the events after number `count`. */
  truncate(count: number): void {
    this.#applied = this.#applied.filter((each) => each.count <= count);
    this.#readCount = Math.min(this.#readCount, count);
  }

  /** Returns null if no queue built up in that time. */
  paceBetween(fromUs: Micros, toUs: Micros, appliers: number): ApplierPace | null {
    const within = this.#applied.filter(({ timeUs }) => timeUs >= fromUs && timeUs <= toUs);
    const busy = pairs(within).filter(([before]) => before.waiting >= appliers);
    if (busy.length < MIN_SAMPLES) return null;
    const busyUs = sum(busy, ([before, applied]) => applied.timeUs - before.timeUs);
    const tookUs = sum(busy, ([, applied]) => applied.tookUs);
    return { perSecond: (busy.length * seconds(1)) / busyUs, commitUs: tookUs / busy.length };
  }
}
