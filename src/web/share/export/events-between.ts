import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';

/**
 * Returns the events numbered `first` to `last`, inclusive. Keep the range small: events that are
 * not cached are recomputed synchronously, which blocks the page.
 */
export const eventsBetween = (
  player: Pick<RunPlayer, 'eventAt'>,
  first: number,
  last: number,
): readonly AuroraEvent[] =>
  Array.from({ length: last - first + 1 }, (_, i) => player.eventAt(first + i)).filter(
    (each) => each !== null,
  );
