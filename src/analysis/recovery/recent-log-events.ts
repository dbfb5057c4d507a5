/** Finds the events from which `recovery-history.ts` reconstructs the end of the log. */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteType } from '../../sim/aurora/notes/notes.ts';

/** The history reaches back over this many events that issued redo records. */
const MAX_WRITE_EVENTS = 64;

const LOG_NOTE_TYPES: ReadonlySet<NoteType> = new Set([
  'instance',
  'mtr-closed',
  'received',
  'persisted',
  'gossip-filled',
  'vdl',
  'recovery',
  'recovery-answered',
  'recovery-points',
  'volume-opened',
]);

const concernsLog = ({ type }: AuroraNote): boolean => LOG_NOTE_TYPES.has(type);
const issuesRedo = ({ type }: AuroraNote): boolean => type === 'mtr-closed';

/**
 * The results of `recentLogEvents`, by newest event. A stalled recovery can last for any number of
 * heartbeats, which would otherwise be scanned again in every frame. A result replaces the one that
 * it extends, because playback would otherwise leave kilobytes behind for each event.
 */
const logEventsCache = new WeakMap<AuroraEvent, readonly AuroraEvent[]>();

/** Returns the recent events that concern the log, newest first. */
export function recentLogEvents(eventsNewestFirst: Iterable<AuroraEvent>): readonly AuroraEvent[] {
  const found: AuroraEvent[] = [];
  let writeEvents = 0;
  const collect = (event: AuroraEvent): void => {
    if (writeEvents === MAX_WRITE_EVENTS) return;
    if (event.notes.some(concernsLog)) found.push(event);
    if (event.notes.some(issuesRedo)) writeEvents++;
  };
  let newest: AuroraEvent | undefined;
  for (const event of eventsNewestFirst) {
    newest ??= event;
    const cached = logEventsCache.get(event);
    logEventsCache.delete(event);
    for (const each of cached ?? [event]) collect(each);
    if (cached || writeEvents === MAX_WRITE_EVENTS) break;
  }
  if (newest) logEventsCache.set(newest, found);
  return found;
}

/** The timeline keeps twice as many recent events, so a search reaches a result without simulating. */
const RESULT_SPACING = 512;
/** Without a quorum, a writer resends its records forever, and the events must not fill the memory. */
const MAX_KEPT_EVENTS = 20_000;

/** Reads none of the events, most of which have left the processor's cache. */
function eventsFrom(first: AuroraEvent, events: readonly AuroraEvent[]): AuroraEvent[] {
  const index = events.indexOf(first);
  return index < 0 ? [] : events.slice(index);
}

/**
 * Prepares the result of `recentLogEvents` while a run is first simulated. After a seek into an
 * outage, the search would otherwise simulate the whole outage again to find the last writes.
 */
export class RecentLogCollector {
  /** Oldest first. */
  #events: AuroraEvent[] = [];
  #writes: AuroraEvent[] = [];
  #reachesStart = true;
  #cachedAt: AuroraEvent | undefined;

  observe(event: AuroraEvent): void {
    if (event.notes.some(concernsLog)) {
      this.#events.push(event);
      if (event.notes.some(issuesRedo)) this.#writes.push(event);
    }
    if (event.count % RESULT_SPACING === 0) this.#cacheResultAt(event);
  }

  copyUpTo(count: number): RecentLogCollector {
    const copy = new RecentLogCollector();
    copy.#events = this.#events;
    copy.#writes = this.#writes;
    copy.#reachesStart = this.#reachesStart;
    copy.truncate(count);
    return copy;
  }

  /** Forgets the events that a fork after event number `count` has discarded. */
  truncate(count: number): void {
    const isKept = (event: AuroraEvent): boolean => event.count <= count;
    this.#events = this.#events.filter(isKept);
    this.#writes = this.#writes.filter(isKept);
  }

  #cacheResultAt(newest: AuroraEvent): void {
    const oldest =
      this.#events.length > MAX_KEPT_EVENTS ? newest : this.#writes.at(-MAX_WRITE_EVENTS);
    if (oldest) {
      this.#events = eventsFrom(oldest, this.#events);
      this.#writes = eventsFrom(oldest, this.#writes);
      this.#reachesStart = false;
    }
    if (!this.#reachesStart && this.#writes.length < MAX_WRITE_EVENTS) return;
    if (this.#cachedAt) logEventsCache.delete(this.#cachedAt);
    logEventsCache.set(newest, this.#events.toReversed());
    this.#cachedAt = newest;
  }
}
