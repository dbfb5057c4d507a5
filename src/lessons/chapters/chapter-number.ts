import type { Chapter } from '../steps/step.ts';

/** Where the puzzles stand among the chapters. */
export const PUZZLES_CHAPTER_ID = 's15';

/** The number that a chapter has for its readers; 15 is that of the puzzles. */
export const chapterNumberOf = ({ id }: Pick<Chapter, 'id'>): number => Number(id.slice(1));
