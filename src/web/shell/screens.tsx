import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { focusMainButton } from '../frame/bar.ts';
import { ALL_TOOLS_BUTTON_ID } from '../frame/header.tsx';
import { showLoadFailure } from '../frame/load-failure.ts';
import { focusRegion } from '../kit/focus-region.ts';
import { usePage } from '../kit/hooks/page.ts';
import { RegionErrorBoundary } from '../kit/region-boundary.tsx';
import { focusWhenMounted } from '../kit/regions.ts';
import { HeadlineAnnouncer } from './headline-announcer.tsx';
import { Poster } from './poster.tsx';
import { loadedScreen, loadScreen, type ScreenModule } from './screen-modules.ts';
import { useScreenModule } from './use-screen-module.ts';

/** Renders the screen that the navigation machine names, or the poster while its code loads. */
export function ActiveScreen() {
  const module = useScreenModule();
  const Screen = loadedScreen(module);
  const [, setLastLoaded] = useState<ScreenModule>();
  useEffect(() => {
    if (!Screen) loadScreen(module).then(() => setLastLoaded(module), showLoadFailure);
  }, [Screen, module]);
  const shown = Screen || module === 'first' ? module : null;
  useFocusOnChange(shown);
  return (
    <>
      {Screen ? (
        <RegionErrorBoundary key={module} name="This screen">
          <Screen />
        </RegionErrorBoundary>
      ) : (
        module !== 'first' && <Poster />
      )}
      <HeadlineAnnouncer module={shown} />
    </>
  );
}

/** A tour's controls stay in place from one screen to the next, so they keep the focus. */
const isFollowingTour = (focused: Element | null): boolean =>
  focused?.matches('body:has(#tour), #tour *') === true;

function focusScreen(module: ScreenModule, before: ScreenModule, focused: Element | null): void {
  // A screen can finish loading behind a dialog, such as the report of a dropped file.
  if (document.activeElement?.closest('[role=dialog]:not(#course)')) return;
  if (module === 'workbench' || (before === 'workbench' && module !== 'chapter'))
    focusWhenMounted(ALL_TOOLS_BUTTON_ID);
  else if (!focused?.isConnected) {
    const initial = document.querySelector<HTMLElement>('[data-initial-focus]');
    focusRegion(initial ?? document.getElementById('playback'));
  }
}

/** Moves the focus to a new screen, because the control that opened it has been unmounted. */
function useFocusOnChange(module: ScreenModule | null): void {
  const { store } = usePage();
  // The user may have left the sandbox before this component had loaded.
  const previous = useRef(document.querySelector('[data-sandbox]') ? 'first' : module);
  // Read during the render, while the previous screen is still in the document.
  const focused = document.activeElement;
  useLayoutEffect(() => {
    const before = previous.current;
    if (module === null || module === before) return;
    previous.current = module;
    const hasProblem = [before, module].includes('linkProblem');
    if (before === null || hasProblem || isFollowingTour(focused)) return;
    focusScreen(module, before, focused);
    // Compare's caption leads to the main button.
    const opensCompare = module === 'workbench' && store.getState().tab === 'compare';
    if (
      opensCompare &&
      document.activeElement?.id === ALL_TOOLS_BUTTON_ID &&
      focused?.id !== ALL_TOOLS_BUTTON_ID
    )
      focusMainButton();
  });
}
