import { startRowRead } from '../../analysis/requests/row/row-read.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** Returns the number of the event in which a SELECT began the latest page read, or null if none did. */
export function findLatestRead(player: RunPlayer): number | null {
  const asked = player.lifecycles().page?.stages[0];
  if (!asked) return null;
  for (const event of player.eventsNewestFirst())
    if (comparePositions(event, asked) <= 0) return startRowRead(event) && event.count;
  return null;
}
