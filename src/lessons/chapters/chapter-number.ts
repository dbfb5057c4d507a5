import type { Chapter } from '../steps/step.ts';

/** The ID that positions the puzzles among the chapters. */
export const PUZZLES_CHAPTER_ID = 's15';

/** Returns the chapter number shown to the reader, such as 5 for `s05`. */
export const chapterNumberOf = ({ id }: Pick<Chapter, 'id'>): number => Number(id.slice(1));
