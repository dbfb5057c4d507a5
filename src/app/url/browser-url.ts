import { APP_FRAGMENT_PATTERN, currentUrlFragment } from '../browser/browser.ts';
import type { UrlAdapter } from './address-bar.ts';

/** The data that the app stores in a browser history entry. */
interface HistoryState {
  readonly view?: string;
  /** A random ID shared by all history entries of one opened run. */
  readonly visit?: number;
  readonly run?: unknown;
}

const currentState = (): HistoryState => history.state ?? {};
const locationKey = (): string => `${currentState().visit} ${currentState().view} ${location.href}`;
const baseUrl = (): string => location.href.replace(APP_FRAGMENT_PATTERN, '').replace(/#.*/s, '');

let visitId = currentState().visit ?? Math.random();
/** The location that the app last wrote or navigated to. */
let lastLocationKey = locationKey();
let handleNavigation = (): void => {};

function writeHistory(
  method: 'pushState' | 'replaceState',
  fragment: string,
  state: HistoryState,
): void {
  // The user has navigated, but the browser has not fired the event yet. Handle the navigation
  // instead of overwriting the new URL.
  if (locationKey() !== lastLocationKey) {
    queueMicrotask(handleNavigation);
    return;
  }
  const url = baseUrl() + fragment;
  try {
    history[method](state, '', url);
  } catch {
    // The run exceeds the browser's size limit for history state, so retry without it.
    history[method]({ ...state, run: undefined }, '', url);
  }
  lastLocationKey = locationKey();
}

export const browserUrl: UrlAdapter = {
  fragment: currentUrlFragment,
  base: baseUrl,
  replace: (fragment, view, run) =>
    writeHistory('replaceState', fragment, { view, visit: visitId, run }),
  push: (fragment, view, run, isAnotherRun) => {
    // On a newly loaded page, the current history entry has no state yet. Store its state before
    // pushing the next entry.
    if (currentState().visit === undefined)
      writeHistory('replaceState', currentUrlFragment(), {
        view: 'cluster',
        ...currentState(),
        visit: visitId,
      });
    if (isAnotherRun) visitId = Math.random();
    writeHistory('pushState', fragment, { view, visit: visitId, run });
  },
  storedRun: () => currentState().run,
  onNavigate: ({ onLink, onView }) => {
    lastLocationKey = locationKey();
    handleNavigation = () => {
      if (locationKey() === lastLocationKey) return;
      lastLocationKey = locationKey();
      const state = currentState();
      // Navigating within one run restores the earlier view but keeps the current position.
      if (state.visit === visitId) return onView(state.view ?? '');
      // A fragment that is not the app's, such as "#top", keeps the current run and its visit ID.
      if (currentUrlFragment() !== '' || location.hash === '')
        visitId = state.visit ?? Math.random();
      onLink(currentUrlFragment() || location.hash);
    };
    addEventListener('popstate', handleNavigation);
    addEventListener('hashchange', handleNavigation);
  },
  copyToClipboard: async (text) => {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      return false;
    }
  },
};
