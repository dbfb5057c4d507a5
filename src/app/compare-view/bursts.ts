/** What both experiments with a burst share: adding their acts, playing them, and trying again. */

import { BURST_US } from '../../scenario/compare/burst.ts';
import { MAX_INTERVENTIONS } from '../../scenario/run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import type { AppServices } from '../app.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import { timeLapse } from '../director/legs.ts';
import { travel } from '../director/traveler.ts';
import { interventionLimitMessage, undoHistory } from '../run/run-history.ts';

export type Services = Pick<AppServices, 'player' | 'playing' | 'store'>;

const BURST_JUMPS = 5;
const JUMP_MS = 400;

/** Waits for both simulations. Returns false if the reader has taken over. */
export async function settleBoth({ player, playing }: Services): Promise<boolean> {
  const jump = player.lastJump();
  if (!(await player.settled())) return false;
  await mirroredRunOf(playing).whenCaughtUp();
  return player.lastJump() === jump && !player.isPlaying();
}

/** Goes through a burst until `toUs`. Returns false if the reader has paused or taken over. */
export function timeLapseBurst(
  { player, playing }: Services,
  toUs: Micros,
  isWatched: boolean,
): Promise<boolean> {
  const strideUs = isWatched ? BURST_US / BURST_JUMPS : BURST_US;
  const catchUp = mirroredRunOf(playing).whenCaughtUp;
  return travel(player, timeLapse(playing, { toUs, strideUs, jumpMs: JUMP_MS, catchUp }));
}

/** Returns to just before the run's act number `index`. Undoing it, where that is possible, keeps it out of the branches. */
export async function returnToStart(
  { player }: Services,
  at: Position,
  index: number,
): Promise<boolean> {
  player.seek(at);
  if (!(await player.settled())) return false;
  const { scenario, leftOut } = player.run();
  const earlier = undoHistory(player.history())?.run;
  if (!leftOut && earlier?.scenario === scenario && earlier.interventions.length === index)
    player.undo();
  return player.settled();
}

/** Adds acts as one step of Undo. Returns false, after saying why, if the run has no space for them. */
export function addActs({ player, store }: Services, added: readonly Intervention[]): boolean {
  const fits = player.inspect(({ applied }) => applied) + added.length <= MAX_INTERVENTIONS;
  if (fits) player.interveneAll(added, endOfInstant(player.position().timeUs));
  else store.getState().toast(interventionLimitMessage(), { tone: 'problem' });
  return fits;
}
