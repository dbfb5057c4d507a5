/**
 * The course is the twelve questions. Every chapter, puzzle and kind of practice belongs to the
 * question that it deepens. This file holds only their IDs, so any screen can import it cheaply.
 */
import { formatCount } from '../../text/format.ts';
import { PRACTICE_QUESTIONS } from '../practice/titles.ts';
import {
  type LessonName,
  PRACTICE_NAMES,
  type PracticeName,
  type QuestionName,
  questionOf,
} from '../questions/names.ts';

/** A question with the IDs of its chapters and puzzles, in reading order. */
export interface CourseUnit {
  readonly question: QuestionName;
  readonly chapters: readonly string[];
  readonly puzzles: readonly string[];
}

interface CoursePart {
  readonly title: string;
  readonly units: readonly CourseUnit[];
}

export const COURSE_PARTS: readonly CoursePart[] = [
  {
    title: 'Writes and reads',
    units: [
      { question: 'copies', chapters: ['s00', 's05'], puzzles: ['stop-commits'] },
      { question: 'write', chapters: ['s02', 's06', 's17'], puzzles: ['without-the-writer'] },
      { question: 'page', chapters: ['s04', 's07', 's16'], puzzles: [] },
      { question: 'reader', chapters: ['s08'], puzzles: ['late-replica'] },
    ],
  },
  {
    title: 'Failures',
    units: [
      { question: 'writer', chapters: ['s11', 's12'], puzzles: ['three-records'] },
      { question: 'zone', chapters: ['s09'], puzzles: [] },
      { question: 'repair', chapters: ['s10', 's19'], puzzles: ['without-the-zone'] },
    ],
  },
  {
    title: 'The volume',
    units: [
      { question: 'growth', chapters: ['s13'], puzzles: [] },
      { question: 'row', chapters: ['s01', 's03'], puzzles: [] },
    ],
  },
  {
    title: 'Why this design',
    units: [
      { question: 'mysql', chapters: ['s14'], puzzles: ['two-slow-nodes'] },
      { question: 'odds', chapters: [], puzzles: [] },
      { question: 'three', chapters: ['s18'], puzzles: [] },
    ],
  },
];

export const COURSE_UNITS: readonly CourseUnit[] = COURSE_PARTS.flatMap(({ units }) => units);

export const COURSE_TITLE = `Aurora’s storage in ${COURSE_UNITS.length} questions`;

export const unitOf = (name: LessonName): CourseUnit | undefined =>
  COURSE_UNITS.find(({ question }) => question === questionOf(name));

export const practiceOf = ({ question }: CourseUnit): PracticeName | undefined =>
  PRACTICE_NAMES.find((name) => PRACTICE_QUESTIONS[name].includes(question));

/** Returns the question to which a chapter or a puzzle belongs. */
export function questionOfLesson(id: string): QuestionName {
  const unit = COURSE_UNITS.find((each) => [...each.chapters, ...each.puzzles].includes(id));
  if (!unit) throw new Error(`the course has no lesson “${id}”`);
  return unit.question;
}

/** Returns a label such as “2 chapters, 1 puzzle”. */
export const countLessons = ({ chapters, puzzles }: CourseUnit): string =>
  formatCount(chapters.length, 'chapter') +
  (puzzles.length > 0 ? `, ${formatCount(puzzles.length, 'puzzle')}` : '');
