import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { oldestStartAt } from './bucket.ts';
import type { WriteOutcome, WriteWaits } from './experience.ts';
import { ThinnedSeries } from './thinned-series.ts';

/** Records how long each write waited for its outcome, over all its attempts. */
export class WaitRecorder {
  #ended: Readonly<Record<WriteOutcome, ThinnedSeries>> = {
    committed: new ThinnedSeries(),
    failed: new ThinnedSeries(),
    unknown: new ThinnedSeries(),
  };
  /** When each client's oldest unanswered write began. */
  #open = new Map<ActorId, Micros>();

  copy(): WaitRecorder {
    const copy = new WaitRecorder();
    copy.#ended = this.#mapEnded((series) => series.copy());
    copy.#open = new Map(this.#open);
    return copy;
  }

  end(outcome: WriteOutcome, { timeUs, n }: Position, beganUs: Micros): void {
    this.#ended[outcome].add({ timeUs, n, value: timeUs - beganUs });
  }

  setOldest(client: ActorId, beganUs: Micros | null | undefined): void {
    this.#open.set(client, beganUs ?? Infinity);
  }

  startSection(): void {
    this.#mapEnded((series) => series.startSection());
  }

  waitsUntil(until: Position, limitUs: Micros): WriteWaits {
    const { committed, failed, unknown } = this.#mapEnded((series) => series.splitAt(until));
    const later = [...committed[1], ...failed[1], ...unknown[1]];
    const oldestUs = Math.min(oldestStartAt(later, until.timeUs), ...this.#open.values());
    return {
      committed: committed[0],
      failed: failed[0],
      unknown: unknown[0],
      oldestUs: oldestUs <= until.timeUs ? oldestUs : null,
      limitUs,
    };
  }

  #mapEnded<T>(map: (series: ThinnedSeries) => T): Record<WriteOutcome, T> {
    const { committed, failed, unknown } = this.#ended;
    return { committed: map(committed), failed: map(failed), unknown: map(unknown) };
  }
}
