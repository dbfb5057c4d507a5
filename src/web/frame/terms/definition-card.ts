import { createElement } from '../../../graphics/host/dom.ts';
import {
  GLOSSARY,
  type GlossaryEntry,
  glossaryAnchor,
  type TermKey,
} from '../../../lessons/glossary/glossary.ts';
import { popoverBounds } from '../touch/safe-area.ts';
import { placeCard } from './card-placement.ts';
import styles from './definition-card.module.css';

export { isTermKey } from '../../../lessons/glossary/glossary.ts';

/** Options for the links in a definition card. */
export interface TermLinkOptions {
  /** The app's URL without a fragment, or null if this page cannot link to the app. */
  readonly appUrl: string | null;
  /**
   * True if links must open in a new tab, as in an embedded or exported run, which must not
   * navigate away.
   */
  readonly opensNewTab: boolean;
}

export const DEFINITION_ELEMENT_ID = 'term-definition';

function createLink(text: string, href: string, opensNewTab: boolean): HTMLAnchorElement {
  const target = opensNewTab ? { target: '_blank', rel: 'noopener noreferrer' } : {};
  return Object.assign(createElement('a', undefined, text), { href, ...target });
}

function createFooter(key: TermKey, { appUrl, opensNewTab }: TermLinkOptions): HTMLElement {
  const { source, demoLink }: GlossaryEntry = GLOSSARY[key];
  const citation = source.url ? createLink(source.label, source.url, true) : source.label;
  const row = createElement(
    'p',
    styles['footer'],
    createElement('span', styles['source'], citation),
  );
  if (appUrl === null) return row;
  const glossaryUrl = new URL(`glossary.html#${glossaryAnchor(key)}`, appUrl).href;
  row.append(
    createLink('Show me', appUrl + demoLink, opensNewTab),
    createLink('Glossary', glossaryUrl, opensNewTab),
  );
  return row;
}

/** Creates a popover with a term's glossary entry. Call `showDefinitionCard` to display it. */
export function createDefinitionCard(key: TermKey, links: TermLinkOptions): HTMLElement {
  const { term, definition: definitionText }: GlossaryEntry = GLOSSARY[key];
  const definition = createElement(
    'p',
    undefined,
    createElement('strong', undefined, term),
    ' ',
    definitionText,
  );
  Object.assign(definition, { id: DEFINITION_ELEMENT_ID, role: 'tooltip' });
  return Object.assign(createElement('div', styles['card'], definition, createFooter(key, links)), {
    popover: 'manual',
    role: 'dialog',
    ariaLabel: `Definition: ${term}`,
    tabIndex: -1,
  });
}

/** The playback bar, a question's main action, and other controls that advance the run or a lesson. */
const PLAYBACK_CONTROLS = '#playback, [data-playback]';

/** Shows the card next to its term, clear of the playback controls. */
export function showDefinitionCard(card: HTMLElement, term: HTMLElement): void {
  // If the term is in a dialog, put the card there too, because a modal dialog blocks pointer input
  // and focus outside itself.
  (term.closest('[role=dialog], dialog') ?? document.body).append(card);
  card.showPopover();
  const { left, top, height } = placeCard(
    card.getBoundingClientRect(),
    term.getBoundingClientRect(),
    Array.from(document.querySelectorAll(PLAYBACK_CONTROLS), (each) =>
      each.getBoundingClientRect(),
    ),
    popoverBounds(),
  );
  Object.assign(card.style, {
    left: `${left}px`,
    top: `${top}px`,
    maxHeight: `${Math.ceil(height)}px`,
  });
}
