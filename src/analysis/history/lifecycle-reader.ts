import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { advancePageReadLifecycle, type PageReadLifecycle } from './page-read-lifecycle.ts';
import {
  advanceWriteLifecycle,
  followWrite,
  startsAcceptedWrite,
  type WriteLifecycle,
} from './write-lifecycle.ts';

/** The progress of the most recent write and the most recent page read. */
export interface LatestLifecycles {
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
  /** While `write` finds no writer, the last write that did. */
  readonly lastAccepted: WriteLifecycle | null;
}

/** Follows the latest write and page read through a run's events. */
export class LifecycleReader {
  #latest: LatestLifecycles = { write: null, page: null, lastAccepted: null };
  #page: PageReadLifecycle | null = null;
  /** A seek shows few of its writes, so their events are applied only on demand. */
  #unapplied: AuroraEvent[] = [];

  read(event: AuroraEvent): void {
    if (event.notes.length > 0) {
      this.#page = advancePageReadLifecycle(this.#page, event);
      if (startsAcceptedWrite(event)) this.#unapplied = [];
    }
    this.#unapplied.push(event);
  }

  /** Returns the same object until the next event. */
  latest(): LatestLifecycles {
    if (this.#unapplied.length === 0) return this.#latest;
    let { write, lastAccepted } = this.#latest;
    for (const event of this.#unapplied.splice(0)) {
      const accepted: WriteLifecycle | null = write?.isAccepted ? write : lastAccepted;
      write = advanceWriteLifecycle(write, event);
      lastAccepted = write?.isAccepted ? null : accepted && followWrite(accepted, event);
    }
    this.#latest = { write, page: this.#page, lastAccepted };
    return this.#latest;
  }

  copy(): LifecycleReader {
    const copy = new LifecycleReader();
    copy.#latest = this.latest();
    copy.#page = this.#page;
    return copy;
  }
}
