import { formatCount } from '../text/format.ts';
import { MISCONCEPTIONS } from './articles/misconceptions.ts';
import { chapterNumberOf, PUZZLES_CHAPTER_ID } from './chapters/chapter-number.ts';
import { PUZZLES } from './puzzles/puzzles.ts';
import type { Chapter } from './steps/step.ts';

/** What stands in the place of a chapter where the puzzles are. */
export const PUZZLES_CHAPTER = {
  id: PUZZLES_CHAPTER_ID,
  title: 'Puzzles',
  question: 'Can you break the cluster, or fix it, on your own?',
} as const;

/** The chapters and, in their place among them, the puzzles. */
export const chaptersWithPuzzles = (
  chapters: readonly Chapter[],
): readonly (Chapter | typeof PUZZLES_CHAPTER)[] =>
  [...chapters, PUZZLES_CHAPTER].toSorted((a, b) => chapterNumberOf(a) - chapterNumberOf(b));

/** How much there is to read and to do, as part of a sentence. */
export function describeStoryLength(chapters: readonly Chapter[]): string {
  const minutes = chapters.reduce((sum, chapter) => sum + chapter.minutes, 0);
  return `${formatCount(chapters.length, 'chapter')} (about ${formatCount(minutes, 'minute')}) and ${formatCount(PUZZLES.length, 'puzzle')}`;
}

/** The lists that stand after the chapters, by their titles. */
export const APPENDIX_TITLES = {
  read: 'Common misconceptions',
  papers: 'Guide to the papers',
  glossary: 'Glossary',
} as const;

/** Introduces the list of misconceptions. */
export const MISCONCEPTIONS_INTRO = `${MISCONCEPTIONS.length} claims about Aurora that are false or only partly true, each with the facts and a run that shows them.`;
