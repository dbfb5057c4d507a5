/**
 * Decides whether a tour's Forward or Back key belongs to the lesson on screen. Forward leads up to a
 * lesson's question, and finishes a lesson that the reader has started. An unanswered question does
 * not hold the tour up.
 */

import { questionAfterMoment } from '../../lessons/released/restore.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import type { TourPlayer, TourState } from '../tours/tour-player.ts';
import { previewLink } from '../url/screen-keys.ts';
import type { LessonPlayer } from './lesson-player.ts';
import type { LessonDeps } from './question-lesson.ts';

interface TourStepDeps extends Pick<LessonDeps, 'store' | 'questions' | 'practice'> {
  readonly links: { readonly tours: TourPlayer };
  readonly lessons: LessonPlayer;
}

const linkAt = ({ tour, index }: TourState, offset = 0): string =>
  tour.moments[index + offset]?.link ?? '';

const questionAhead = (state: TourState, { store }: TourStepDeps) =>
  store.getState().screen.kind === 'first' ? questionAfterMoment(linkAt(state)) : null;

/**
 * True if Forward opens the solution of a practice problem. It does so only in presentation mode,
 * and only if the tour's next moment is not about the same problem.
 */
function startsSolution(state: TourState, { store }: TourStepDeps): boolean {
  const staysOnProblem = `${linkAt(state, 1)}&`.startsWith(`${linkAt(state)}&`);
  return store.getState().presenting && !staysOnProblem;
}

/** The lesson on the VDL runs to its end, unless the author chose this moment from within it. */
const takesStepOfLog = (state: TourState, { lessons }: TourStepDeps): boolean =>
  lessons.progress() !== 'finished' && (linkAt(state) === '#q=vdl' || state.phase === 'exploring');

/** True if Forward takes a step in the lesson, and false if it moves the tour. */
export function lessonTakesForward(deps: TourStepDeps): boolean {
  const { links, lessons, store, questions, practice } = deps;
  const state = links.tours.state.getState();
  if (!state || store.getState().course !== null) return false;
  if (lessons.isOnSandbox()) return questionAhead(state, deps) !== null;
  if (practice.current()?.step === 0) return startsSolution(state, deps);
  if (lessons.log.editor()?.state().step) return takesStepOfLog(state, deps);
  const progress = lessons.isAtFollowUp() ? 'under way' : lessons.progress();
  if (progress === 'asking' || progress === 'finished') return false;
  const startsLesson = /^#(?:q|ch)=/.test(linkAt(state)) && questions.guide.isGuiding();
  if (startsLesson || state.phase === 'exploring') return true;
  // The author chose this moment from within the lesson, and the next one may continue it.
  const next = previewLink(linkAt(state, 1)).screen;
  return progress === 'introducing' && !deepEqual(next, store.getState().screen);
}

/** Back retraces the reader's own steps in a lesson. */
function stepBack(state: TourState, { lessons, questions, practice }: TourStepDeps): boolean {
  if (lessons.isOnSandbox()) return false;
  const hasSteps =
    questions.guide.isGuiding() || practice.current() || lessons.progress() === 'under way';
  return state.phase === 'exploring' && Boolean(hasSteps) && lessons.previous();
}

/** Gives the key to the lesson on screen if it needs it. Returns false if the tour should move instead. */
export function stepLesson(deps: TourStepDeps, direction: 1 | -1): boolean {
  const state = deps.links.tours.state.getState();
  if (!state) return false;
  if (direction === -1) return stepBack(state, deps);
  if (!lessonTakesForward(deps)) return false;
  const question = deps.lessons.isOnSandbox() && questionAhead(state, deps);
  if (!question) return deps.lessons.next();
  void deps.questions.open(question, true);
  return true;
}
