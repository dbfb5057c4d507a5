import type { AppStore } from '../store/app-store.ts';
import { isSavedPage, publicSiteUrl } from './site.ts';

/** Goes to one of the site's static pages, such as "glossary.html". */
export function openStaticPage(store: AppStore, path: string): void {
  const site = isSavedPage() ? publicSiteUrl() : location.href;
  if (site) location.assign(new URL(path, site));
  else
    store
      .getState()
      .toast('A saved page does not include the glossary, the article or the guide to the papers.');
}
