import { comparePositions } from '../../sim/engine/time.ts';
import { firstFrom } from '../run/first-from.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CheckedEventQuery } from './console-arguments.ts';
import { type EventRow, matchesQuery, rowOf } from './console-events.ts';

/** The events that somebody wants, oldest first: one at a time, since all of a long run would fill the memory. */
export function* eventsOf(player: RunPlayer, query: CheckedEventQuery): Generator<EventRow> {
  let left = query.limit;
  for (let count = query.from ? firstFrom(player, query.from) : 1; left > 0; count++) {
    const event = player.eventAt(count);
    if (event === null || comparePositions(event, query.to ?? event) > 0) return;
    if (!matchesQuery(event, query)) continue;
    yield rowOf(event);
    left--;
  }
}
