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
