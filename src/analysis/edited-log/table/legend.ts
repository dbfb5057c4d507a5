/** Reads a legend, such as “Y = received, X = lost”, anywhere around a table. */
import { type Line, toSpaces } from './lines.ts';
import type { Meanings } from './marks.ts';
import { quote, TableError } from './problem.ts';
import { isMark } from './values.ts';

export const HELD =
  'held|holds?|has|have|got|received?|present|stored|ack(?:ed|nowledged)?|written|persisted|arrived|delivered|on disk';
const MISSING = 'missing|missed|lost|absent|gap|hole|lacks|dropped|failed|pending|in flight';
const SAYS_HELD = new RegExp(`\\b(${HELD}|yes|ok)\\b`, 'i');
const SAYS_MISSING = new RegExp(`\\b(${MISSING})\\b`, 'i');
const NEGATION = /\b(not?|never)\b|n['’]t\b/i;

const MARK = `(?<![^\\s(,;|])["'‘]?(?<mark>blank|empty|dot|dash|[^\\s,;|"'=:()])(?: cell)?["'’]?`;
const MEANS = '(?: *(?:=|→|->) *| (?:means|marks|indicates|denotes|shows|stands for) )';
const KEYWORD = `(?<meaning>(?:not )?(?:${HELD}|${MISSING}))`;
const CLAUSE_END = '\\s*(?:[,;|)"]|\\.(?!\\S)|$)';
const NEXT_ENTRY = `\\s+(?:blank|empty|\\S|"\\S")${MEANS}`;

/** These match “x = the node has it”, “lost = x”, and “x: lost” or “✓ held ✗ lost”. */
const ENTRIES = [
  `${MARK}${MEANS}(?<meaning>\\p{L}[^=]*?)(?=${CLAUSE_END}|${NEXT_ENTRY})`,
  `\\b${KEYWORD} *[=:] +${MARK}(?![^\\s,;|)])`,
  `${MARK}(?: *: *| - | is | +)${KEYWORD}(?=${CLAUSE_END}|\\s+\\S:? )`,
].map((source) => new RegExp(source, 'giu'));

/** This line confirms that a column of copies counts those that exist, whatever a title says. */
export const COPIES_ARE_HELD = 'copies = held';

const SPELLED_MARKS: Readonly<Record<string, string>> = {
  blank: '',
  empty: '',
  dot: '.',
  dash: '-',
};

function meansHeld(meaning: string): boolean | undefined {
  if (SAYS_MISSING.test(meaning)) return NEGATION.test(meaning) ? undefined : false;
  if (NEGATION.test(meaning)) return false;
  return SAYS_HELD.test(meaning) || undefined;
}

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[^\s,;|"]+/g) ?? [];

function splitEntries(text: string, canBeMark: (word: string) => boolean) {
  const entries: (readonly [string, boolean])[] = [];
  let rest = text;
  for (const pattern of ENTRIES)
    for (const { 0: entry, groups } of rest.matchAll(pattern)) {
      const written = groups?.['mark']?.toLowerCase() ?? '';
      const mark = SPELLED_MARKS[written] ?? written;
      const isHeld = meansHeld(groups?.['meaning'] ?? '');
      if (isHeld === undefined || !canBeMark(mark)) continue;
      entries.push([mark, isHeld]);
      rest = rest.replace(entry, toSpaces);
    }
  return { entries, rest: rest.replace(/\([\s,;]*\)/, '') };
}

/** A row can end in a note that looks like a legend, as `501 x x x x x x lost` does. */
function isRow(text: string, rest: string): boolean {
  const hasDefinition = new RegExp(MEANS, 'i').test(text);
  return /\d/.test(rest) && (!hasDefinition || wordsOf(rest).filter(isMark).length > 2);
}

/** Returns the legend, and the lines without it. */
export function extractLegend(written: readonly Line[]): {
  legend: Meanings;
  lines: readonly Line[];
} {
  const legend = new Map<string, boolean>();
  const all = written.filter(({ text }) => wordsOf(text).join(' ') !== COPIES_ARE_HELD);
  if (all.length < written.length) legend.set(COPIES_ARE_HELD, true);
  const words = all.map(({ text }) => new Set(wordsOf(text)));
  const lines = all.flatMap((line, index) => {
    const isUsed = (word: string) => words.some((other, at) => at !== index && other.has(word));
    // Digits and the letters A to F name nodes, as in “B is missing”.
    const canBeMark = (word: string) => isMark(word) || (!/[\d#a-f]/.test(word) && isUsed(word));
    const { entries, rest } = splitEntries(line.text, canBeMark);
    if (entries.length === 0 || isRow(line.text, rest)) return [line];
    for (const [mark, isHeld] of entries) {
      if (legend.get(mark) === !isHeld)
        throw new TableError(line.number, `The legend gives ${quote(mark)} two meanings.`);
      legend.set(mark, isHeld);
    }
    const hasOtherText = /[\p{L}\d]/u.test(rest.replace(/\b(legend|key|where|and|an?)\b/gi, ''));
    // “* Missing” could also be a title with a bullet.
    if (/^\s*[-*+•] +\w+\s*$/.test(line.text)) return [line];
    return hasOtherText ? [{ ...line, text: rest }] : [];
  });
  return { legend, lines };
}
