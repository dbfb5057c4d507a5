import type { Scenario } from '../../scenario/run.ts';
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

/**
 * Returns the functions that the narration uses to find a segment's node and a page's protection
 * group.
 */
function placementLookups({ config }: Scenario): Omit<NarrationLookups, 'writer'> {
  return {
    hostOf: (segment) => hostOfSegment(config, segment),
    groupOf: (page) => groupOf(config, page),
  };
}

/** Converts an event to lines of text for the event list. */
export type NarrateEvent = (
  event: AuroraEvent,
  lookups: NarrationLookups,
) => readonly NarrationLine[];

type NarratedPlayer = Pick<ReadonlyPlayer, 'run' | 'writerAt'>;

/** Converts events to rows for the event list, and caches the rows of each event. */
export class EventNarrator {
  readonly #narrate: NarrateEvent;
  readonly #player: NarratedPlayer;
  readonly #lookups: Omit<NarrationLookups, 'writer'>;
  readonly #rowCache = new WeakMap<AuroraEvent, readonly EventListRow[]>();
  readonly #futureRowCache = new WeakMap<EventListRow, EventListRow>();
  /** The rows of each event that match `#filter`. The filter rarely changes between refreshes. */
  #filteredRowCache = new WeakMap<AuroraEvent, readonly EventListRow[]>();
  #filter: ((row: EventListRow) => boolean) | null = null;

  constructor(narrate: NarrateEvent, player: NarratedPlayer) {
    this.#narrate = narrate;
    this.#player = player;
    this.#lookups = placementLookups(player.run().scenario);
  }

  rows(event: AuroraEvent): readonly EventListRow[] {
    const cached = this.#rowCache.get(event);
    if (cached) return cached;
    const { count, timeUs, n } = event;
    const writer = this.#player.writerAt({ timeUs, n: n - 1 });
    const rows = this.#narrate(event, { ...this.#lookups, writer }).map((line, row) => ({
      ...line,
      key: `${count}.${row}`,
      position: { timeUs, n },
      count,
      future: false,
    }));
    this.#rowCache.set(event, rows);
    return rows;
  }

  /** Returns the event's last row that matches the predicate, or null if none does. */
  #findLastRow(event: AuroraEvent, predicate: (row: EventListRow) => boolean): EventListRow | null {
    return this.rows(event).findLast(predicate) ?? null;
  }

  /**
   * Returns the row of the last key event at or before the current position, or null if none is
   * found.
   */
  lastKeyEventRow(player: ReadonlyPlayer): EventListRow | null {
    const { from } = player.cachedRange();
    const minCount = Math.max(from, player.count() - MAX_SCANNED_EVENTS);
    for (let count = player.count(); count >= minCount; count--) {
      const event = player.eventAt(count);
      const row = event && this.#findLastRow(event, ({ beat: keyEvent }) => keyEvent !== null);
      if (row) return row;
    }
    const [earlier] = this.#earlierLandmarkRows(
      player,
      minCount,
      ({ beat: keyEvent }) => keyEvent !== null,
    ).slice(-1);
    return earlier ?? null;
  }

  /**
   * Returns the rows of the most recent landmarks (major cluster changes) before event number
   * `before` that match the filter.
   */
  #earlierLandmarkRows(
    player: ReadonlyPlayer,
    before: number,
    filter: (row: EventListRow) => boolean,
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
    const event = player.eventAt(player.count());
    if (!event) return null;
    return (
      this.#findLastRow(event, ({ beat: keyEvent }) => keyEvent !== null) ??
      this.#findLastRow(event, () => true)
    );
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
      const event = player.eventAt(count);
      if (!event) continue;
      const keyEvent = this.#findLastRow(event, (row) => row.beat !== null);
      if (keyEvent) return keyEvent;
      found ??= this.#findLastRow(event, () => true);
    }
    return found;
  }

  /**
   * Returns the rows around the current position that match the filter, oldest first. Pass the same
   * function on each call to reuse the cache.
   */
  rowsAroundPlayhead(
    player: ReadonlyPlayer,
    filter: (row: EventListRow) => boolean,
  ): NarrationWindow {
    if (filter !== this.#filter) {
      this.#filter = filter;
      this.#filteredRowCache = new WeakMap();
    }
    const cachedRange = player.cachedRange();
    const currentCount = player.count();
    const past: EventListRow[] = [];
    const minCount = Math.max(cachedRange.from, currentCount - MAX_SCANNED_EVENTS);
    let count = currentCount;
    for (; count >= minCount && past.length < PAST_ROWS; count--) {
      past.push(...this.#filteredRows(player, count, filter).toReversed());
    }
    const future: EventListRow[] = [];
    const maxCount = Math.min(cachedRange.to, currentCount + MAX_SCANNED_EVENTS);
    for (let next = currentCount + 1; next <= maxCount && future.length < FUTURE_ROWS; next++) {
      const rows = this.#filteredRows(player, next, filter);
      future.push(...rows.map((row) => this.#asFutureRow(row)));
    }
    const earlier = this.#earlierLandmarkRows(player, count + 1, filter);
    return { rows: [...earlier, ...past.reverse(), ...future], clipped: count >= 1 };
  }

  /**
   * Returns a copy of the row with `future` set. The copy is cached so that React does not render
   * the row again.
   */
  #asFutureRow(row: EventListRow): EventListRow {
    const cached = this.#futureRowCache.get(row);
    if (cached) return cached;
    const futureRow = { ...row, future: true };
    this.#futureRowCache.set(row, futureRow);
    return futureRow;
  }

  #filteredRows(
    player: ReadonlyPlayer,
    count: number,
    filter: (row: EventListRow) => boolean,
  ): readonly EventListRow[] {
    const event = player.eventAt(count);
    if (!event) return [];
    const cached = this.#filteredRowCache.get(event);
    if (cached) return cached;
    const rows = this.rows(event).filter(filter);
    this.#filteredRowCache.set(event, rows);
    return rows;
  }
}
