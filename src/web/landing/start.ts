import { browserFrameScheduler } from '../../app/browser/browser.ts';
import {
  createPlayer,
  DEFAULT_PLAYER_HOOKS,
  type PlayerHandle,
} from '../../app/player/create-player.ts';
import { needsManualRecovery } from '../../app/selectors/manual-recovery.ts';
import {
  createLandingRun,
  LANDING_SIM_US_PER_SECOND,
  LANDING_START_POSITION,
} from '../../scenario/landing-run.ts';
import { createPageShell, type HeaderActions } from './header.ts';
import { LandingPage } from './landing-page.ts';

/** What is there at once: a run that plays, and the stage that shows it. */
export interface LandingApp {
  readonly playerHandle: PlayerHandle;
  readonly stage: LandingPage;
}

/** Opens the first run at the moment that is shown first; `describeAct`: the words for what is done in it. */
export function createLandingPlayer(
  reducedMotion: () => boolean,
  describeAct = DEFAULT_PLAYER_HOOKS.describeAct,
): PlayerHandle {
  const playerHandle: PlayerHandle = createPlayer(browserFrameScheduler, createLandingRun(), {
    ...DEFAULT_PLAYER_HOOKS,
    describeAct,
    reducedMotion,
    skipsIdleTime: () => !needsManualRecovery(playerHandle.player.view()),
  });
  const { player } = playerHandle;
  player.setRate(LANDING_SIM_US_PER_SECOND);
  player.seek(LANDING_START_POSITION);
  return playerHandle;
}

/** Shows it, in a page that has nothing else yet, and lets time run. */
export function mountLandingPage(
  container: HTMLElement,
  playerHandle: PlayerHandle,
  headerActions: HeaderActions,
): LandingApp {
  const stage = new LandingPage(container, playerHandle, createPageShell(headerActions));
  requestAnimationFrame(() => {
    // First, so that the picture is painted once.
    if (!playerHandle.reducedMotion()) playerHandle.player.play();
    stage.show(true);
    performance.mark('redoscope:first-picture');
  });
  return { playerHandle, stage };
}
