import { NODE_NAME } from '../../text/node-names.ts';
import { type CaptionTerm, splitAtTerms } from '../../text/terms.ts';
import { createElement } from './dom.ts';

/**
 * Creates a clickable glossary term. It is a span, because a `<button>` cannot wrap across lines.
 * The definition popover finds terms by `data-term`.
 */
function createTermElement(term: string, text: string): HTMLElement {
  const span = createElement('span', undefined, text);
  Object.assign(span, { role: 'button', tabIndex: 0 }).dataset['term'] = term;
  return span;
}

/** Splits text at its node names, which neither wrap nor get translated with the page. */
export const markNodeNames = (text: string): readonly (Node | string)[] =>
  text.split(NODE_NAME).map((part, i) => (i % 2 ? createElement('bdi', 'node-name', part) : part));

/**
 * Splits text into strings, node names and clickable glossary terms. Share `seen` between the lines
 * of a caption to mark each term only once.
 */
export const markGlossaryTerms = (
  text: string,
  seen?: Set<CaptionTerm>,
): readonly (Node | string)[] =>
  splitAtTerms(text, seen).flatMap(({ text, term }) =>
    term ? createTermElement(term, text) : markNodeNames(text),
  );
