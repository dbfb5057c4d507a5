import type { AppServices } from '../../app/app.ts';
import type { Steps } from '../../app/lessons/lesson.ts';
import { undoAndReturn } from '../../app/run/undo-and-return.ts';
import { parseRequests } from '../../app/stepping/step-selection.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import type { LandingPage } from '../landing/landing-page.ts';

/** True once the last step of a write is on screen. */
function hasFinished({ player, playing: { stepper, stepSelection } }: AppServices): boolean {
  if (parseRequests(stepSelection.getState()).at(-1)?.kind === 'read') return false;
  const isSettled = !stepper.isSeeking() && player.state() === 'paused';
  return isSettled && stepper.loaded?.nextAction().kind === 'resume' && !stepper.moment()?.isStuck;
}

/**
 * Forward steps through a write, and then leads to the story's next part. In a presentation that is not
 * stepping, it kills storage nodes until writes stop, and then starts the story on a fresh run.
 */
export function createFirstScreenSteps(
  app: AppServices,
  page: () => Pick<LandingPage, 'step' | 'isReadyToAdvance'>,
): Steps {
  const { player, playing, store, questions } = app;
  const recordProgress = (): void => {
    if (playing.stepper.isActive() && hasFinished(app))
      store.getState().markQuestionSeen('your-write');
  };
  recordProgress();
  player.subscribe(recordProgress);
  playing.stepper.subscribe(recordProgress);
  const isKilling = (): boolean => store.getState().presenting && !playing.stepper.hasSteps();
  const killNext = (): boolean => {
    const { hosts, groups } = player.view();
    // A spare node holds no segment, so killing it would show nothing.
    const used = new Set(groups.flatMap(({ segments }) => segments.map(({ host }) => host)));
    const node = hosts.find((host) => used.has(host.id) && isNodeReachable(host));
    if (page().isReadyToAdvance() || !node) return false;
    player.executeAct({ op: 'crash', target: node.id });
    return true;
  };
  return {
    next() {
      if (!playing.stepper.replay && hasFinished(app)) return false;
      if (!isKilling()) page().step(1);
      else if (!killNext())
        void questions.start('your-write', null, true).then(() => page().step(1));
      return true;
    },
    previous() {
      if (isKilling()) player.keepPlayingAcross(() => undoAndReturn(player));
      else if (playing.stepper.hasSteps()) page().step(-1);
      return true;
    },
  };
}
