import type { Run } from '../../scenario/run.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { ReadonlyPlayer } from './run-player.ts';

/** True if a run that opens at `position` has something to sum up. */
export function isAfterActs(run: Run, position: Position): boolean {
  // A built-in scenario opens at the very position of the act that it is about.
  if (run.interventions.some(({ at }) => comparePositions(at, position) === 0)) return false;
  const firsts = [run.interventions[0], run.leftOut?.[0]];
  return firsts.some((first) => first && comparePositions(first.at, position) < 0);
}

/** True if the run was opened after an act, and has at most been played since. */
export function wasOpenedAfterActs(player: ReadonlyPlayer): boolean {
  const { openedAt } = player.lastJump();
  return !!openedAt && isAfterActs(player.run(), openedAt);
}

/** True while the player is on its way to the moment at which a link or a file opens its run. */
export function isOpening(player: ReadonlyPlayer): boolean {
  const { openedAt } = player.lastJump();
  return player.state() === 'seeking' && player.destination() === openedAt;
}

export function hasActsAhead(player: ReadonlyPlayer): boolean {
  const last = player.run().interventions.at(-1);
  return !!last && comparePositions(last.at, player.destination()) >= 0;
}

/** True if the run was opened with acts still to come, and playback has not passed them. */
export const wasOpenedBeforeActs = (player: ReadonlyPlayer): boolean =>
  !!player.lastJump().openedAt && hasActsAhead(player);
