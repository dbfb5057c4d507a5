import { browserFrameScheduler } from '../../app/browser/browser.ts';
import {
  createPlayer,
  DEFAULT_PLAYER_HOOKS,
  type PlayerHandle,
} from '../../app/player/create-player.ts';
import { isWorthSkippingAhead } from '../../app/player/guided-pace.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import type { HeaderActions } from '../frame/header.ts';
import { createPageShell } from './page-shell.ts';
import { SandboxPage } from './sandbox-page.ts';

/** The parts of the app that are available at startup: the player and the sandbox. */
export interface SandboxApp {
  readonly playerHandle: PlayerHandle;
  readonly stage: SandboxPage;
}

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

/**
 * Mounts the sandbox in an empty container and, if `plays` is true, starts playback unless
 * reduced motion is enabled.
 */
export function mountSandboxPage(
  container: HTMLElement,
  playerHandle: PlayerHandle,
  headerActions: HeaderActions,
  plays: boolean,
): SandboxApp {
  const stage = new SandboxPage(container, playerHandle, createPageShell(headerActions));
  requestAnimationFrame(() => {
    // Start playback before showing the page, so that the picture is painted only once.
    if (plays && !playerHandle.reducedMotion()) playerHandle.player.play();
    stage.show(true);
    performance.mark('redoscope:first-picture');
  });
  return { playerHandle, stage };
}
