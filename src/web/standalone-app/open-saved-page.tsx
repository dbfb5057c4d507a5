import { onDroppedFiles } from '../../app/browser/dropped-files.ts';
import { openStaticPage } from '../../app/browser/site.ts';
import { guardAgainstStrayKeys } from '../../app/browser/stray-keys.ts';
import type { AppStore } from '../../app/store/app-store.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { fragmentOf } from '../../app/url/fragment.ts';
import { formatPageRoute, type PageRoute } from '../../app/url/tour-route.ts';
import { followForcedDarkMode } from '../../graphics/host/forced-dark.ts';
import { isPartialLink } from '../../scenario/links/link.ts';
import { guardAgainstStrayClicks } from '../frame/double-click.ts';
import { renderRoot, rootElement } from '../frame/root.tsx';
import { guardSlidersFromSwipes } from '../frame/swipes.ts';
import { setPageTemplate } from '../share/export/save-page.ts';
import { readSavedPage } from '../share/outputs/saved-screen.ts';

/** Puts the saved screen in the address bar, unless this is a reload. The app then opens it like any link. */
function enterRoute(route: PageRoute): void {
  if (fragmentOf(location.href) !== '') return;
  const fragment = formatPageRoute(route);
  const state = route.kind === 'run' && isPartialLink(fragment) ? { run: route.run } : {};
  browserUrl.write('replaceState', browserUrl.base() + fragment, state);
}

/** Names the site that links point to, as the build does for `PAGE_URL`. */
function setPublicSite(url: string): void {
  const meta = Object.assign(document.createElement('meta'), { name: 'public-site', content: url });
  document.head.append(meta);
}

/** The site's other files do not lie beside a saved page. */
function redirectLinksToSite(store: AppStore): void {
  addEventListener('click', (event) => {
    const anchor = event.target instanceof Element && event.target.closest('a');
    if (!anchor || anchor.host !== location.host || anchor.pathname === location.pathname) return;
    event.preventDefault();
    openStaticPage(store, anchor.pathname.replace(/.*\//, '') + anchor.hash);
  });
}

export async function openSavedPage(): Promise<void> {
  const html = `<!doctype html>${document.documentElement.outerHTML}`;
  const saved = readSavedPage(html, browserUrl);
  // A copy from the browser's own “Save page” may hold rendered content.
  document.body.replaceChildren(rootElement());
  if (saved?.ok === false) return renderRoot(<p>{saved.problem}</p>);
  setPageTemplate(html);
  if (saved) enterRoute(saved.value.route);
  if (saved?.value.site) setPublicSite(saved.value.site);
  guardAgainstStrayKeys();
  guardAgainstStrayClicks();
  guardSlidersFromSwipes();
  followForcedDarkMode();
  const { startApp } = await import('../shell/start.ts');
  const { openFiles, store } = startApp();
  onDroppedFiles((files) => void openFiles(files));
  redirectLinksToSite(store);
}
