/** A piece of a sentence: plain words, a word of the glossary, or something the run tells. */
export type ProseToken =
  | { readonly kind: 'text'; readonly text: string }
  | {
      readonly kind: 'term';
      readonly text: string;
      readonly term: string;
      /** Found by `parseProseWithAutoTerms`, not marked by the author. */
      readonly automatic?: true;
    }
  | { readonly kind: 'figure'; readonly name: string };

const MARKUP_PATTERN = /\[\[([^\]|]+)(?:\|([^\]]+))?\]\]|\{([a-zA-Z]+)\}/g;

/** The pieces of a text in which [[word]] or [[words|term]] are of the glossary and {name} is a figure. */
export function parseProse(text: string): readonly ProseToken[] {
  const tokens: ProseToken[] = [];
  let end = 0;
  for (const match of text.matchAll(MARKUP_PATTERN)) {
    const [markup, label, term, name] = match;
    if (match.index > end) tokens.push({ kind: 'text', text: text.slice(end, match.index) });
    if (name !== undefined) tokens.push({ kind: 'figure', name });
    else if (label !== undefined) tokens.push({ kind: 'term', text: label, term: term ?? label });
    end = match.index + markup.length;
  }
  if (end < text.length) tokens.push({ kind: 'text', text: text.slice(end) });
  return tokens;
}

/** The text as it is read, with figures in place; `…` where the run has not told one yet. */
export const proseToPlainText = (text: string, figures: ReadonlyMap<string, string>): string =>
  parseProse(text)
    .map((token) => (token.kind === 'figure' ? (figures.get(token.name) ?? '…') : token.text))
    .join('');

/** How many words somebody reads. */
export const wordCount = (text: string): number =>
  proseToPlainText(text, new Map()).split(/\s+/).filter(Boolean).length;
