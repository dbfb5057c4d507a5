import { findLostCommitLsn } from '../../analysis/history/commits/lost-commit.ts';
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
import type { Lsn } from '../../sim/database/ids.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** The newest write, and the newest page that was asked for. */
export interface LatestLifecycles {
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
}

/** So many events back a write is looked for; one that waits may have begun long ago. */
const MAX_LOOKBACK_EVENTS = 3_000;

/** Follows a run's writes and pages, event by event where time runs on. */
export class LifecycleTracker {
  readonly #player: RunPlayer;
  #run: unknown = null;
  #count = 0;
  #lifecycles: LatestLifecycles = { write: null, page: null };
  /** Where the writes of late passed their stations, in order. */
  #stagePositions: readonly Position[] = [];

  /** Who became the writer last, in which run, and how far it was looked for what it found. */
  #writerOpenEvent: AuroraEvent | undefined;
  #writerOpenRun: unknown = null;
  #scannedCount = 0;
  #recoveryResult: { readonly count: number; readonly lostCommitLsn: Lsn | null } | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /** As of the present position; the same object until an event changes something. */
  current(): LatestLifecycles {
    const run = this.#player.run();
    const count = this.#player.count();
    if (run === this.#run && count === this.#count) return this.#lifecycles;
    const canContinue =
      run === this.#run && count > this.#count && count - this.#count < MAX_LOOKBACK_EVENTS;
    const from = canContinue ? this.#count : Math.max(0, count - MAX_LOOKBACK_EVENTS);
    if (!canContinue) this.#stagePositions = [];
    this.#lifecycles = this.#applyEvents(
      canContinue ? this.#lifecycles : { write: null, page: null },
      from,
      count,
    );
    this.#run = run;
    this.#count = count;
    return this.#lifecycles;
  }

  /** The last station that any write passed before the present position; null when none is known. */
  previousStagePosition(): Position | null {
    this.current();
    const now = this.#player.position();
    return this.#stagePositions.findLast((at) => comparePositions(at, now) < 0) ?? null;
  }

  /** A committed change that whoever writes now did not find; null when nothing is lost. */
  lostCommitLsn(): Lsn | null {
    const player = this.#player;
    const run = player.run();
    const openEvent = player.landmarks().findLast((landmark) => findNewWriter(landmark) !== null);
    if (openEvent !== this.#writerOpenEvent || run !== this.#writerOpenRun) {
      this.#writerOpenEvent = openEvent;
      this.#writerOpenRun = run;
      this.#recoveryResult = null;
      this.#scannedCount = openEvent?.count ?? 0;
    }
    // What it found is known some time after it began to ask.
    const count = player.count();
    while (openEvent && !this.#recoveryResult && this.#scannedCount < count) {
      const notes = player.eventAt(++this.#scannedCount)?.notes;
      if (notes?.some(({ type }) => type === 'recovery-points'))
        this.#recoveryResult = {
          count: this.#scannedCount,
          lostCommitLsn: findLostCommitLsn(this.eventsNewestFirst(this.#scannedCount)),
        };
    }
    return this.#recoveryResult && this.#recoveryResult.count <= count
      ? this.#recoveryResult.lostCommitLsn
      : null;
  }

  /** What has happened, the newest first. */
  *eventsNewestFirst(from = this.#player.count()): Iterable<AuroraEvent> {
    for (let count = from; count > 0; count--) {
      const event = this.#player.eventAt(count);
      if (event === null) return;
      yield event;
    }
  }

  #applyEvents({ write, page }: LatestLifecycles, after: number, upTo: number): LatestLifecycles {
    let lifecycles = { write, page };
    const stagePositions: Position[] = [];
    for (let count = after + 1; count <= upTo; count++) {
      const event = this.#player.eventAt(count);
      if (event === null) continue;
      const passed = lifecycles.write?.stages;
      lifecycles = {
        write: advanceWriteLifecycle(lifecycles.write, event),
        page: advancePageReadLifecycle(lifecycles.page, event),
      };
      const last = lifecycles.write?.stages.at(-1);
      if (last && lifecycles.write?.stages !== passed) stagePositions.push(last);
    }
    if (stagePositions.length > 0)
      this.#stagePositions = [...this.#stagePositions, ...stagePositions].slice(
        -MAX_LOOKBACK_EVENTS,
      );
    return lifecycles;
  }
}
