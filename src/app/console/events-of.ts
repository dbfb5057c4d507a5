import { comparePositions } from '../../sim/engine/time.ts';
import { firstFrom } from '../run/first-from.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CheckedEventQuery } from './console-arguments.ts';
import { type EventRow, matchesQuery, rowOf } from './console-events.ts';

/** The events that somebody wants, oldest first: one at a time, since all of a long run would fill the memory. */
export function* eventsOf(player: RunPlayer, wanted: CheckedEventQuery): Generator<EventRow> {
  let left = wanted.limit;
  for (let count = wanted.from ? firstFrom(player, wanted.from) : 1; left > 0; count++) {
    const happening = player.happening(count);
    if (happening === null || comparePositions(happening, wanted.to ?? happening) > 0) return;
    if (!matchesQuery(happening, wanted)) continue;
    yield rowOf(happening);
    left--;
  }
}
