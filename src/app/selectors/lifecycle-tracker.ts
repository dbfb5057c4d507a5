import { countLostCommits } from '../../analysis/history/commits/lost-commit.ts';
import {
  advancePageReadLifecycle,
  type PageReadLifecycle,
} from '../../analysis/history/page-read-lifecycle.ts';
import {
  advanceWriteLifecycle,
  type WriteLifecycle,
} from '../../analysis/history/write-lifecycle.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { findNewWriter } from '../../sim/aurora/narration/writer-change.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** The progress of the most recent write and the most recent page read. */
export interface LatestLifecycles {
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
}

/** How many events to search backward for a write. */
const LOOKBACK_EVENTS = 3_000;
/** The search goes back this far for a statement whose client is still waiting. */
const MAX_LOOKBACK_EVENTS = 60_000;

/**
 * Tracks the stages of the latest write and page read. When the playhead moves forward, only the
 * new events are read.
 */
export class LifecycleTracker {
  readonly #player: RunPlayer;
  #run: unknown = null;
  #count = 0;
  #lifecycles: LatestLifecycles = { write: null, page: null };

  /**
   * The event in which the current writer opened the volume. The next three fields cache the search
   * for its recovery result.
   */
  #writerOpenEvent: AuroraEvent | undefined;
  #writerOpenRun: unknown = null;
  #scannedCount = 0;
  #recoveryResult: { readonly count: number; readonly lostCommitCount: number } | null = null;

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
    const readCount = run === this.#run && count > this.#count ? this.#count : 0;
    const from = this.#searchStart(readCount, count);
    const canContinue = readCount > 0 && from === readCount;
    this.#lifecycles = this.#applyEvents(
      canContinue ? this.#lifecycles : { write: null, page: null },
      from,
      count,
    );
    this.#run = run;
    this.#count = count;
    return this.#lifecycles;
  }

  /** Returns the number of acknowledged commits that the current writer's recovery did not find. */
  lostCommitCount(): number {
    const player = this.#player;
    const run = player.run();
    const openEvent = player.landmarks().findLast((landmark) => findNewWriter(landmark) !== null);
    if (openEvent !== this.#writerOpenEvent || run !== this.#writerOpenRun) {
      this.#writerOpenEvent = openEvent;
      this.#writerOpenRun = run;
      this.#recoveryResult = null;
      this.#scannedCount = openEvent?.count ?? 0;
    }
    // The recovery result appears in a later event, after the segments have responded.
    const count = player.count();
    while (openEvent && !this.#recoveryResult && this.#scannedCount < count) {
      const notes = player.eventAt(++this.#scannedCount)?.notes;
      if (notes?.some(({ type }) => type === 'recovery-points'))
        this.#recoveryResult = {
          count: this.#scannedCount,
          lostCommitCount: countLostCommits(this.eventsNewestFirst(this.#scannedCount)),
        };
    }
    return this.#recoveryResult && this.#recoveryResult.count <= count
      ? this.#recoveryResult.lostCommitCount
      : 0;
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
    let { write, page } = before;
    for (let count = after + 1; count <= upTo; count++) {
      const event = this.#player.eventAt(count);
      if (event === null) continue;
      write = advanceWriteLifecycle(write, event);
      page = advancePageReadLifecycle(page, event);
    }
    return { write, page };
  }
}
