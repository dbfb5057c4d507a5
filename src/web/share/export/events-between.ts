import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';

/** Yields the events numbered `first` to `last`, inclusive. Those that are not cached are recomputed. */
export function* eventsBetween(
  player: Pick<ReadonlyPlayer, 'eventAt'>,
  first: number,
  last: number,
): Generator<AuroraEvent> {
  for (let count = first; count <= last; count++) {
    const event = player.eventAt(count);
    if (event) yield event;
  }
}
