/**
 * Translates the names of earlier releases where links and stored data enter, so that all other code
 * has one name for each screen. Question 1 was the first screen until it got a screen of its own, so
 * `1` and `copies` mean the first screen in an address, and `quorum` in a list of questions.
 */

import { formatStepRef, parseStepRef, type StepName } from '../chapters/model/step-ref.ts';
import { isScreenName, type LessonName, type QuestionName } from '../names.ts';
import { currentStepRef } from './removed-steps.ts';

/** Links name these questions by number, starting at 1, so the order must never change. */
export const NUMBERED_QUESTIONS: readonly QuestionName[] = [
  'quorum',
  'write',
  'page',
  'reader',
  'writer',
  'zone',
  'repair',
  'growth',
  'row',
  'mysql',
  'odds',
  'three',
  'only-log',
  'failures',
  'sooner',
  'failover',
];

export const questionNumber = (name: LessonName): number | null =>
  (NUMBERED_QUESTIONS as readonly LessonName[]).indexOf(name) + 1 || null;

/** The address of question 1. It opens the first screen with the run that it was published with. */
export const QUESTION_ONE_FRAGMENT = '#q=copies';

export const isQuestionOneLink = (fragment: string): boolean =>
  fragment === '#q=1' || fragment === QUESTION_ONE_FRAGMENT;

const isQuestionOne = (name: unknown): boolean => name === '1' || name === 'copies';

/** Reads a name from stored progress or a link's `list`. Returns null if no release had it. */
export function restoreQuestionName(name: unknown): LessonName | null {
  if (isScreenName(name)) return name;
  if (isQuestionOne(name)) return 'quorum';
  return NUMBERED_QUESTIONS.find((_, i) => `${i + 1}` === name) ?? null;
}

/** Reads the value of a link's `q`. Returns null if no release had it. */
export const restoreScreenName = (name: unknown): LessonName | null =>
  isQuestionOne(name) ? 'your-write' : restoreQuestionName(name);

/** Reads a link's `ch` or a stored step. A removed step leads to its successor. */
export function restoreStepName(name: unknown): StepName | null {
  const step = parseStepRef(name);
  return step && formatStepRef(currentStepRef(step));
}

/** The inverse of `restoreQuestionName`, for output that must stay as it was released. */
export const publishedName = (name: LessonName): string => (name === 'quorum' ? 'copies' : name);
