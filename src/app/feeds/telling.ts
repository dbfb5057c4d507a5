import type { Scenario } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { NarrationLine, NarrationLookups } from '../../sim/aurora/narration/told.ts';
import { hostOfSegment } from '../../sim/aurora/volume/topology.ts';
import { groupOf } from '../../sim/database/pages/layout.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { EventListRow } from '../store/app-store.ts';

/** Rows offered before and after the present position. */
const PAST_ROWS = 120;
const FUTURE_ROWS = 40;
/** Events looked through for them: a rare filter does not search the whole run at every refresh. */
const SEARCHED = 2_000;
/** Rows from before those: of what changed the cluster, which nobody has to search for. */
const EARLIER_ROWS = 40;

export interface NarrationWindow {
  readonly rows: readonly EventListRow[];
  /** True when of older events only those are there that changed how the cluster stands. */
  readonly clipped: boolean;
}

/** Who sits where in a scenario's fleet, for sentences. */
function placesOf({ config }: Scenario): Omit<NarrationLookups, 'writer'> {
  return {
    hostOf: (segment) => hostOfSegment(config.hostsPerZone, segment),
    groupOf: (page) => groupOf(config, page),
  };
}

/** How events are put into words. */
export type Narrate = (event: AuroraEvent, lookups: NarrationLookups) => readonly NarrationLine[];

/** What is asked of a player whose run is told. */
type Narrated = Pick<RunPlayer, 'run' | 'writerAt'>;

/** Tells events in words, each once. */
export class EventNarrator {
  readonly #narrate: Narrate;
  readonly #player: Narrated;
  readonly #places: Omit<NarrationLookups, 'writer'>;
  readonly #rows = new WeakMap<AuroraEvent, readonly EventListRow[]>();
  readonly #future = new WeakMap<EventListRow, EventListRow>();
  /** What passed the filter of the last window, which is mostly the filter of the next. */
  #passed = new WeakMap<AuroraEvent, readonly EventListRow[]>();
  #filter: ((row: EventListRow) => boolean) | null = null;

  constructor(narrate: Narrate, player: Narrated) {
    this.#narrate = narrate;
    this.#player = player;
    this.#places = placesOf(player.run().scenario);
  }

  rows(event: AuroraEvent): readonly EventListRow[] {
    const cached = this.#rows.get(event);
    if (cached) return cached;
    const { count, timeUs, n } = event;
    const writer = this.#player.writerAt({ timeUs, n: n - 1 });
    const rows = this.#narrate(event, { ...this.#places, writer }).map((line, row) => ({
      ...line,
      key: `${count}.${row}`,
      position: { timeUs, n },
      count,
      future: false,
    }));
    this.#rows.set(event, rows);
    return rows;
  }

  /** The last row of an event that says something of the given weight; null when none does. */
  #lastIn(event: AuroraEvent, predicate: (row: EventListRow) => boolean): EventListRow | null {
    return this.rows(event).findLast(predicate) ?? null;
  }

  /** The last beat at or before the present position. */
  lastBeat(player: RunPlayer): EventListRow | null {
    const { from } = player.cachedRange();
    const minCount = Math.max(from, player.count() - SEARCHED);
    for (let count = player.count(); count >= minCount; count--) {
      const event = player.eventAt(count);
      const row = event && this.#lastIn(event, ({ beat }) => beat !== null);
      if (row) return row;
    }
    const [earlier] = this.#earlier(player, minCount, ({ beat }) => beat !== null).slice(-1);
    return earlier ?? null;
  }

  /** What changed the cluster before an event, as far as it passes. */
  #earlier(
    player: RunPlayer,
    before: number,
    passes: (row: EventListRow) => boolean,
  ): readonly EventListRow[] {
    return player
      .landmarks()
      .filter(({ count }) => count < before)
      .slice(-EARLIER_ROWS)
      .flatMap((event) => this.rows(event).filter(passes));
  }

  /** The main row of the event that made the present position; null at the start. */
  present(player: RunPlayer): EventListRow | null {
    const event = player.eventAt(player.count());
    if (!event) return null;
    return this.#lastIn(event, ({ beat }) => beat !== null) ?? this.#lastIn(event, () => true);
  }

  /** What the last step back undid: its last beat, or else the last thing there was to tell; null after anything else. */
  undone(player: Pick<RunPlayer, 'undid' | 'count' | 'eventAt'>): EventListRow | null {
    const from = player.undid();
    if (from === null) return null;
    let found: EventListRow | null = null;
    const minCount = Math.max(player.count(), from - SEARCHED);
    for (let count = from; count > minCount; count--) {
      const event = player.eventAt(count);
      if (!event) continue;
      const beat = this.#lastIn(event, (row) => row.beat !== null);
      if (beat) return beat;
      found ??= this.#lastIn(event, () => true);
    }
    return found;
  }

  /** Rows around the present position that pass, oldest first. The same filter is best the same function. */
  window(player: RunPlayer, passes: (row: EventListRow) => boolean): NarrationWindow {
    if (passes !== this.#filter) {
      this.#filter = passes;
      this.#passed = new WeakMap();
    }
    const cachedRange = player.cachedRange();
    const present = player.count();
    const past: EventListRow[] = [];
    const minCount = Math.max(cachedRange.from, present - SEARCHED);
    let count = present;
    for (; count >= minCount && past.length < PAST_ROWS; count--) {
      past.push(...this.#passing(player, count, passes).toReversed());
    }
    const future: EventListRow[] = [];
    const maxCount = Math.min(cachedRange.to, present + SEARCHED);
    for (let next = present + 1; next <= maxCount && future.length < FUTURE_ROWS; next++) {
      const rows = this.#passing(player, next, passes);
      future.push(...rows.map((row) => this.#ahead(row)));
    }
    const earlier = this.#earlier(player, count + 1, passes);
    return { rows: [...earlier, ...past.reverse(), ...future], clipped: count >= 1 };
  }

  /** The same row as one that is still to come: the same object each time, so that it is drawn once. */
  #ahead(row: EventListRow): EventListRow {
    const cached = this.#future.get(row);
    if (cached) return cached;
    const made = { ...row, future: true };
    this.#future.set(row, made);
    return made;
  }

  #passing(
    player: RunPlayer,
    count: number,
    passes: (row: EventListRow) => boolean,
  ): readonly EventListRow[] {
    const event = player.eventAt(count);
    if (!event) return [];
    const cached = this.#passed.get(event);
    if (cached) return cached;
    const rows = this.rows(event).filter(passes);
    this.#passed.set(event, rows);
    return rows;
  }
}
