import { isSavedPage, publicSiteUrl } from '../browser/site.ts';
import { withoutFragment } from './fragment.ts';
import type { UrlAdapter } from './session-history.ts';

export const browserUrl: UrlAdapter = {
  href: () => location.href,
  base: () => withoutFragment(location.href),
  shareBase: () => publicSiteUrl() ?? (isSavedPage() ? '' : browserUrl.base()),
  state: () => history.state ?? {},
  isReloaded: () =>
    (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]).some(
      ({ type }) => type === 'reload',
    ),
  write: (method, url, state) => {
    try {
      history[method](state, '', url);
    } catch {
      // The run exceeds the browser's size limit for history state, so retry without it.
      history[method]({ ...state, run: undefined }, '', url);
    }
  },
  onNavigate: (listener) => {
    addEventListener('popstate', listener);
    addEventListener('hashchange', listener);
  },
  onUnload: (listener) => addEventListener('pagehide', listener),
  readSession: (key) => {
    try {
      return sessionStorage.getItem(key);
    } catch {
      return null;
    }
  },
  writeSession: (key, value) => {
    try {
      if (value === null) sessionStorage.removeItem(key);
      else sessionStorage.setItem(key, value);
    } catch {
      // Storage is blocked or full. The entry then opens at the last URL that was written.
    }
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
