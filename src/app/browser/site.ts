/** Says where this copy of the app runs, and where others can find one. */

import type { AppStore } from '../store/app-store.ts';

/** The address of the published site, which the build takes from `PAGE_URL`. */
export const publicSiteUrl = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="public-site"]')?.content;

/** True in a saved web page, which has none of the site's other files. */
export const isSavedPage = (): boolean => document.querySelector('script#screen') !== null;

/** Goes to one of the site's static pages, such as "glossary.html". */
export function openStaticPage(store: AppStore, path: string): void {
  const site = isSavedPage() ? publicSiteUrl() : location.href;
  if (site) location.assign(new URL(path, site));
  else
    store
      .getState()
      .toast('A saved page does not include the glossary, the article or the guide to the papers.');
}
