import { useContext, useEffect, useLayoutEffect } from 'react';
import { displayOptionsOf } from '../../app/sandbox/display-options.ts';
import { SANDBOX_SCREEN } from '../../app/store/navigation/screen.ts';
import { tweenScene } from '../../graphics/host/scene-tween.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { adjacentLesson } from '../../lessons/course/order.ts';
import { usePage } from '../kit/hooks/page.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import { usePreloadNext } from './navigation.ts';
import { connectZoom } from './picture-zoom.ts';
import { headlineWithCaveat, SandboxPageContext } from './sandbox-context.ts';
import { outgoingScene, setOutgoingScene } from './scene-handover.ts';

/** Shows the sandbox, which may have been on screen before React loaded. */
export function FirstScreen() {
  useSmallPlayer();
  usePreloadNext(SANDBOX_SCREEN.lesson);
  return <SmallPlayerPicture />;
}

/** Connects the sandbox's own picture to zooming, Share and the console API. */
export function SmallPlayerPicture() {
  const sandboxPage = useContext(SandboxPageContext);
  const { store, questions } = usePage();
  useEffect(() => {
    const { host } = sandboxPage();
    const stage = host.drawing.parentElement;
    return stage ? connectZoom({ store, questions }, stage, host) : undefined;
  }, [sandboxPage, questions, store]);
  useScreenExport(() => ({
    says: headlineWithCaveat(sandboxPage()),
    displayList: () => sandboxPage().displayList(),
    snapshot: (theme) => sandboxPage().snapshot(theme),
  }));
  return null;
}

/** Shows the sandbox, with a transition from any question, and to the story's second part. */
export function useSmallPlayer(): void {
  const sandboxPage = useContext(SandboxPageContext);
  const { store } = usePage();
  useLayoutEffect(() => {
    const page = sandboxPage();
    let lastScene: Scene | null = null;
    page.choices.opened.saveWith(store.getState().setOpened);
    page.choices.picked.saveWith(store.getState().setFocusGroup);
    page.setDisplayOptions(displayOptionsOf(store.getState()));
    page.show(true);
    page.host.animateFrom(outgoingScene(), tweenScene);
    const unsubscribe = store.subscribe((state, before) => {
      // By the time this screen unmounts, the sandbox has drawn the next question's run.
      if (
        before.lesson !== state.lesson &&
        state.lesson === adjacentLesson(SANDBOX_SCREEN.lesson, 1)
      )
        lastScene = page.host.shownScene();
      page.setDisplayOptions(displayOptionsOf(state));
    });
    return () => {
      setOutgoingScene(lastScene);
      unsubscribe();
      page.show(false);
    };
  }, [sandboxPage, store]);
}
