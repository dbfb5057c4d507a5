/** Imports nothing that draws, so that a run can open while the picture's code is downloading. */

import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import { browserFrameScheduler } from '../browser/browser.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS, type PlayerHandle } from '../player/create-player.ts';
import { isWorthSkippingAhead } from '../player/guided-pace.ts';

/**
 * Creates a player for a run, by default the first screen's, and seeks to `at`. `describeAct` formats the
 * description of each act.
 */
export function createSandboxPlayer(
  reducedMotion: () => boolean,
  describeAct = DEFAULT_PLAYER_HOOKS.describeAct,
  run = createHomeRun(),
  at = HOME_START_POSITION,
): PlayerHandle {
  const playerHandle: PlayerHandle = createPlayer(browserFrameScheduler, run, {
    describeAct,
    reducedMotion,
    skipsIdleTime: () => isWorthSkippingAhead(playerHandle.player.view()),
  });
  const { player } = playerHandle;
  player.setRate(SANDBOX_SIM_US_PER_SECOND);
  player.seek(at);
  return playerHandle;
}
