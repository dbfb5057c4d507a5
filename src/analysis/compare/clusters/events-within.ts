import { type Micros, seconds } from '../../../sim/engine/time.ts';

/** This is long enough for two of MySQL's failovers. */
export const MAX_RACE_US = seconds(70);

/** Runs a copy of either simulation up to `fromUs`, and on for a limited time and number of events. */
export function* eventsWithin<Event extends { readonly timeUs: Micros }>(
  fork: { runUntil(untilUs: Micros): Iterable<Event> },
  fromUs: Micros,
  maxEvents: number,
): Generator<Event> {
  let count = 0;
  for (const event of fork.runUntil(fromUs + MAX_RACE_US)) {
    if (event.timeUs >= fromUs && ++count > maxEvents) return;
    yield event;
  }
}
