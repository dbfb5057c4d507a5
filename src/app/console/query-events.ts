import { comparePositions } from '../../sim/engine/time.ts';
import { findFirstEventAtOrAfter } from '../run/find-first-event.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import type { CheckedEventQuery } from './console-arguments.ts';
import { type EventRow, matchesEventQuery, toEventRow } from './console-events.ts';

/**
 * Yields the events that match the query, oldest first. It is a generator because all events of a
 * long run might not fit in memory.
 */
export function* queryEvents(
  player: ReadonlyPlayer,
  query: CheckedEventQuery,
): Generator<EventRow> {
  let remaining = query.limit;
  for (
    let count = query.from ? findFirstEventAtOrAfter(player, query.from) : 1;
    remaining > 0;
    count++
  ) {
    const event = player.eventAt(count);
    if (event === null || comparePositions(event, query.to ?? event) > 0) return;
    if (!matchesEventQuery(event, query)) continue;
    yield toEventRow(event);
    remaining--;
  }
}
