/** Says where this copy of the app runs, and where others can find one. */

/** The address of the published site, which the build takes from `PAGE_URL`. */
export const publicSiteUrl = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="public-site"]')?.content;

/** True in a saved web page, which has none of the site's other files. */
export const isSavedPage = (): boolean => document.querySelector('script#screen') !== null;
