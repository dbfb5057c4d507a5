/**
 * The table of contents of the lessons.
 *
 * The story is a guided tour of Aurora, made of `chapters/`. Each chapter is a list of `steps/`
 * that act on a simulated run and finish when one of the `conditions/` holds. The `puzzles/` are
 * listed as chapter 15. The appendixes come from `articles/` (misconceptions), `papers/` and
 * `glossary/`.
 */
import { formatCount } from '../text/format.ts';
import { MISCONCEPTIONS } from './articles/misconceptions.ts';
import { chapterNumberOf, PUZZLES_CHAPTER_ID } from './chapters/chapter-number.ts';
import { PUZZLES } from './puzzles/puzzles.ts';
import type { Chapter } from './steps/step.ts';

/** The entry for the puzzles, which are listed in the table of contents like a chapter. */
export const PUZZLES_CHAPTER = {
  id: PUZZLES_CHAPTER_ID,
  title: 'Puzzles',
  question: 'Can you break the cluster, or fix it, on your own?',
} as const;

/** Returns the chapters and the puzzles entry, sorted by chapter number. */
export const chaptersWithPuzzles = (
  chapters: readonly Chapter[],
): readonly (Chapter | typeof PUZZLES_CHAPTER)[] =>
  [...chapters, PUZZLES_CHAPTER].toSorted((a, b) => chapterNumberOf(a) - chapterNumberOf(b));

/**
 * Returns a phrase that gives the number of chapters, their total duration and the number of
 * puzzles.
 */
export function describeStoryLength(chapters: readonly Chapter[]): string {
  const minutes = chapters.reduce((sum, chapter) => sum + chapter.minutes, 0);
  return `${formatCount(chapters.length, 'chapter')} (about ${formatCount(minutes, 'minute')}) and ${formatCount(PUZZLES.length, 'puzzle')}`;
}

/** The titles of the appendixes that follow the chapters. */
export const APPENDIX_TITLES = {
  read: 'Common misconceptions',
  papers: 'Guide to the papers',
  glossary: 'Glossary',
} as const;

export const MISCONCEPTIONS_INTRO = `${MISCONCEPTIONS.length} claims about Aurora that are false or only partly true, each with the facts and a run that shows them.`;
