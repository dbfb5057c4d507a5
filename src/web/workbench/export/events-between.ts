import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';

/** Events by their numbers, both ends included. Ask for few: old ones are computed anew while the page stands still. */
export const eventsBetween = (
  player: Pick<RunPlayer, 'eventAt'>,
  first: number,
  last: number,
): readonly AuroraEvent[] =>
  Array.from({ length: last - first + 1 }, (_, i) => player.eventAt(first + i)).filter(
    (each) => each !== null,
  );
