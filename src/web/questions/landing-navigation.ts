import type { AppServices } from '../../app/app.ts';
import type { QuestionController } from '../../app/questions/question-controller.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import type { AppStore } from '../../app/store/app-store.ts';
import { openStoryIndex } from '../../app/story/story-list.ts';
import { landingDiagramFrame } from '../../graphics/scene/lesson-diagrams/landing-frame.ts';
import { entityIdAt } from '../../graphics/scene/lesson-diagrams/transition.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import { type LandingPage, STORY_PANEL_ID } from '../landing/landing-page.ts';
import { listenForPresenterKeys } from './presenter-keys.ts';
import { QuestionListDialog } from './question-list.ts';
import { listenForZoom } from './zoom-input.ts';

/** Enables zoom gestures on the landing page's picture. */
export function enableLandingZoom(
  landingPage: Pick<LandingPage, 'root' | 'displayList'>,
  questions: QuestionController,
): void {
  const stage = landingPage.root.querySelector('main');
  if (!stage) return;
  listenForZoom(stage, (direction, point) => {
    // Do not zoom while the story panel is open.
    if (stage.querySelector(`#${STORY_PANEL_ID}:not([hidden])`)) return;
    const name = point && entityIdAt(landingDiagramFrame(landingPage.displayList()), point);
    void questions.zoom(direction, name);
  });
}

/**
 * Opens the question list over the landing page. `openSecondQuestion` opens question 2 with an
 * animated transition from the landing picture.
 */
export function openQuestionList(
  landingPage: Pick<LandingPage, 'root' | 'stopStepping'>,
  { store, questions }: AppServices,
  openSecondQuestion: () => void,
): void {
  const list = new QuestionListDialog({
    open: (name) => (name === 'write' ? openSecondQuestion() : void questions.open(name)),
    onSelectCurrent: () => landingPage.stopStepping(),
    openStoryList: (page) => {
      questions.saveState();
      openStoryIndex(store, page);
    },
  });
  list.root.addEventListener('close', () => list.root.remove());
  landingPage.root.append(list.root);
  list.open('copies', store.getState().settings.seen);
}

interface PresenterKeyDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  openSecondQuestion(): void;
}

/**
 * Enables presenter keys on the landing page. Each forward key kills one more storage node until
 * the question is answered, then opens question 2. While stepping, the keys move through the steps.
 */
export function enableLandingPresenterKeys(
  landingPage: LandingPage,
  { player, store, openSecondQuestion }: PresenterKeyDeps,
): void {
  listenForPresenterKeys({
    isActive: () => {
      const { presenting, story } = store.getState();
      return presenting && story === null && landingPage.root.isConnected;
    },
    next: () => {
      if (landingPage.step(1)) return;
      const next = player.view().hosts.find(isNodeReachable);
      if (landingPage.isReadyToAdvance() || !next) openSecondQuestion();
      else player.executeAct({ op: 'crash', target: next.id });
    },
    back: () => landingPage.step(-1) || player.undo(),
    exit: () => store.getState().setPresenting(false),
  });
}
