import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** Below 0 for what comes before the event wanted, above 0 for what comes after it; null when it does not say. */
export type EventComparator = (event: AuroraEvent) => number | null;

type EventLog = Pick<RunPlayer, 'cachedRange' | 'eventAt'>;

/** Accounts let go of are computed anew so many at a time. */
const EVENTS_PER_YIELD = 512;

interface ComparedEvent {
  readonly event: AuroraEvent;
  readonly comparison: number;
}

/** The first event of a stretch that says where it lies. */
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
 * Finds an event anywhere in what has been computed, by something that only rises. It looks at what is kept
 * first, and halves what lies before it: old accounts are computed anew. Where there is none, it says
 * whether there can still be one.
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
