import { deepEqual } from '../../../base/json-values.ts';
import type { Question, QuestionOpening } from '../../../lessons/kit/question.ts';
import { sixCopiesRun } from '../../../lessons/kit/six-copies-run.ts';
import {
  isLogScreen,
  isOperationsScreen,
  type LessonName,
  lessonKindOf,
} from '../../../lessons/names.ts';
import {
  HOME_OPENING,
  SANDBOX_OPENING,
  TERABYTE_OPENING,
} from '../../../lessons/story/your-write/openings.ts';
import type { Run } from '../../../scenario/run.ts';

/** The sandbox, the zoom levels, the puzzles and the incidents are not guided. */
export const isGuided = (question: Question | null): boolean =>
  Boolean(question?.prediction ?? question?.isGuided);

/**
 * Counts the leading interventions of a run that come from the question's own setup rather than
 * from the user.
 */
export function countPresetInterventions(run: Run, question: Question | null): number {
  const { interventions } = run;
  const preset = question?.opening(run)?.run.interventions ?? [];
  const firstDifference = preset.findIndex((each, i) => !deepEqual(each, interventions[i]));
  return firstDifference < 0 ? preset.length : firstDifference;
}

/** What `#q=own` opens. It has no workload, so all activity comes from the user. */
export const sqlOpening = (): QuestionOpening => ({
  run: sixCopiesRun({ replicas: 2, workload: { on: false } }),
  at: { timeUs: 1_000, n: 0 },
  rateUs: 500,
});

/**
 * A paused run for the screens that show none. It gives them their own entry in the browser's
 * history, and it has no deployment, which a link to `drill` would play.
 */
export const IDLE_OPENING: QuestionOpening = { ...SANDBOX_OPENING, isLive: false };

/** Returns the runs of a screen that no `Question` opens, with the default first. */
export function screenOpenings(name: LessonName): readonly QuestionOpening[] {
  if (name === 'own') return [sqlOpening()];
  if (lessonKindOf(name) === 'first') return [HOME_OPENING, SANDBOX_OPENING, TERABYTE_OPENING];
  return isOperationsScreen(name) || isLogScreen(name) ? [IDLE_OPENING] : [];
}
