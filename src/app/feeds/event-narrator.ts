import { memoize } from '../../base/memoize.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NarrationLine, NarrationLookups } from '../../sim/aurora/narration/narration-line.ts';
import { hostOfSegment } from '../../sim/aurora/volume/topology.ts';
import { groupOf } from '../../sim/database/pages/layout.ts';
import type { ReadonlyPlayer, RunPlayer } from '../run/run-player.ts';
import type { EventListRow } from '../store/app-store.ts';

/** The number of event list rows to collect before and after the current position. */
const PAST_ROWS = 120;
const FUTURE_ROWS = 40;
/**
 * The maximum number of events to scan in each direction, so that a filter with few matches does
 * not search the whole run on every refresh.
 */
const MAX_SCANNED_EVENTS = 2_000;
/**
 * The maximum number of older landmark events to list. Landmarks are major cluster changes, and are
 * stored separately, so they need no scan.
 */
const MAX_EARLIER_LANDMARKS = 40;

export interface NarrationWindow {
  readonly rows: readonly EventListRow[];
  /**
   * True if some older events were omitted from `rows`. Older events that changed the cluster's
   * state are still included.
   */
  readonly clipped: boolean;
}

export type NarrateEvent = (
  event: AuroraEvent,
  lookups: NarrationLookups,
) => readonly NarrationLine[];

type RowFilter = (row: EventListRow) => boolean;

const isKeyRow: RowFilter = ({ beat }) => beat !== null;

/** The copy is cached so that React does not render the row again. */
const asFutureRow = memoize((row: EventListRow): EventListRow => ({ ...row, future: true }));

export class EventNarrator {
  readonly rows: (event: AuroraEvent) => readonly EventListRow[];
  /** The filter rarely changes between refreshes, so each event's matching rows are cached too. */
  readonly #rowsMatching = memoize((filter: RowFilter) =>
    memoize((event: AuroraEvent) => this.rows(event).filter(filter)),
  );

  constructor(narrate: NarrateEvent, player: Pick<ReadonlyPlayer, 'run' | 'writerAt'>) {
    const { config } = player.run().scenario;
    const lookups: Omit<NarrationLookups, 'writer'> = {
      hostOf: (segment) => hostOfSegment(config, segment),
      groupOf: (page) => groupOf(config, page),
    };
    this.rows = memoize((event: AuroraEvent) => {
      const { count, timeUs, n } = event;
      const writer = player.writerAt({ timeUs, n: n - 1 });
      return narrate(event, { ...lookups, writer }).map((line, row) => ({
        ...line,
        key: `${count}.${row}`,
        position: { timeUs, n },
        count,
        future: false,
      }));
    });
  }

  #rowsAt(
    player: Pick<ReadonlyPlayer, 'eventAt'>,
    count: number,
    filter?: RowFilter,
  ): readonly EventListRow[] {
    const event = player.eventAt(count);
    return event ? (filter ? this.#rowsMatching(filter) : this.rows)(event) : [];
  }

  lastKeyEventRow(player: ReadonlyPlayer): EventListRow | null {
    const { from } = player.cachedRange();
    const minCount = Math.max(from, player.count() - MAX_SCANNED_EVENTS);
    for (let count = player.count(); count >= minCount; count--) {
      const row = this.#rowsAt(player, count).findLast(isKeyRow);
      if (row) return row;
    }
    return this.#earlierLandmarkRows(player, minCount, isKeyRow).at(-1) ?? null;
  }

  #earlierLandmarkRows(
    player: ReadonlyPlayer,
    before: number,
    filter: RowFilter,
  ): readonly EventListRow[] {
    return player
      .landmarks()
      .filter(({ count }) => count < before)
      .slice(-MAX_EARLIER_LANDMARKS)
      .flatMap((event) => this.rows(event).filter(filter));
  }

  /**
   * Returns the main row of the most recent event, preferring a key event row. Returns null if
   * there is none.
   */
  currentRow(player: ReadonlyPlayer): EventListRow | null {
    const rows = this.#rowsAt(player, player.count());
    return rows.findLast(isKeyRow) ?? rows.at(-1) ?? null;
  }

  /**
   * Returns the row of the latest key event that the last backward step undid, or else the latest
   * undone row of any kind. Returns null if the last operation was not a backward step.
   */
  undoneRow(player: Pick<RunPlayer, 'steppedBackFrom' | 'count' | 'eventAt'>): EventListRow | null {
    const from = player.steppedBackFrom();
    if (from === null) return null;
    let found: EventListRow | null = null;
    const minCount = Math.max(player.count(), from - MAX_SCANNED_EVENTS);
    for (let count = from; count > minCount; count--) {
      const rows = this.#rowsAt(player, count);
      const keyRow = rows.findLast(isKeyRow);
      if (keyRow) return keyRow;
      found ??= rows.at(-1) ?? null;
    }
    return found;
  }

  /**
   * Returns the rows around the current position that match the filter, oldest first. Pass the same
   * function on each call to reuse the cache.
   */
  rowsAroundPlayhead(player: ReadonlyPlayer, filter: RowFilter): NarrationWindow {
    const cachedRange = player.cachedRange();
    const currentCount = player.count();
    const past: EventListRow[] = [];
    const minCount = Math.max(cachedRange.from, currentCount - MAX_SCANNED_EVENTS);
    let count = currentCount;
    for (; count >= minCount && past.length < PAST_ROWS; count--) {
      past.push(...this.#rowsAt(player, count, filter).toReversed());
    }
    const future: EventListRow[] = [];
    const maxCount = Math.min(cachedRange.to, currentCount + MAX_SCANNED_EVENTS);
    for (let next = currentCount + 1; next <= maxCount && future.length < FUTURE_ROWS; next++) {
      future.push(...this.#rowsAt(player, next, filter).map(asFutureRow));
    }
    const earlier = this.#earlierLandmarkRows(player, count + 1, filter);
    return { rows: [...earlier, ...past.reverse(), ...future], clipped: count >= 1 };
  }
}
