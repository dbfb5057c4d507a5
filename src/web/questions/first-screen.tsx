import { useEffect, useLayoutEffect } from 'react';
import { undoAndReturn } from '../../app/run/undo-and-return.ts';
import { landingDiagramFrame } from '../../graphics/scene/lesson-diagrams/landing-frame.ts';
import { type DiagramFrame, entityIdAt } from '../../graphics/scene/lesson-diagrams/transition.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import { usePage } from '../kit/hooks/page.ts';
import { displayOptionsOf } from '../landing/display-options.ts';
import type { LandingPage } from '../landing/landing-page.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import { usePreloadNext } from './navigation.ts';
import { outgoingFrame, setOutgoingFrame, TransitionAnimator } from './transition-animator.ts';
import { usePresenterKeys } from './use-presenter-keys.ts';
import { listenForZoom } from './zoom-input.ts';

const frameOf = (page: LandingPage): DiagramFrame => landingDiagramFrame(page.displayList());

/** Question 1. It shows the small player, which may have been on screen before React loaded. */
export function FirstScreen() {
  const { landingPage, store, questions, player } = usePage();
  useSmallPlayer();
  useEffect(() => {
    const stage = landingPage().root.querySelector('main');
    if (!stage) return;
    return listenForZoom(stage, (direction, at) => {
      if (store.getState().story === null)
        void questions.zoom(direction, at && entityIdAt(frameOf(landingPage()), at));
    });
  }, [landingPage, questions, store]);
  usePresenterKeys({
    // Takes a step, or kills one more storage node until the question is answered.
    next: () => {
      if (landingPage().step(1)) return;
      const node = player.view().hosts.find(isNodeReachable);
      if (landingPage().isReadyToAdvance() || !node) void questions.open('write');
      else player.executeAct({ op: 'crash', target: node.id });
    },
    back: () => landingPage().step(-1) || player.keepPlayingAcross(() => undoAndReturn(player)),
  });
  usePreloadNext('copies');
  useScreenExport(landingPage);
  return null;
}

/** Shows the small player, with a transition from any question and to the second one. */
function useSmallPlayer(): void {
  const { landingPage, store, reducedMotion } = usePage();
  useLayoutEffect(() => {
    const page = landingPage();
    let lastFrame: DiagramFrame | null = null;
    page.opened.saveWith(store.getState().setOpened);
    page.setDisplayOptions(displayOptionsOf(store.getState()));
    page.show(true);
    const unsubscribe = store.subscribe((state, before) => {
      // By the time this screen unmounts, the small player has drawn the next question's run.
      if (state.question === 'write' && before.question !== 'write') lastFrame = frameOf(page);
      page.setDisplayOptions(displayOptionsOf(state));
    });
    return () => {
      setOutgoingFrame(lastFrame);
      unsubscribe();
      page.show(false);
    };
  }, [landingPage, store]);
  useLayoutEffect(() => {
    const from = outgoingFrame();
    const drawing = landingPage().root.querySelector<HTMLElement>('[role=img]');
    if (!from || !drawing || reducedMotion()) return;
    const animator = new TransitionAnimator(drawing);
    animator.animate(from, () => frameOf(landingPage()));
    return () => animator.destroy();
  }, [landingPage, reducedMotion]);
}
