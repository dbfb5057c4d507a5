import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/**
 * Returns a negative number if the event precedes the target, 0 if it is the target, and a positive
 * number if it follows. Returns null if the event gives no information.
 */
export type EventComparator = (event: AuroraEvent) => number | null;

type EventLog = Pick<ReadonlyPlayer, 'cachedRange' | 'eventAt'>;

/**
 * The number of events to scan between yields. Evicted events are recomputed in batches of this
 * size.
 */
const EVENTS_PER_YIELD = 512;

interface ComparedEvent {
  readonly event: AuroraEvent;
  readonly comparison: number;
}

function* findFirstComparable(
  player: EventLog,
  compare: EventComparator,
  from: number,
  to: number,
): SlicedTask<ComparedEvent | null> {
  for (let index = from; index <= to; index++) {
    const event = player.eventAt(index);
    const comparison = event && compare(event);
    if (event && comparison !== null) return { event, comparison };
    if (index % EVENTS_PER_YIELD === 0) yield;
  }
  return null;
}

/**
 * Binary-searches the computed events by an increasing key, such as an LSN. The first probe is at
 * the start of the cache, because older events must be recomputed. If there is no match, returns
 * `'never'` when the run is already past the key, and `'not yet'` otherwise.
 */
export function* findEvent(
  player: EventLog,
  compare: EventComparator,
): SlicedTask<AuroraEvent | 'never' | 'not yet'> {
  const { from, to } = player.cachedRange();
  let [low, high] = [1, to];
  let sawLaterEvent = false;
  for (let next = from; low <= high; next = (low + high) >> 1) {
    const compared = yield* findFirstComparable(player, compare, next, high);
    if (compared?.comparison === 0) return compared.event;
    if (compared && compared.comparison < 0) low = compared.event.count + 1;
    else high = next - 1;
    sawLaterEvent ||= compared !== null && compared.comparison > 0;
    yield;
  }
  return sawLaterEvent ? 'never' : 'not yet';
}
