import { useLayoutEffect } from 'react';
import { type PageServices, useAppState, usePage } from '../kit/hooks/page.ts';
import { createPageShell } from '../landing/header.ts';
import type { LandingPage, PageShell } from '../landing/landing-page.ts';
import { useScreenExport } from './use-screen-export.ts';

interface DomScreen extends Pick<LandingPage, 'says' | 'snapshot' | 'displayList' | 'show'> {
  setDisplayOptions?(options: { isPresenting: boolean }): void;
}

/** Wraps a screen that is written in plain DOM code as a component. */
export function domScreen(create: (page: PageServices, shell: PageShell) => DomScreen) {
  let cached: DomScreen | undefined;
  return function Screen() {
    const page = usePage();
    const isPresenting = useAppState((state) => state.presenting);
    cached ??= create(page, createPageShell(page.headerActions));
    const screen = cached;
    useLayoutEffect(() => {
      screen.show(true);
      return () => screen.show(false);
    }, [screen]);
    useLayoutEffect(() => screen.setDisplayOptions?.({ isPresenting }), [screen, isPresenting]);
    useScreenExport(() => screen);
    return null;
  };
}
