import { APP_FRAGMENT_PATTERN, currentUrlFragment } from '../browser/browser.ts';
import type { UrlAdapter } from './address-bar.ts';

/** What this page keeps at a place in the browser's history. */
interface HistoryState {
  readonly view?: string;
  /** The same at all places of one opened run. */
  readonly visit?: number;
  readonly run?: unknown;
}

const currentState = (): HistoryState => history.state ?? {};
const locationKey = (): string => `${currentState().visit} ${currentState().view} ${location.href}`;
const baseUrl = (): string => location.href.replace(APP_FRAGMENT_PATTERN, '').replace(/#.*/s, '');

let visitId = currentState().visit ?? Math.random();
/** Where the page has last written, or heard that it is. */
let lastLocationKey = locationKey();
let handleNavigation = (): void => {};

function writeHistory(
  method: 'pushState' | 'replaceState',
  fragment: string,
  state: HistoryState,
): void {
  // A browser tells a moment later that somebody has gone elsewhere: until then their address is not ours to write.
  if (locationKey() !== lastLocationKey) {
    queueMicrotask(handleNavigation);
    return;
  }
  const url = baseUrl() + fragment;
  try {
    history[method](state, '', url);
  } catch {
    // The run beside it is more than this browser keeps.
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
    // The place that is left may never have been written: a page that was just opened.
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
      // Who goes back within a run wants the view, and not the moment, of before.
      if (state.visit === visitId) return onView(state.view ?? '');
      // Somebody else's fragment, like "#top", leaves the run as it is.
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
