/** What the captions of the sandbox and of the React screens share. */
import type { Place } from './header.ts';

export const formatPlace = ({ section, title }: Place): string =>
  section ? `${section} · ${title}` : title;

/** Shows a new caption from its start, and lets the keyboard scroll one that is too long for its cell. */
export function resetCaptionScroll(caption: HTMLElement): void {
  caption.scrollTop = 0;
  caption.tabIndex = caption.scrollHeight > caption.clientHeight ? 0 : -1;
}

/** Splits a line around the subject's phrase, unless an earlier line of the caption has that phrase. */
export function splitAtPhrase(
  text: string,
  phrase = '',
  precedingText = '',
): readonly [before: string, phrase: string, after: string] {
  const start = precedingText.includes(phrase) ? -1 : text.indexOf(phrase);
  if (start < 0) return [text, '', ''];
  return [text.slice(0, start), phrase, text.slice(start + phrase.length)];
}
