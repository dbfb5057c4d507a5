import {
  advancePageReadLifecycle,
  type PageReadLifecycle,
} from '../../analysis/history/page-read-lifecycle.ts';
import {
  advanceWriteLifecycle,
  followWrite,
  type WriteLifecycle,
} from '../../analysis/history/write-lifecycle.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** The progress of the most recent write and the most recent page read. */
export interface LatestLifecycles {
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
  /** While `write` finds no writer, the last write that did. */
  readonly lastAccepted: WriteLifecycle | null;
}

const NO_LIFECYCLES: LatestLifecycles = { write: null, page: null, lastAccepted: null };

/** How many events to search backward for a write. */
const LOOKBACK_EVENTS = 3_000;
/** The search goes back this far for a statement whose client is still waiting. */
const MAX_LOOKBACK_EVENTS = 60_000;
/** It goes back this much further for the write before a failover. */
const FAILOVER_EVENTS = 9_000;

/**
 * Tracks the stages of the latest write and page read. When the playhead moves forward, only the
 * new events are read.
 */
export class LifecycleTracker {
  readonly #player: RunPlayer;
  #run: unknown = null;
  #count = 0;
  #lastEvent: AuroraEvent | null = null;
  #lifecycles: LatestLifecycles = NO_LIFECYCLES;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /**
   * Returns the lifecycles at the playhead. The result is cached until the run or the event count
   * changes.
   */
  current(): LatestLifecycles {
    const run = this.#player.run();
    const count = this.#player.count();
    if (run === this.#run && count === this.#count) return this.#lifecycles;
    const readCount = this.#isContinuedBy(run, count) ? this.#count : 0;
    const from = this.#searchStart(readCount, count);
    const canContinue = readCount > 0 && from === readCount;
    this.#lifecycles = this.#applyEvents(
      canContinue ? this.#lifecycles : NO_LIFECYCLES,
      from,
      count,
    );
    const { write, lastAccepted } = this.#lifecycles;
    if (!canContinue && from > 0 && write?.isAccepted === false && !lastAccepted)
      this.#lifecycles = this.#applyEvents(NO_LIFECYCLES, from - FAILOVER_EVENTS, count);
    this.#run = run;
    this.#count = count;
    this.#lastEvent = this.#player.eventAt(count);
    return this.#lifecycles;
  }

  /**
   * An action makes a new run, which keeps the earlier events. Reading them again would simulate and
   * cache about 2 MB of events for each action.
   */
  #isContinuedBy(run: unknown, count: number): boolean {
    if (count < this.#count) return false;
    if (run === this.#run) return true;
    const isNear = count - this.#count < LOOKBACK_EVENTS;
    return isNear && this.#player.eventAt(this.#count) === this.#lastEvent;
  }

  /** Yields events in reverse order, starting at the playhead by default. */
  *eventsNewestFirst(from = this.#player.count()): Iterable<AuroraEvent> {
    for (let count = from; count > 0; count--) {
      const event = this.#player.eventAt(count);
      if (event === null) return;
      yield event;
    }
  }

  /** Returns the event count after which to read. The events up to `readCount` have been read. */
  #searchStart(readCount: number, count: number): number {
    let from = count - LOOKBACK_EVENTS;
    if (from <= readCount) return readCount;
    const waits = this.#player.view().clients.flatMap(({ waitingSinceUs }) => waitingSinceUs ?? []);
    const sinceUs = waits.length > 0 ? Math.max(...waits) : Infinity;
    const oldest = Math.max(readCount, count - MAX_LOOKBACK_EVENTS);
    while (from > oldest && (this.#player.eventAt(from)?.timeUs ?? -1) >= sinceUs)
      from -= LOOKBACK_EVENTS;
    return Math.max(from, oldest);
  }

  #applyEvents(before: LatestLifecycles, after: number, upTo: number): LatestLifecycles {
    let { write, page, lastAccepted } = before;
    for (let count = after + 1; count <= upTo; count++) {
      const event = this.#player.eventAt(count);
      if (event === null) continue;
      const accepted: WriteLifecycle | null = write?.isAccepted ? write : lastAccepted;
      write = advanceWriteLifecycle(write, event);
      lastAccepted = write?.isAccepted ? null : accepted && followWrite(accepted, event);
      page = advancePageReadLifecycle(page, event);
    }
    return { write, page, lastAccepted };
  }
}
