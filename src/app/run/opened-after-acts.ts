import { comparePositions } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

/** True if the run was opened after an act, and has at most been played since. */
export function wasOpenedAfterActs(player: RunPlayer): boolean {
  const [{ openedAt }, run] = [player.lastJump(), player.run()];
  // A built-in scenario opens at the very position of the act that it is about.
  if (!openedAt || run.interventions.some(({ at }) => comparePositions(at, openedAt) === 0))
    return false;
  const firsts = [run.interventions[0], run.leftOut?.[0]];
  return firsts.some((first) => first && comparePositions(first.at, openedAt) < 0);
}
