import { useContext, useEffect, useLayoutEffect } from 'react';
import { undoAndReturn } from '../../app/run/undo-and-return.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import { usePage } from '../kit/hooks/page.ts';
import { displayOptionsOf } from '../landing/display-options.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import { useSteps } from '../screen/use-steps.ts';
import { LandingPageContext } from './landing-context.ts';
import { usePreloadNext } from './navigation.ts';
import { connectZoom } from './picture-zoom.ts';
import { outgoingScene, setOutgoingScene } from './scene-handover.ts';

/** Question 1. It shows the small player, which may have been on screen before React loaded. */
export function FirstScreen() {
  const landingPage = useContext(LandingPageContext);
  const { store, questions, player } = usePage();
  useSmallPlayer();
  useEffect(() => {
    const { root, host } = landingPage();
    const stage = root.querySelector('main');
    return stage ? connectZoom({ store, questions }, stage, host) : undefined;
  }, [landingPage, questions, store]);
  useSteps({
    // Takes a step, or kills one more storage node until the question is answered.
    next: () => {
      if (landingPage().step(1)) return true;
      const node = player.view().hosts.find(isNodeReachable);
      if (landingPage().isReadyToAdvance() || !node) return false;
      player.executeAct({ op: 'crash', target: node.id });
      return true;
    },
    previous: () => {
      if (!landingPage().step(-1)) player.keepPlayingAcross(() => undoAndReturn(player));
      return true;
    },
  });
  usePreloadNext('copies');
  useScreenExport(landingPage);
  return null;
}

/** Shows the small player, with a transition from any question and to the second one. */
function useSmallPlayer(): void {
  const landingPage = useContext(LandingPageContext);
  const { store } = usePage();
  useLayoutEffect(() => {
    const page = landingPage();
    let lastScene: Scene | null = null;
    page.opened.saveWith(store.getState().setOpened);
    page.setDisplayOptions(displayOptionsOf(store.getState()));
    page.show(true);
    page.host.animateFrom(outgoingScene());
    const unsubscribe = store.subscribe((state, before) => {
      // By the time this screen unmounts, the small player has drawn the next question's run.
      if (state.lesson === 'write' && before.lesson !== 'write') lastScene = page.host.shownScene();
      page.setDisplayOptions(displayOptionsOf(state));
    });
    return () => {
      setOutgoingScene(lastScene);
      unsubscribe();
      page.show(false);
    };
  }, [landingPage, store]);
}
