import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { type Bucket, oldestStartAt } from './bucket.ts';
import type { WaitEnding, WriteWaits } from './experience.ts';
import { ThinnedSeries } from './thinned-series.ts';

/** Commits that were held up are thinned apart from the many others, so that each keeps its mark. */
type SeriesName = WaitEnding | 'heldCommits';

/** Records how long each write waited for its outcome, over all its attempts. */
export class WaitRecorder {
  #ended: Readonly<Record<SeriesName, ThinnedSeries>> = {
    committed: new ThinnedSeries(),
    heldCommits: new ThinnedSeries(),
    failed: new ThinnedSeries(),
    unknown: new ThinnedSeries(),
    answered: new ThinnedSeries(),
  };
  /** When each client's oldest unanswered write began. */
  #open = new Map<ActorId, Micros>();

  copy(): WaitRecorder {
    const copy = new WaitRecorder();
    copy.#ended = this.#mapEnded((series) => series.copy());
    copy.#open = new Map(this.#open);
    return copy;
  }

  end(name: SeriesName, { timeUs, n }: Position, beganUs: Micros): void {
    this.#ended[name].add({ timeUs, n, value: timeUs - beganUs });
  }

  setOldest(client: ActorId, beganUs: Micros | null | undefined): void {
    this.#open.set(client, beganUs ?? Infinity);
  }

  startSection(): void {
    this.#mapEnded((series) => series.startSection());
  }

  waitsUntil(until: Position, limitUs: Micros): WriteWaits {
    const later: Bucket[] = [];
    const { heldCommits, ...ended } = this.#mapEnded((series) => {
      const [past, rest] = series.splitAt(until);
      later.push(...rest);
      return past;
    });
    const oldestUs = Math.min(oldestStartAt(later, until.timeUs), ...this.#open.values());
    const committed = ended.committed
      .concat(heldCommits)
      .sort((a, b) => a.max.timeUs - b.max.timeUs);
    // A write that begins in this microsecond may come after `until`, and has not waited yet.
    return { ...ended, committed, oldestUs: oldestUs < until.timeUs ? oldestUs : null, limitUs };
  }

  #mapEnded<T>(map: (series: ThinnedSeries) => T): Record<SeriesName, T> {
    const { committed, heldCommits, failed, unknown, answered } = this.#ended;
    return {
      committed: map(committed),
      heldCommits: map(heldCommits),
      failed: map(failed),
      unknown: map(unknown),
      answered: map(answered),
    };
  }
}
