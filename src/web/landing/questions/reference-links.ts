import { createElement } from '../../../graphics/host/dom.ts';

const REFERENCE_PAGES = [
  ['glossary.html', 'Glossary'],
  ['papers.html', 'Guide to the papers'],
] as const;

/** Links to the static pages beside the app. */
export const createReferenceLinks = (): readonly HTMLAnchorElement[] =>
  REFERENCE_PAGES.map(([href, label]) =>
    Object.assign(createElement('a', undefined, createElement('span', undefined, label)), { href }),
  );
