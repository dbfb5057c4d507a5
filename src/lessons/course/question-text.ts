import type { QuestionRow } from '../kit/question-row.ts';
import type { LessonName } from '../names.ts';
import { QUESTIONS } from './order.ts';
import { findDepth } from './outline.ts';

export const questionRowOf = (name: LessonName): QuestionRow | undefined =>
  QUESTIONS.find((row) => row.name === name);

export function questionScreenTitle(name: LessonName): string {
  if (name === 'answers') return 'The answers';
  if (name === 'log') return 'Your own log';
  if (name === 'lose') return 'Try to lose a committed write';
  if (name === 'own') return 'Try your own';
  return findDepth(name)?.title ?? questionRowOf(name)?.question ?? '';
}
