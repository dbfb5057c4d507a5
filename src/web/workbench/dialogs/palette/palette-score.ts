/**
 * Matches a search query against an item. Only whole words and word prefixes match, because showing
 * nothing is better than showing a loose match.
 */

/** A keyword match scores slightly lower than a name match. */
const KEYWORD_WEIGHT = 0.98;
/** A match that ignores stop words scores lower than a match of the query as typed. */
const WITHOUT_STOP_WORDS_WEIGHT = 0.9;
/** A match in the description scores lower than any match in the name or keywords. */
const DESCRIPTION_SCORE = 0.5;
/**
 * The weight of a match in which more than half of the query's words appear anywhere in the item's
 * text.
 */
const SCATTERED_WEIGHT = 0.45;

/** Filler words in queries such as "what is a page" or "how does the failover work". */
const STOP_WORDS = new Set(
  `a an the is are was do does did can i it me of to what what’s why how who which when where explain about work
  mean vs versus`.split(/\s+/),
);

/** These count toward a match, as in "what if", but are no reason to show for one. */
const FUNCTION_WORDS = new Set(
  `after all and any as at be been before but by for from had has have if in into its my no not on or our so than
  that their then there these they this too we were while will with you your`.split(/\s+/),
);

/** A text normalized for comparison. */
interface Phrase {
  readonly normalized: string;
  readonly words: readonly string[];
}

/** Periods separate words, except in a section number such as 4.2.1. */
const tokenize = (text: string): readonly string[] =>
  text.split(/(?:[\s,:;()…·§]|\.(?!\d))+/).filter(Boolean);

/**
 * Normalizes a text so that "Fail-over?" equals "failover". The parts of a hyphenated word are also
 * included as words.
 */
function parsePhrase(text: string): Phrase {
  const lower = text
    .toLowerCase()
    .replace(/[?!“”"]/g, '')
    .replace(/'/g, '’')
    .replaceAll('colour', 'color')
    .replace(/\bfig\b\.? ?(?=\d)/, 'figure ')
    .trim();
  const normalized = lower.replace(/(?<=\p{L})-(?=\p{L})/gu, '');
  const parts = normalized === lower ? [] : tokenize(lower.replaceAll('-', ' '));
  return { normalized, words: [...tokenize(normalized), ...parts] };
}

/** Caches parsed item texts, because every item is matched again on each keystroke. */
const phraseCache = new Map<string, Phrase>();

function phraseOf(text: string): Phrase {
  const phrase = phraseCache.get(text) ?? parsePhrase(text);
  phraseCache.set(text, phrase);
  return phrase;
}

/** True if `token` is `word` or its plural. */
const matchesWord = (word: string, token: string): boolean =>
  word === token || (token.length > 3 && [`${word}s`, `${word}es`].includes(token));

const NUMBER_PATTERN = /^[\d.]+$/;

/**
 * True if `word` starts with `token`. Numbers must match exactly, so "Figure 1" does not match
 * "Figure 11".
 */
const matchesPrefix = (word: string, token: string): boolean =>
  (word.startsWith(token) && !NUMBER_PATTERN.test(token)) || matchesWord(word, token);

const containsPrefix = ({ words }: Phrase, token: string): boolean =>
  words.some((word) => matchesPrefix(word, token));

/**
 * Scores a match from 0 to 1. From highest to lowest score: the query equals the whole phrase,
 * equals the phrase's first word, is a prefix of the phrase, or matches words of the phrase in any
 * order.
 */
function similarity(phrase: Phrase, query: Phrase): number {
  if (phrase.normalized === query.normalized) return 1;
  const parts = tokenize(query.normalized);
  if (parts.length === 0 || !parts.every((token) => containsPrefix(phrase, token))) return 0;
  if (phrase.words[0] === query.normalized) return 0.95;
  return phrase.normalized.startsWith(query.normalized) ? 0.9 : 0.8;
}

export interface SearchableItem {
  readonly name: string;
  readonly keywords?: readonly string[] | undefined;
  readonly description?: string | undefined;
}

export interface SearchMatch {
  /** From 0 (no match) to 1. */
  readonly score: number;
  /** The keyword or sentence that matched. Absent if the name matched. */
  readonly reason?: string;
}

const NO_MATCH: SearchMatch = { score: 0 };

/** True if every word of the query is a whole word in the item's name or keywords. */
export function matchesWholeWords({ name, keywords = [] }: SearchableItem, input: string): boolean {
  const itemWords = [name, ...keywords].flatMap((each) => phraseOf(each).words);
  return parsePhrase(input).words.every((token) =>
    itemWords.some((word) => matchesWord(word, token)),
  );
}

const sentencesOf = (text = ''): readonly string[] => text.split(/(?<=[.?!]) (?=\p{Lu})/u);

function matchPhrase(
  { name, keywords = [], description }: SearchableItem,
  query: Phrase,
): SearchMatch {
  const byName = similarity(phraseOf(name), query);
  let best: SearchMatch = { score: byName };
  for (const keyword of keywords) {
    const score = KEYWORD_WEIGHT * similarity(phraseOf(keyword), query);
    if (score > best.score)
      best = byName > 0 ? { score } : { score, reason: `Keyword: ${keyword}` };
  }
  if (best.score > 0) return best;
  const reason = sentencesOf(description).find((each) => similarity(phraseOf(each), query) > 0);
  return reason === undefined ? NO_MATCH : { score: DESCRIPTION_SCORE, reason };
}

function matchScattered(
  { name, keywords = [], description = '' }: SearchableItem,
  query: Phrase,
): SearchMatch {
  const phrases = [name, ...keywords, description].map(phraseOf);
  const words = tokenize(query.normalized);
  // A query with a number is a reference. "Table 1" must not match an item that has "table" and "1"
  // in different places.
  if (words.some((word) => NUMBER_PATTERN.test(word))) return NO_MATCH;
  const found = words.filter((word) => phrases.some((phrase) => containsPrefix(phrase, word)));
  const fraction = found.length / words.length;
  const named = [...new Set(found)].filter((word) => !FUNCTION_WORDS.has(word));
  return fraction > 0.5 && named.length > 0
    ? { score: SCATTERED_WEIGHT * fraction, reason: `Mentions: ${named.join(', ')}` }
    : NO_MATCH;
}

/**
 * Scores an item against a query. Tries the query as typed, then without stop words, then by a
 * majority of its words.
 */
export function matchQuery(item: SearchableItem, input: string): SearchMatch {
  const query = parsePhrase(input);
  const asTyped = matchPhrase(item, query);
  if (asTyped.score > 0) return asTyped;
  const contentWords = tokenize(query.normalized).filter((word) => !STOP_WORDS.has(word));
  if (contentWords.length === 0) return NO_MATCH;
  const core = parsePhrase(contentWords.join(' '));
  const match = matchPhrase(item, core);
  return match.score > 0
    ? { ...match, score: WITHOUT_STOP_WORDS_WEIGHT * match.score }
    : matchScattered(item, core);
}

/** A query that matches a name or a keyword scores at least this, even without its stop words. */
const MIN_DIRECT_SCORE = 0.7;

export const isDirectMatch = (item: SearchableItem | undefined, query: string): boolean =>
  item !== undefined && matchQuery(item, query).score >= MIN_DIRECT_SCORE;

export const isDescriptionMatch = (item: SearchableItem, query: string): boolean =>
  matchQuery(item, query).score === DESCRIPTION_SCORE;

/** An item whose name or keyword is in a text. */
export interface Mention<Item> {
  readonly item: Item;
  readonly phrase: string;
  /** The index of the phrase's first word in the text. */
  readonly start: number;
  /** True if the phrase is one lowercase word, which the text may use in another sense. */
  readonly isWeak: boolean;
}

/** Unlike a query, a text can have any punctuation, and its hyphens separate words. */
const wordsOf = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replace(/\bfail-over/g, 'failover')
    .match(/[\p{L}\d]+(?:[+/][\p{L}\d]+)*/gu) ?? [];

/** Returns each place where `words` has the phrase, as a range of their indexes. */
function findPhrase(words: readonly string[], phrase: string) {
  const wanted = wordsOf(phrase);
  // A bare number in a sentence is more likely an LSN than an error number.
  if (wanted.every((word) => NUMBER_PATTERN.test(word))) return [];
  return words.flatMap((_, start) =>
    wanted.every((word, i) => [word, `${word}s`, `${word}es`].includes(words[start + i] ?? ''))
      ? { start, end: start + wanted.length }
      : [],
  );
}

/** The beginning of a longer text is enough to find its subject. */
const MAX_TEXT_WORDS = 300;

/**
 * Returns the items that a text names, in the order of the text. A phrase inside a longer one, such as
 * "volume" in "volume durable LSN", does not count. An item appears once for each mention.
 */
export function findMentions<Item extends SearchableItem>(
  items: readonly Item[],
  text: string,
): readonly Mention<Item>[] {
  const words = wordsOf(text).slice(0, MAX_TEXT_WORDS);
  const found = items.flatMap((item) =>
    [item.name, ...(item.keywords ?? [])].flatMap((phrase) =>
      findPhrase(words, phrase).map(({ start, end }) => {
        const isWeak = end - start === 1 && phrase === phrase.toLowerCase();
        return { item, phrase, isWeak, start, end };
      }),
    ),
  );
  const lengthOf = ({ start, end }: (typeof found)[number]): number => end - start;
  return found
    .filter(
      (one) =>
        !found.some(
          (other) =>
            other.start <= one.start && other.end >= one.end && lengthOf(other) > lengthOf(one),
        ),
    )
    .toSorted((a, b) => a.start - b.start);
}
