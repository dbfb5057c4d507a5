import { useContext, useEffect, useLayoutEffect } from 'react';
import { headlineWithCaveat } from '../../app/sandbox/shown-state.ts';
import { SANDBOX_SCREEN } from '../../app/store/navigation/screen.ts';
import { tweenScene } from '../../graphics/host/scene-tween.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { adjacentLesson } from '../../lessons/course/order.ts';
import { usePage } from '../kit/hooks/page.ts';
import { SandboxHostContext } from '../sandbox/picture/sandbox-picture.tsx';
import { useScreenExport } from '../screen/use-screen-export.ts';
import { usePreloadNext } from './navigation.ts';
import { connectZoom } from './picture-zoom.ts';
import { outgoingScene, setOutgoingScene } from './scene-handover.ts';

/** As a child of the sandbox's picture, connects it to zooming, Share, the console API and the story. */
export function SandboxConnections(): null {
  const host = useContext(SandboxHostContext);
  const { store, questions, sandbox } = usePage();
  useEffect(() => {
    const stage = host?.drawing.parentElement;
    return host && stage ? connectZoom({ store, questions }, stage, host) : undefined;
  }, [host, questions, store]);
  useScreenExport(() => ({ says: headlineWithCaveat(sandbox.state.getState()), picture: host }));
  // The picture has a transition from any question, and to the story's second part.
  useLayoutEffect(() => {
    let lastScene: Scene | null = null;
    host?.animateFrom(outgoingScene(), tweenScene);
    const unsubscribe = store.subscribe((state, before) => {
      // By the time the picture unmounts, it has drawn the next question's run.
      if (
        before.lesson !== state.lesson &&
        state.lesson === adjacentLesson(SANDBOX_SCREEN.lesson, 1)
      )
        lastScene = host?.shownScene() ?? null;
    });
    return () => {
      setOutgoingScene(lastScene);
      unsubscribe();
    };
  }, [host, store]);
  return null;
}

/** The sandbox is the story's first part. */
export function PreloadStory(): null {
  usePreloadNext(SANDBOX_SCREEN.lesson);
  return null;
}
