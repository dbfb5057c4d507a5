/** The titles of the transcript's sections that follow the lessons. */
import { MISCONCEPTIONS } from '../articles/misconceptions.ts';
import { PUZZLES_CHAPTER_ID } from '../names.ts';

/** The entry for the puzzles, which are listed in the table of contents like a chapter. */
export const PUZZLES_CHAPTER = {
  id: PUZZLES_CHAPTER_ID,
  title: 'Puzzles',
  question: 'Can you break the cluster, or fix it, on your own?',
} as const;

export const APPENDIX_TITLES = {
  read: 'Common misconceptions',
  papers: 'Guide to the papers',
  glossary: 'Glossary',
} as const;

export const MISCONCEPTIONS_INTRO = `${MISCONCEPTIONS.length} claims about Aurora that are false or only partly true, each with the facts and a run that shows them.`;
