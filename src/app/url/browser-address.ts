import { fragmentNow, OURS } from '../browser/browser.ts';
import type { Address } from './address-bar.ts';

/** What this page keeps at a place in the browser's history. */
interface Place {
  readonly view?: string;
  /** The same at all places of one opened run. */
  readonly visit?: number;
  readonly run?: unknown;
}

const here = (): Place => history.state ?? {};
const whereabouts = (): string => `${here().visit} ${here().view} ${location.href}`;
const base = (): string => location.href.replace(OURS, '').replace(/#.*/s, '');

let visit = here().visit ?? Math.random();
/** Where the page has last written, or heard that it is. */
let lastLocationKey = whereabouts();
let handleNavigation = (): void => {};

function write(how: 'pushState' | 'replaceState', fragment: string, place: Place): void {
  // A browser tells a moment later that somebody has gone elsewhere: until then their address is not ours to write.
  if (whereabouts() !== lastLocationKey) {
    queueMicrotask(handleNavigation);
    return;
  }
  const address = base() + fragment;
  try {
    history[how](place, '', address);
  } catch {
    // The run beside it is more than this browser keeps.
    history[how]({ ...place, run: undefined }, '', address);
  }
  lastLocationKey = whereabouts();
}

export const browserAddress: Address = {
  fragment: fragmentNow,
  base,
  replace: (fragment, view, run) => write('replaceState', fragment, { view, visit, run }),
  push: (fragment, view, run, isAnotherRun) => {
    // The place that is left may never have been written: a page that was just opened.
    if (here().visit === undefined)
      write('replaceState', fragmentNow(), { view: 'cluster', ...here(), visit });
    if (isAnotherRun) visit = Math.random();
    write('pushState', fragment, { view, visit, run });
  },
  storedRun: () => here().run,
  onMove: ({ toLink, toView }) => {
    lastLocationKey = whereabouts();
    handleNavigation = () => {
      if (whereabouts() === lastLocationKey) return;
      lastLocationKey = whereabouts();
      const place = here();
      // Who goes back within a run wants the view, and not the moment, of before.
      if (place.visit === visit) return toView(place.view ?? '');
      // Somebody else's fragment, like "#top", leaves the run as it is.
      if (fragmentNow() !== '' || location.hash === '') visit = place.visit ?? Math.random();
      toLink(fragmentNow() || location.hash);
    };
    addEventListener('popstate', handleNavigation);
    addEventListener('hashchange', handleNavigation);
  },
  copy: async (text) => {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      return false;
    }
  },
};
