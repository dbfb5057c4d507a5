import type { StepName } from './chapters/model/step-ref.ts';
import { INCIDENT_NAMES, type IncidentName } from './incidents/names.ts';

/** The lessons whose folder exports a `Question`, and which have a row in the course. */
export const QUESTION_NAMES = [
  'quorum',
  'page',
  'reader',
  'writer',
  'row',
  'odds',
  'three',
  'only-log',
  'failures',
  'sooner',
  'failover',
] as const;

/** `your-write` is the first screen, where the story's first part is stepped. */
export type QuestionName = (typeof QUESTION_NAMES)[number] | 'your-write';

/** The kinds of practice problem as they appear in URLs, in display order. */
export const PRACTICE_NAMES = [
  'practice-quorum',
  'practice-vdl',
  'practice-page',
  'practice-recovery',
] as const;

export type PracticeName = (typeof PRACTICE_NAMES)[number];

export const isPracticeName = (name: unknown): name is PracticeName =>
  PRACTICE_NAMES.some((each) => each === name);

/** A screen with a log to edit: the reader's own, or the lesson on the VDL. */
export type LogScreenName = 'log' | 'vdl';

export const isLogScreen = (name: unknown): name is LogScreenName =>
  name === 'log' || name === 'vdl';

/** A screen for operators: the list of incidents, one incident, or the failover drill. */
export type OperationsScreenName = 'incidents' | IncidentName | 'drill';

/**
 * A screen that `#q=` can name, a chapter's step or a puzzle. `answers` is the story's ending, and
 * `own` is the sandbox with its SQL panel open.
 */
export type LessonName =
  | QuestionName
  | 'lose'
  | LogScreenName
  | 'answers'
  | 'own'
  | 'course'
  | PracticeName
  | OperationsScreenName
  | StepName;

export const isIncidentName = (name: unknown): name is IncidentName =>
  INCIDENT_NAMES.some((each) => each === name);

export const isOperationsScreen = (name: unknown): name is OperationsScreenName =>
  name === 'incidents' || name === 'drill' || isIncidentName(name);

/** Links and stored progress name a puzzle as a step of this chapter. */
export const PUZZLES_CHAPTER_ID = 's15';
export const PUZZLE_PREFIX = `${PUZZLES_CHAPTER_ID}.` as const;

export const isStepName = (name: string): name is StepName => /^s\d/.test(name);

export const LESSON_KINDS = [
  ...(['first', 'question', 'chapter', 'puzzle', 'practice', 'log', 'answers'] as const),
  ...(['incidents', 'incident', 'drill'] as const),
] as const;

export type LessonKind = (typeof LESSON_KINDS)[number];

export function lessonKindOf(name: LessonName): LessonKind {
  if (isStepName(name)) return name.startsWith(PUZZLES_CHAPTER_ID) ? 'puzzle' : 'chapter';
  // The course covers a screen. Without one, that is the first screen.
  if (name === 'your-write' || name === 'course') return 'first';
  if (name === 'answers' || name === 'incidents' || name === 'drill') return name;
  if (isPracticeName(name)) return 'practice';
  if (isLogScreen(name)) return 'log';
  return isIncidentName(name) ? 'incident' : 'question';
}

/** The screens that `#q=` can name, other than questions, practice and the operators' screens. */
const OTHER_SCREENS = ['course', 'your-write', 'lose', 'log', 'vdl', 'answers', 'own'] as const;

/** True for today's name of a screen that `#q=` can open. `released/restore.ts` reads earlier ones. */
export const isScreenName = (name: unknown): name is LessonName =>
  [...QUESTION_NAMES, ...OTHER_SCREENS].some((each) => each === name) ||
  isOperationsScreen(name) ||
  isPracticeName(name);

/** Opens the first screen with a run that never changes. */
export const FIXED_RUN_FRAGMENT = '#q=copies';

/** Opens the first screen with its 1 TB database. */
export const TERABYTE_FRAGMENT = '#q=terabyte';
