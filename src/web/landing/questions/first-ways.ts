import type { AppServices } from '../../../app/app.ts';
import type { QuestionController } from '../../../app/questions/asking.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AppStore } from '../../../app/store/app-store.ts';
import { openStoryList } from '../../../app/story/story-list.ts';
import { entityIdAt } from '../../../graphics/scene/world/between.ts';
import { landingDiagramFrame } from '../../../graphics/scene/world/first-sight.ts';
import { isNodeReachable } from '../../../status/components/machines.ts';
import { type LandingPage, STORY_ID } from '../simple-stage.ts';
import { listenForClicker } from './clicker.ts';
import { QuestionList } from './question-list.ts';
import { listenForZoom } from './zoom-input.ts';

/** From the first stage, too, one can look closer, or from farther away. */
export function letZoom(
  first: Pick<LandingPage, 'root' | 'displayList'>,
  asking: QuestionController,
): void {
  const stage = first.root.querySelector('main');
  if (!stage) return;
  listenForZoom(stage, (by, at) => {
    // There the story is read.
    if (stage.querySelector(`#${STORY_ID}:not([hidden])`)) return;
    const name = at && entityIdAt(landingDiagramFrame(first.displayList()), at);
    void asking.zoom(by, name);
  });
}

/** Lists the questions over the first stage. `goOn` opens the second one, with a transition between the pictures. */
export function openList(
  first: Pick<LandingPage, 'root' | 'stopStepping'>,
  { store, questions, story }: AppServices,
  goOn: () => void,
): void {
  const list = new QuestionList({
    open: (name) => (name === 'write' ? goOn() : void questions.open(name)),
    stay: () => first.stopStepping(),
    read: (page) => {
      questions.saveState();
      openStoryList(store, story, page);
    },
  });
  list.root.addEventListener('close', () => list.root.remove());
  first.root.append(list.root);
  list.open('copies', store.getState().settings.seen);
}

interface Hall {
  readonly player: RunPlayer;
  readonly store: AppStore;
  goOn(): void;
}

/** On the first stage a lecturer's key kills one copy after another, until the question is answered. */
export function lectureOn(first: LandingPage, { player, store, goOn }: Hall): void {
  listenForClicker({
    isOn: () => {
      const { presenting, story } = store.getState();
      return presenting && story === null && first.root.isConnected;
    },
    onward: () => {
      const next = player.view().hosts.find(isNodeReachable);
      if (first.goesOn() || !next) goOn();
      else player.executeAct({ op: 'crash', target: next.id });
    },
    back: () => player.undo(),
    leave: () => store.getState().setPresenting(false),
  });
}
