import type { Scenario } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NarrationLine, NarrationLookups } from '../../sim/aurora/narration/narration-line.ts';
import { hostOfSegment } from '../../sim/aurora/volume/topology.ts';
import { groupOf } from '../../sim/database/pages/layout.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { EventListRow } from '../store/app-store.ts';

/** Rows offered before and after the present position. */
const PAST_ROWS = 120;
const FUTURE_ROWS = 40;
/** Events looked through for them: a rare filter does not search the whole run at every refresh. */
const MAX_SCANNED_EVENTS = 2_000;
/** Rows from before those: of what changed the cluster, which nobody has to search for. */
const MAX_EARLIER_LANDMARKS = 40;

export interface NarrationWindow {
  readonly rows: readonly EventListRow[];
  /** True when of older events only those are there that changed how the cluster stands. */
  readonly clipped: boolean;
}

/** Who sits where in a scenario's fleet, for sentences. */
function placementLookups({ config }: Scenario): Omit<NarrationLookups, 'writer'> {
  return {
    hostOf: (segment) => hostOfSegment(config.hostsPerZone, segment),
    groupOf: (page) => groupOf(config, page),
  };
}

/** How events are put into words. */
export type NarrateEvent = (
  event: AuroraEvent,
  lookups: NarrationLookups,
) => readonly NarrationLine[];

/** What is asked of a player whose run is told. */
type NarratedPlayer = Pick<RunPlayer, 'run' | 'writerAt'>;

/** Tells events in words, each once. */
export class EventNarrator {
  readonly #narrate: NarrateEvent;
  readonly #player: NarratedPlayer;
  readonly #lookups: Omit<NarrationLookups, 'writer'>;
  readonly #rowCache = new WeakMap<AuroraEvent, readonly EventListRow[]>();
  readonly #futureRowCache = new WeakMap<EventListRow, EventListRow>();
  /** What passed the filter of the last window, which is mostly the filter of the next. */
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

  /** The last row of an event that says something of the given weight; null when none does. */
  #findLastRow(event: AuroraEvent, predicate: (row: EventListRow) => boolean): EventListRow | null {
    return this.rows(event).findLast(predicate) ?? null;
  }

  /** The last beat at or before the present position. */
  lastKeyEventRow(player: RunPlayer): EventListRow | null {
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

  /** What changed the cluster before an event, as far as it passes. */
  #earlierLandmarkRows(
    player: RunPlayer,
    before: number,
    filter: (row: EventListRow) => boolean,
  ): readonly EventListRow[] {
    return player
      .landmarks()
      .filter(({ count }) => count < before)
      .slice(-MAX_EARLIER_LANDMARKS)
      .flatMap((event) => this.rows(event).filter(filter));
  }

  /** The main row of the event that made the present position; null at the start. */
  currentRow(player: RunPlayer): EventListRow | null {
    const event = player.eventAt(player.count());
    if (!event) return null;
    return (
      this.#findLastRow(event, ({ beat: keyEvent }) => keyEvent !== null) ??
      this.#findLastRow(event, () => true)
    );
  }

  /** What the last step back undid: its last beat, or else the last thing there was to tell; null after anything else. */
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

  /** Rows around the present position that pass, oldest first. The same filter is best the same function. */
  rowsAroundPlayhead(player: RunPlayer, filter: (row: EventListRow) => boolean): NarrationWindow {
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

  /** The same row as one that is still to come: the same object each time, so that it is drawn once. */
  #asFutureRow(row: EventListRow): EventListRow {
    const cached = this.#futureRowCache.get(row);
    if (cached) return cached;
    const futureRow = { ...row, future: true };
    this.#futureRowCache.set(row, futureRow);
    return futureRow;
  }

  #filteredRows(
    player: RunPlayer,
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
