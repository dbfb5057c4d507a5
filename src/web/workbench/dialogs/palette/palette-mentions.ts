/**
 * Finds the entries that a sentence mentions. A sentence from an exercise has too many other words to
 * match an entry, so the match runs the other way: an entry's name or keyword must be in the sentence.
 */
import { GLOSSARY, isTermKey, type TermKey } from '../../../../lessons/glossary/glossary.ts';
import type { PracticeName } from '../../../../lessons/names.ts';
import { findEntry, type PaletteEntry, uniqueEntries } from './palette-entries.ts';
import { findMentions, type Mention } from './palette-score.ts';

/** Only entries that explain something are offered, because a sentence is not a command. */
const EXPLANATION_ID = /^(?:word|question|chapter|incident|system|page lab) |^paper sigmod/;

/** Almost every sentence about Aurora has these terms, so they say little about its subject. */
const COMMON_TERMS: readonly TermKey[] = [
  ...(['instance', 'writer', 'replica', 'node', 'AZ', 'segment', 'PG', 'volume'] as const),
  ...(['page', 'redo record', 'LSN', 'batch', 'acknowledgement'] as const),
];

const termOf = ({ id }: PaletteEntry): TermKey | undefined =>
  [id.replace(/^word /, '')].find((key): key is TermKey => key !== id && isTermKey(key));

const isCommon = (entry: PaletteEntry): boolean =>
  COMMON_TERMS.some((term) => term === termOf(entry));

/** The kinds of exercise that practice sets. The first one whose phrases are all present wins. */
const EXERCISES: readonly (readonly [name: PracticeName, ...phrases: RegExp[]])[] = [
  [
    'practice-recovery',
    /\b(?:recover|crash|new writer)/i,
    /\b(?:transactions?|commits?|records?|SCLs?|VCL|VDL)\b.*\b(?:surviv|truncat|annul|discard|kept|lost)|\b(?:SCLs?|VCL|VDL)\b/i,
  ],
  ['practice-vdl', /\b(?:SCL|PGCL|VCL|VDL|CPL)s?\b|\b(?:complete|durable) LSN|consistency point/i],
  ['practice-page', /\b(?:page|row)\b/i, /\bread point|\bas of\b|\bat LSN\b|\breconstruct/i],
  [
    'practice-quorum',
    /\b(?:nodes?|segments?|copies|AZs?|zones?|[ABC][12]|V[rw])\b/i,
    /\b(?:fail(?:s|ed|ures?)?|(?<!slow )down|los[et]s?|losing|dies?|unavailable|unreachable)\b/i,
    /\b(?:writes?|reads?|commit|quorum|tolerate|survive)/i,
  ],
];

/** Returns the ID of the lesson that a term's definition links to. */
const lessonIdOf = (term: TermKey): string =>
  GLOSSARY[term].demoLink.replace(/^#q=/, 'question ').replace(/^#ch=(\w+).*/, 'chapter $1');

const toEntry = ({ item, phrase }: Mention<PaletteEntry>): PaletteEntry => ({
  ...item,
  matchReason: item.name.startsWith(phrase) ? undefined : `Keyword: ${phrase}`,
});

/** A long exercise has many terms, which must not push its lessons out of sight. */
const MAX_LEADING_MENTIONS = 3;

/** `main` has the specific terms of the sentence, then the practice and the lessons for them. */
export function findMentionedEntries(query: string, entries: readonly PaletteEntry[]) {
  const explanations = entries.filter(({ id }) => EXPLANATION_ID.test(id));
  // The definitions come before the lessons that have the same terms as keywords.
  const mentions = findMentions(explanations, query).toSorted(
    (a, b) => Number(!termOf(a.item)) - Number(!termOf(b.item)),
  );
  const common = mentions.filter(({ item }) => isCommon(item)).map(({ start }) => start);
  const all = mentions.map(toEntry);
  const specific = mentions
    .filter(({ start, isWeak }) => !isWeak && !common.includes(start))
    .map(toEntry);
  const leading = uniqueEntries(specific).slice(0, MAX_LEADING_MENTIONS);
  const lessonsOf = (terms: readonly PaletteEntry[]): readonly PaletteEntry[] =>
    terms.flatMap((entry) => {
      const term = termOf(entry);
      return (term && findEntry(entries, lessonIdOf(term), `Explains: ${entry.name}`)) ?? [];
    });
  const [practice] = EXERCISES.find(([, ...each]) => each.every((one) => one.test(query))) ?? [];
  const problems = findEntry(entries, practice, 'Problems of this kind');
  return {
    main: [...leading, problems, ...lessonsOf(leading)],
    others: [...specific, ...all, ...lessonsOf(all)],
  };
}

/** Lessons and the papers' claims are described in sentences, which a query can resemble. */
const LESSON_ID = /^(?:question|chapter) |^paper sigmod/;
const FILLER = new Set(
  `the and for from that this with what when where which why how does not has have are was can its one than then
  into only each any all ever many much aurora explain describe`.split(/\s+/),
);
const MIN_SHARED_WORDS = 2;
const MAX_SIMILAR_LESSONS = 3;

/** Drops common endings, so that "commits" and "committed" are the same word. */
const stemsOf = (text: string): ReadonlySet<string> =>
  new Set(
    (text.toLowerCase().match(/\p{L}{3,}/gu) ?? [])
      .filter((word) => !FILLER.has(word))
      .map((word) => word.replace(/(?<=.{3})(?:(?<=t)t)?(?:ing|e[ds]|[es])$/, '')),
  );

/** Returns the lessons that share the most words with a sentence. A rare word counts for more. */
export function findSimilarLessons(
  query: string,
  entries: readonly PaletteEntry[],
): readonly PaletteEntry[] {
  const wanted = stemsOf(query);
  const lessons = entries
    .filter(({ id }) => LESSON_ID.test(id))
    .map((entry) => {
      const stems = stemsOf(`${entry.name} ${entry.description ?? ''}`);
      return { entry, shared: [...stems].filter((stem) => wanted.has(stem)), size: stems.size };
    });
  const rarityOf = (stem: string): number =>
    Math.log(lessons.length / lessons.filter(({ shared }) => shared.includes(stem)).length);
  return lessons
    .filter(({ shared }) => shared.length >= MIN_SHARED_WORDS)
    .map(({ entry, shared, size }) => ({
      entry: { ...entry, matchReason: 'On a similar subject' },
      score: shared.reduce((sum, stem) => sum + rarityOf(stem), 0) / Math.sqrt(size),
    }))
    .toSorted((a, b) => b.score - a.score)
    .slice(0, MAX_SIMILAR_LESSONS)
    .map(({ entry }) => entry);
}
