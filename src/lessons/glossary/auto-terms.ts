import { splitAtTerms } from '../../text/terms.ts';
import { GLOSSARY, type GlossaryEntry, type TermKey } from './glossary.ts';
import { type ProseToken, parseProse } from './prose.ts';

/**
 * Additional spellings of terms, beyond the names in the glossary entries and the spellings that
 * captions recognize.
 */
const OTHER_SPELLINGS: Partial<Record<TermKey, RegExp>> = {
  replica: /replica/,
  'read point': /read view/,
  'F/T': /tail segment/,
  'quorum set': /quorum set/,
  coalescing: /coalesce[sd]?/,
  eviction: /evict(?:s|ed|ing)?/,
  hydration: /hydrate[sd]?/,
  fencing: /fenced?/,
  truncated: /truncate[sd]?/,
  recovery: /recovery/,
};

export const escapeRegExp = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

const TERM_PATTERNS = (Object.keys(GLOSSARY) as readonly TermKey[]).map((key) => {
  const { term, acronym }: GlossaryEntry = GLOSSARY[key];
  const names = [term, ...(acronym ? [acronym] : [])].map(escapeRegExp);
  const other = OTHER_SPELLINGS[key];
  const spellings = [...names, ...(other ? [other.source] : [])].join('|');
  return { key, pattern: new RegExp(`(?<![\\w-])(?:${spellings})s?(?![\\w-])`, 'gi') };
});

interface TermMatch {
  readonly term: TermKey;
  readonly start: number;
  readonly end: number;
}

/**
 * Returns all matches of glossary terms in plain text, from left to right. Of two matches that
 * start at the same place, the longer comes first.
 */
function findTermMatches(text: string): readonly TermMatch[] {
  const matches: TermMatch[] = TERM_PATTERNS.flatMap(({ key, pattern }) =>
    [...text.matchAll(pattern)].map(({ 0: found, index }) => ({
      term: key,
      start: index,
      end: index + found.length,
    })),
  );
  let start = 0;
  for (const { text: part, term } of splitAtTerms(text)) {
    if (term) matches.push({ term, start, end: start + part.length });
    start += part.length;
  }
  return matches.toSorted((a, b) => a.start - b.start || b.end - a.end);
}

/**
 * Tokenizes plain text, marking the first use of each term that is not in `seen`. Adds the marked
 * terms to `seen`.
 */
function markTerms(text: string, seen: Set<string>): readonly ProseToken[] {
  const pieces: ProseToken[] = [];
  let copiedEnd = 0;
  let matchedEnd = 0;
  for (const { term, start, end } of findTermMatches(text)) {
    // Skip a match inside a longer one, such as "page" in "page version", even if the longer term
    // is left unmarked.
    if (start < matchedEnd) continue;
    matchedEnd = end;
    if (seen.has(term)) continue;
    seen.add(term);
    if (start > copiedEnd) pieces.push({ kind: 'text', text: text.slice(copiedEnd, start) });
    pieces.push({ kind: 'term', text: text.slice(start, end), term });
    copiedEnd = end;
  }
  return copiedEnd < text.length
    ? [...pieces, { kind: 'text', text: text.slice(copiedEnd) }]
    : pieces;
}

const termKeysOf = (pieces: readonly ProseToken[]): readonly string[] =>
  pieces.flatMap((piece) => (piece.kind === 'term' ? [piece.term] : []));

/**
 * Like `parseProse`, but also marks the first use of each glossary term that the author left
 * unmarked, so that a step can be read without the earlier steps. Terms used in `precedingText`,
 * which is shown above this text, are not marked again.
 */
export function parseProseWithAutoTerms(text: string, precedingText = ''): readonly ProseToken[] {
  const pieces = parseProse(text);
  const seen = new Set([
    ...termKeysOf(pieces),
    ...(precedingText === '' ? [] : glossaryTermsUsedIn(precedingText)),
  ]);
  return pieces.flatMap((piece) => (piece.kind === 'text' ? markTerms(piece.text, seen) : [piece]));
}

/** Returns the glossary terms that a text uses, whether or not the author marked them. */
export const glossaryTermsUsedIn = (text: string): readonly string[] =>
  termKeysOf(parseProseWithAutoTerms(text));
