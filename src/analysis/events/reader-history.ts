import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import { isRoutineEvent } from './routine-event.ts';

/** This is the size of a page of the timeline's event cache, so a look-up recomputes at most one. */
const CHECKPOINT_SPACING = 1_024;

/** Accumulates facts from a run's events, which it takes in order and without the routine ones. */
interface EventReader<Reader> {
  read(event: AuroraEvent): void;
  copy(): Reader;
}

/**
 * Keeps a reader of events in step with a timeline, which can seek backward and fork. The timeline
 * keeps few events, so a search back through them would simulate the run again.
 */
export class ReaderHistory<Reader extends EventReader<Reader>> {
  readonly #timeline: Timeline<AuroraSystem>;
  readonly #initial: Reader;
  readonly #checkpoints: Reader[];
  /** Has read every event up to the timeline's edge. */
  #latest: Reader;

  /** The last look-up before the edge, from which playback continues. */
  #cursor: { readonly count: number; readonly reader: Reader } | null = null;

  /** For the copy of a timeline, `source` is the history of the original. */
  constructor(timeline: Timeline<AuroraSystem>, initial: Reader, source?: ReaderHistory<Reader>) {
    this.#timeline = timeline;
    this.#initial = initial;
    this.#checkpoints = source ? source.#checkpoints.slice() : [];
    this.#latest = this.#readerAtEdge();
  }

  /** Takes each event when it is first simulated. */
  observe(event: AuroraEvent): void {
    if (!isRoutineEvent(event)) this.#latest.read(event);
    if (event.count % CHECKPOINT_SPACING === 0) this.#checkpoints.push(this.#latest.copy());
  }

  /** Forgets the events that a fork has discarded. */
  truncate(): void {
    this.#latest = this.#readerAtEdge();
  }

  #readerAtEdge(): Reader {
    const { edgeCount } = this.#timeline;
    this.#checkpoints.length = Math.floor(edgeCount / CHECKPOINT_SPACING);
    const reader = this.#readerAt(edgeCount);
    this.#cursor = null;
    return reader;
  }

  /** Returns a reader that has read the events up to number `count`. A later call may advance it. */
  at(count = this.#timeline.count): Reader {
    return count >= this.#timeline.edgeCount ? this.#latest : this.#readerAt(count);
  }

  #readerAt(count: number): Reader {
    const passed = Math.floor(count / CHECKPOINT_SPACING);
    const [cursor, from] = [this.#cursor, passed * CHECKPOINT_SPACING];
    const { count: read, reader } =
      cursor && cursor.count >= from && cursor.count <= count
        ? cursor
        : { count: from, reader: (this.#checkpoints[passed - 1] ?? this.#initial).copy() };
    this.#cursor = { count, reader };
    for (let next = read + 1; next <= count; next++) {
      const event = this.#timeline.eventAt(next);
      if (event && !isRoutineEvent(event)) reader.read(event);
    }
    return reader;
  }
}
