/**
 * A piece of lesson text: plain text, a glossary term, or a placeholder (`figure`) for a value from
 * the run.
 */
export type ProseToken =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'term'; readonly text: string; readonly term: string }
  | { readonly kind: 'figure'; readonly name: string };

const MARKUP_PATTERN = /\[\[([^\]|]+)(?:\|([^\]]+))?\]\]|\{([a-zA-Z]+)\}/g;

/**
 * Tokenizes lesson text. [[term]] and [[label|term]] mark glossary terms, and {name} is a
 * placeholder for a value from the run.
 */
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

/**
 * Returns the text without markup and with its placeholders filled in. A placeholder that has no
 * value yet becomes `…`.
 */
export const proseToPlainText = (text: string, figures: ReadonlyMap<string, string>): string =>
  parseProse(text)
    .map((token) => (token.kind === 'figure' ? (figures.get(token.name) ?? '…') : token.text))
    .join('');

/** Counts the words of a text as displayed, without markup. */
export const wordCount = (text: string): number =>
  proseToPlainText(text, new Map()).split(/\s+/).filter(Boolean).length;
