import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AuroraHappening } from '../../../sim/aurora/aurora-happening.ts';

/** Events by their numbers, both ends included. Ask for few: old ones are computed anew while the page stands still. */
export const happeningsBetween = (
  player: Pick<RunPlayer, 'happening'>,
  first: number,
  last: number,
): readonly AuroraHappening[] =>
  Array.from({ length: last - first + 1 }, (_, i) => player.happening(first + i)).filter(
    (each) => each !== null,
  );
