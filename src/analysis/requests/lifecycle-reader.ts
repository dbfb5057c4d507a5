import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import { advancePageReadLifecycle, type PageReadLifecycle } from './read/page-read-lifecycle.ts';
import {
  advanceWriteLifecycle,
  followWrite,
  startsAcceptedWrite,
  type WriteLifecycle,
} from './write/write-lifecycle.ts';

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
  readonly #followsToEnd: boolean;
  /** The event in which the followed write began, and its session. */
  #start: { readonly count: number; readonly session: SessionId } | null = null;
  #isCommitting = false;

  /** With `followsToEnd`, the workload's other writes do not replace one whose commit is waiting. */
  constructor(followsToEnd: boolean) {
    this.#followsToEnd = followsToEnd;
  }

  read(event: AuroraEvent): void {
    if (event.notes.length > 0) this.#readNotes(event);
    const { envelope } = event;
    if (this.#isCommitting && envelope.type === 'REPLY')
      this.#isCommitting = envelope.message.session !== this.#start?.session;
    this.#unapplied.push(event);
  }

  #readNotes(event: AuroraEvent): void {
    const { envelope, notes, count } = event;
    this.#page = advancePageReadLifecycle(this.#page, event);
    if (envelope.type === 'QUERY' && startsAcceptedWrite(event)) {
      const { session } = envelope.message;
      if (this.#isCommitting && !isConsoleSession(session)) return;
      this.#start = { count, session };
      this.#isCommitting = false;
      this.#unapplied = [];
    }
    if (!this.#followsToEnd) return;
    for (const note of notes) {
      if (note.type === 'commit-queued')
        this.#isCommitting ||= note.session === this.#start?.session;
      // A client may never get a reply from a writer that has been replaced.
      if (note.type === 'volume-opened') this.#isCommitting = false;
    }
  }

  /** Returns the same object until the next event. */
  latest(): LatestLifecycles {
    if (this.#unapplied.length === 0) return this.#latest;
    let { write, lastAccepted } = this.#latest;
    for (const event of this.#unapplied.splice(0)) {
      const accepted: WriteLifecycle | null = write?.isAccepted ? write : lastAccepted;
      const isOther = event.count !== this.#start?.count && startsAcceptedWrite(event);
      write = write && isOther ? followWrite(write, event) : advanceWriteLifecycle(write, event);
      lastAccepted = write?.isAccepted ? null : accepted && followWrite(accepted, event);
    }
    this.#latest = { write, page: this.#page, lastAccepted };
    return this.#latest;
  }

  copy(): LifecycleReader {
    const copy = new LifecycleReader(this.#followsToEnd);
    copy.#start = this.#start;
    copy.#isCommitting = this.#isCommitting;
    copy.#latest = this.latest();
    copy.#page = this.#page;
    return copy;
  }
}
