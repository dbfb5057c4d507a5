import { NODE_NAME } from '../../../text/node-names.ts';

const UNIT = /(?<=\d)\s?(?:[µnm]?s|min|[kKMGT]?B)\b|\/s\b/;
const NOT_PROSE = new RegExp(`${NODE_NAME.source}|${UNIT.source}`, 'g');

/** True if the text has only numbers, units, node names and punctuation, like "4.2 ms" or "A1, B2". */
export const isValue = (text: string): boolean =>
  text !== '' && !/\p{L}/u.test(text.replace(NOT_PROSE, ''));

/** The elements that `markIfValue` has marked, as opposed to those that a component marks. */
const marked = new WeakSet<Element>();

/**
 * Sets `translate="no"` on an element while its whole text is a value. A translator would reformat
 * the value, and make it flicker on each update. An element with a tooltip or a label is skipped,
 * because the attribute would apply to these too.
 */
export function markIfValue(element: Element, text: string): void {
  if (!isValue(text)) {
    if (marked.delete(element)) element.removeAttribute('translate');
  } else if (!['translate', 'title', 'aria-label'].some((name) => element.hasAttribute(name))) {
    element.setAttribute('translate', 'no');
    marked.add(element);
  }
}
