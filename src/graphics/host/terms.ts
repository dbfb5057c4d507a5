import { type CaptionTerm, splitAtTerms } from '../../text/terms.ts';
import { createElement } from './dom.ts';

/** Not a `<button>`, which cannot wrap across lines. The definition popover listens for `data-term`. */
function createTermElement(term: CaptionTerm, text: string): HTMLElement {
  const span = createElement('span', undefined, text);
  Object.assign(span, { role: 'button', tabIndex: 0 }).dataset['term'] = term;
  return span;
}

/** Text as nodes, with its glossary terms marked. Share `seen` between the lines of one caption. */
export const markGlossaryTerms = (
  text: string,
  seen?: Set<CaptionTerm>,
): readonly (Node | string)[] =>
  splitAtTerms(text, seen).map(({ text, term }) => (term ? createTermElement(term, text) : text));
