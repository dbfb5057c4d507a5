import { INCIDENT_NAMES, type IncidentName } from '../incidents/names.ts';

/** The names of the twelve questions as they appear in URLs, in display order. */
const QUESTION_NAMES = [
  ...(['copies', 'write', 'page', 'reader', 'writer', 'zone'] as const),
  ...(['repair', 'growth', 'row', 'mysql', 'odds', 'three'] as const),
] as const;

export type QuestionName = (typeof QUESTION_NAMES)[number];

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

/** A screen for operators: the list of incidents, one incident, or the failover drill. */
export type OperationsScreenName = 'incidents' | IncidentName | 'drill';

/**
 * A screen that `#q=` can name. The question sequence consists of the twelve questions, the summary
 * of all answers (`answers`), and the sandbox (`own`). The screens for operators are not part of it.
 */
export type QuestionScreenName =
  | QuestionName
  | 'quorum'
  | 'answers'
  | 'own'
  | 'course'
  | PracticeName
  | OperationsScreenName;

export const isIncidentName = (name: unknown): name is IncidentName =>
  INCIDENT_NAMES.some((each) => each === name);

export const isOperationsScreen = (name: unknown): name is OperationsScreenName =>
  name === 'incidents' || name === 'drill' || isIncidentName(name);

const SCREEN_ORDER: readonly QuestionScreenName[] = [...QUESTION_NAMES, 'answers', 'own'];

/** The first screen (`copies`) asks nothing, so question 1 has a second screen for its lesson. */
export const lessonScreenOf = (name: QuestionScreenName): QuestionScreenName =>
  name === 'copies' ? 'quorum' : name;

/** The inverse of `lessonScreenOf`. */
export const questionOf = (name: QuestionScreenName): QuestionScreenName =>
  name === 'quorum' ? 'copies' : name;

/** Returns the question's 1-based number, or null if the screen is not a question. */
export function questionNumber(name: QuestionScreenName): number | null {
  const number = SCREEN_ORDER.indexOf(questionOf(name)) + 1;
  return number === 0 || number > QUESTION_NAMES.length ? null : number;
}

/** Returns the URL fragment that opens a screen from its start. */
export const questionFragment = (name: QuestionScreenName): string => `#q=${name}`;

/** Parses a screen name or a question number. Returns null if `text` is neither. */
export const parseQuestionScreenName = (text: unknown): QuestionScreenName | null =>
  SCREEN_ORDER.find((name) => name === text || `${questionNumber(name) ?? ''}` === text) ??
  (text === 'course' || text === 'quorum' || isOperationsScreen(text) || isPracticeName(text)
    ? text
    : null);

/**
 * Returns the next screen if `direction` is 1, or the previous one if it is -1. Returns null at
 * either end of the sequence.
 */
export const adjacentQuestionScreen = (
  name: QuestionScreenName,
  direction: 1 | -1,
): QuestionScreenName | null =>
  SCREEN_ORDER.map(lessonScreenOf)[SCREEN_ORDER.indexOf(questionOf(name)) + direction] ?? null;
