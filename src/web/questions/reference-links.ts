import { createElement } from '../../graphics/host/dom.ts';

const REFERENCE_PAGES = [
  ['glossary.html', 'Glossary'],
  ['papers.html', 'Guide to the papers'],
] as const;

/** Creates links to the static reference pages. */
export const createReferenceLinks = (): readonly HTMLAnchorElement[] =>
  REFERENCE_PAGES.map(([href, label]) =>
    Object.assign(createElement('a', undefined, createElement('span', undefined, label)), { href }),
  );
