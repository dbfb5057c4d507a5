import { browserFrameScheduler } from '../../app/browser/browser.ts';
import {
  createPlayer,
  DEFAULT_PLAYER_HOOKS,
  type PlayerHandle,
} from '../../app/player/begin-playing.ts';
import { needsManualRecovery } from '../../app/reading/standstill.ts';
import {
  createLandingRun,
  LANDING_SIM_US_PER_SECOND,
  LANDING_START_POSITION,
} from '../../scenario/first-run.ts';
import { type RestOfPage, surroundingOf } from './header.ts';
import { LandingPage } from './simple-stage.ts';

/** What is there at once: a run that plays, and the stage that shows it. */
export interface FirstStage {
  readonly playing: PlayerHandle;
  readonly stage: LandingPage;
}

/** Opens the first run at the moment that is shown first; `describeAct`: the words for what is done in it. */
export function playFirst(
  reducedMotion: () => boolean,
  describeAct = DEFAULT_PLAYER_HOOKS.describeAct,
): PlayerHandle {
  const playing: PlayerHandle = createPlayer(browserFrameScheduler, createLandingRun(), {
    ...DEFAULT_PLAYER_HOOKS,
    describeAct,
    reducedMotion,
    skipsIdleTime: () => !needsManualRecovery(playing.player.view()),
  });
  const { player } = playing;
  player.setRate(LANDING_SIM_US_PER_SECOND);
  player.seek(LANDING_START_POSITION);
  return playing;
}

/** Shows it, in a page that has nothing else yet, and lets time run. */
export function beginSimply(
  container: HTMLElement,
  playing: PlayerHandle,
  around: RestOfPage,
): FirstStage {
  const stage = new LandingPage(container, playing, surroundingOf(around));
  requestAnimationFrame(() => {
    // First, so that the picture is painted once.
    if (!playing.reducedMotion()) playing.player.play();
    stage.show(true);
    performance.mark('redoscope:first-picture');
  });
  return { playing, stage };
}
