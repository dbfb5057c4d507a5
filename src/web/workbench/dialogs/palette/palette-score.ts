/** Matches a search query against an item. Only whole words and word prefixes match: no result beats a loose one. */

/** A keyword counts a little less than the name. */
const KEYWORD = 0.98;
/** A query without its filler words counts less than the query as typed. */
const WITHOUT_FILLERS = 0.9;
/** A match in the description counts less than any match in the name or keywords. */
const DESCRIPTION = 0.5;
/** More than half of the query's words, spread over all of an item's text. */
const SCATTERED = 0.45;

/** Words that people put around what they look for: "what is a page", "how does the failover work". */
const FILLERS = new Set(
  `a an the is are was do does did can i it me of to what what’s why how who which when where explain about work
  mean vs versus`.split(/\s+/),
);

/** A text as it is compared. */
interface Phrase {
  readonly normalized: string;
  readonly words: readonly string[];
}

/** Periods separate words, except in a section number such as 4.2.1. */
const tokenize = (text: string): readonly string[] =>
  text.split(/(?:[\s,:;()…·§]|\.(?!\d))+/).filter(Boolean);

/** "Fail-over?" and "failover" are one word; one with a hyphen counts by its parts, too. */
function read(text: string): Phrase {
  const lower = text
    .toLowerCase()
    .replace(/[?!“”"]/g, '')
    .replace(/'/g, '’')
    .replace(/\bfig\b\.? ?(?=\d)/, 'figure ')
    .trim();
  const normalized = lower.replace(/(?<=\p{L})-(?=\p{L})/gu, '');
  const parts = normalized === lower ? [] : tokenize(lower.replaceAll('-', ' '));
  return { normalized, words: [...tokenize(normalized), ...parts] };
}

/** Every item is compared again with each letter that is typed. */
const phraseCache = new Map<string, Phrase>();

function phraseOf(text: string): Phrase {
  const phrase = phraseCache.get(text) ?? read(text);
  phraseCache.set(text, phrase);
  return phrase;
}

/** Whether the word or its plural was typed. */
const isWord = (word: string, part: string): boolean =>
  word === part || (part.length > 3 && part === `${word}s`);

const NUMBER = /^[\d.]+$/;

/** Whether a word starts with what was typed so far. A number must match whole: Figure 1 is not Figure 11. */
const isBegun = (word: string, part: string): boolean =>
  (word.startsWith(part) && !NUMBER.test(part)) || isWord(word, part);

const has = ({ words }: Phrase, part: string): boolean => words.some((word) => isBegun(word, part));

/** The whole text, then its first word, then a beginning, then words of it in any order. */
function likeness(phrase: Phrase, query: Phrase): number {
  if (phrase.normalized === query.normalized) return 1;
  const parts = tokenize(query.normalized);
  if (parts.length === 0 || !parts.every((part) => has(phrase, part))) return 0;
  if (phrase.words[0] === query.normalized) return 0.95;
  return phrase.normalized.startsWith(query.normalized) ? 0.9 : 0.8;
}

/** The searchable text of an item. */
export interface Findable {
  readonly name: string;
  /** Keywords. */
  readonly others?: readonly string[] | undefined;
  /** A description. */
  readonly description?: string | undefined;
}

export interface Match {
  /** From 0 (no match) to 1. */
  readonly score: number;
  /** The keyword or sentence that matched; absent if the name shows why. */
  readonly reason?: string;
}

const NO_MATCH: Match = { score: 0 };

/** Whether whole words were typed, and each is in the item's name or keywords. */
export function isTyped({ name, others = [] }: Findable, typed: string): boolean {
  const called = [name, ...others].flatMap((each) => phraseOf(each).words);
  return read(typed).words.every((part) => called.some((word) => isWord(word, part)));
}

const sentencesOf = (text = ''): readonly string[] => text.split(/(?<=[.?!]) (?=\p{Lu})/u);

/** By name, else by keyword, else by one sentence of the description. */
function matchPhrase({ name, others = [], description }: Findable, query: Phrase): Match {
  const byName = likeness(phraseOf(name), query);
  let best: Match = { score: byName };
  for (const keyword of others) {
    const score = KEYWORD * likeness(phraseOf(keyword), query);
    if (score > best.score)
      best = byName > 0 ? { score } : { score, reason: `Keyword: ${keyword}` };
  }
  if (best.score > 0) return best;
  const reason = sentencesOf(description).find((each) => likeness(phraseOf(each), query) > 0);
  return reason === undefined ? NO_MATCH : { score: DESCRIPTION, reason };
}

function matchScattered({ name, others = [], description = '' }: Findable, query: Phrase): Match {
  const phrases = [name, ...others, description].map(phraseOf);
  const words = tokenize(query.normalized);
  // "Table 1" names one thing; "table" here and "1" there is no match.
  if (words.some((word) => NUMBER.test(word))) return NO_MATCH;
  const found = words.filter((word) => phrases.some((phrase) => has(phrase, word)));
  const share = found.length / words.length;
  return share > 0.5
    ? { score: SCATTERED * share, reason: `Mentions: ${found.join(', ')}` }
    : NO_MATCH;
}

/** How well an item matches the query as typed, else without its filler words, else by most of its words. */
export function matchOf(item: Findable, typed: string): Match {
  const query = read(typed);
  const asTyped = matchPhrase(item, query);
  if (asTyped.score > 0) return asTyped;
  const essential = tokenize(query.normalized).filter((word) => !FILLERS.has(word));
  if (essential.length === 0) return NO_MATCH;
  const core = read(essential.join(' '));
  const match = matchPhrase(item, core);
  return match.score > 0
    ? { ...match, score: WITHOUT_FILLERS * match.score }
    : matchScattered(item, core);
}
