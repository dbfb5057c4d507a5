/** What both experiments with a burst share: adding their acts, playing them, and trying again. */

import { BURST_US } from '../../scenario/compare/burst.ts';
import { MAX_INTERVENTIONS } from '../../scenario/run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import type { AppServices } from '../app.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import { interventionLimitMessage, undoHistory } from '../run/run-history.ts';

type Services = Pick<AppServices, 'player' | 'playing' | 'store'>;

/** A burst is shown as a time-lapse, in which every jump is a seek that cannot freeze the page. */
const BURST_JUMPS = 5;
const JUMP_MS = 400;

/** Waits for both simulations and for `alsoFor`. Returns false if the reader has taken over. */
export async function arrive(
  { player, playing }: Services,
  alsoFor?: Promise<void>,
): Promise<boolean> {
  const jump = player.lastJump();
  if (!(await player.settled())) return false;
  await mirroredRunOf(playing).whenCaughtUp();
  await alsoFor;
  return player.lastJump() === jump && !player.isPlaying();
}

/** Goes through a burst until `endUs`. Returns false if the reader has taken over. */
export async function timeLapse(
  services: Services,
  endUs: Micros,
  isWatched: boolean,
): Promise<boolean> {
  const { player, playing } = services;
  const strideUs = isWatched && !playing.reducedMotion() ? BURST_US / BURST_JUMPS : BURST_US;
  while (player.position().timeUs < endUs) {
    const toUs = Math.min(endUs, player.position().timeUs + strideUs);
    const shown =
      toUs < endUs
        ? new Promise<void>((resolve) => playing.frames.after(JUMP_MS, resolve))
        : undefined;
    player.seek(endOfInstant(toUs));
    if (!(await arrive(services, shown))) return false;
  }
  return true;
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
