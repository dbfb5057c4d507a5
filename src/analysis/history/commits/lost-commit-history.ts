import type { AuroraEvent, AuroraSystem } from '../../../sim/aurora/aurora-event.ts';
import type { Row } from '../../../sim/database/ids.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import { LostCommitCounter } from './lost-commit-counter.ts';

/** This is the size of a page of the timeline's event cache, so a look-up recomputes at most one. */
const CHECKPOINT_SPACING = 1_024;

/** Keeps a `LostCommitCounter` in step with a timeline, which can seek backward and fork. */
export class LostCommitHistory {
  readonly #timeline: Timeline<AuroraSystem>;
  readonly #checkpoints: LostCommitCounter[] = [];
  /** Has read every event up to the timeline's edge. */
  #latest = new LostCommitCounter();

  /** The last look-up before the edge, from which playback continues. */
  #cursor: { readonly count: number; readonly counter: LostCommitCounter } | null = null;

  constructor(timeline: Timeline<AuroraSystem>) {
    this.#timeline = timeline;
  }

  /** Takes each event when it is first simulated. */
  observe(event: AuroraEvent): void {
    this.#latest.read(event);
    if (event.count % CHECKPOINT_SPACING === 0) this.#checkpoints.push(this.#latest.copy());
  }

  /** Forgets the events that a fork has discarded. */
  truncate(): void {
    const { edgeCount } = this.#timeline;
    this.#checkpoints.length = Math.floor(edgeCount / CHECKPOINT_SPACING);
    this.#latest = this.#counterAt(edgeCount);
    this.#cursor = null;
  }

  /** Returns the number of commits that are lost at the timeline's position. */
  count(): number {
    return this.#current().count(this.#timeline.kernel);
  }

  rows(): readonly Row[] {
    return this.#current().rows(this.#timeline.kernel);
  }

  #current(): LostCommitCounter {
    const { count, edgeCount } = this.#timeline;
    return count === edgeCount ? this.#latest : this.#counterAt(count);
  }

  #counterAt(count: number): LostCommitCounter {
    const passed = Math.floor(count / CHECKPOINT_SPACING);
    const [cursor, from] = [this.#cursor, passed * CHECKPOINT_SPACING];
    const { count: read, counter } =
      cursor && cursor.count >= from && cursor.count <= count
        ? cursor
        : {
            count: from,
            counter: this.#checkpoints[passed - 1]?.copy() ?? new LostCommitCounter(),
          };
    this.#cursor = { count, counter };
    for (let next = read + 1; next <= count; next++) {
      const event = this.#timeline.eventAt(next);
      if (event) counter.read(event);
    }
    return counter;
  }
}
