import { useEffect, useLayoutEffect } from 'react';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { displayOptionsOf } from '../landing/display-options.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import { enableLandingPresenterKeys, enableLandingZoom } from './landing-navigation.ts';

let hasListeners = false;

/** Question 1. It shows the small player, which may have been on screen before React loaded. */
export function FirstScreen() {
  const { landingPage, store, questions, player } = usePage();
  useLayoutEffect(() => {
    const page = landingPage();
    const sync = (): void => page.setDisplayOptions(displayOptionsOf(store.getState()));
    sync();
    page.show(true);
    const unsubscribe = store.subscribe(sync);
    return () => {
      unsubscribe();
      page.show(false);
    };
  }, [landingPage, store]);
  useEffect(() => {
    if (hasListeners) return;
    hasListeners = true;
    enableLandingZoom(landingPage(), questions);
    const openSecondQuestion = (): void => void questions.open('write');
    enableLandingPresenterKeys(landingPage(), { player, store, openSecondQuestion });
  }, [landingPage, questions, player, store]);
  const isAnswered = useAppState(() => landingPage().isReadyToAdvance());
  useEffect(() => {
    if (isAnswered) store.getState().markQuestionSeen('copies');
  }, [isAnswered, store]);
  useScreenExport(landingPage);
  return null;
}
