import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { SlicedTask } from '../clock/errand.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** Below 0 for what comes before the event wanted, above 0 for what comes after it; null when it does not say. */
export type EventOrder = (event: AuroraEvent) => number | null;

type Events = Pick<RunPlayer, 'cachedRange' | 'eventAt'>;

/** Accounts let go of are computed anew so many at a time. */
const CHUNK = 512;

interface Placed {
  readonly event: AuroraEvent;
  readonly place: number;
}

/** The first event of a stretch that says where it lies. */
function* firstPlaced(
  player: Events,
  order: EventOrder,
  from: number,
  to: number,
): SlicedTask<Placed | null> {
  for (let at = from; at <= to; at++) {
    const event = player.eventAt(at);
    const place = event && order(event);
    if (event && place !== null) return { event, place };
    if (at % CHUNK === 0) yield;
  }
  return null;
}

/**
 * Finds an event anywhere in what has been computed, by something that only rises. It looks at what is kept
 * first, and halves what lies before it: old accounts are computed anew. Where there is none, it says
 * whether there can still be one.
 */
export function* findEvent(
  player: Events,
  order: EventOrder,
): SlicedTask<AuroraEvent | 'never' | 'not yet'> {
  const { from, to } = player.cachedRange();
  let [low, high] = [1, to];
  let isPassed = false;
  for (let next = from; low <= high; next = (low + high) >> 1) {
    const placed = yield* firstPlaced(player, order, next, high);
    if (placed?.place === 0) return placed.event;
    if (placed && placed.place < 0) low = placed.event.count + 1;
    else high = next - 1;
    isPassed ||= placed !== null && placed.place > 0;
    yield;
  }
  return isPassed ? 'never' : 'not yet';
}
