/**
 * Decides whether a tour's Forward or Back key belongs to the lesson on screen. Forward leads up to a
 * lesson's question, and finishes a lesson that the reader has started. An unanswered question does
 * not hold the tour up. While presenting, a detour keeps both keys.
 */

import { deepEqual } from '../../base/json-values.ts';
import { questionAfterMoment } from '../../lessons/released/restore.ts';
import type { TourPlayer, TourState } from '../tours/tour-player.ts';
import { previewLink } from '../url/screen-keys.ts';
import type { LessonPlayer } from './lesson-player.ts';
import type { LessonDeps } from './question-lesson.ts';

interface TourStepDeps extends Pick<LessonDeps, 'store' | 'questions' | 'practice' | 'director'> {
  readonly links: { readonly tours: TourPlayer };
  readonly lessons: LessonPlayer;
}

const linkAt = ({ tour, index }: TourState, offset = 0): string =>
  tour.moments[index + offset]?.link ?? '';

/** A released tour's moment on the first screen may be followed by a question of its own. */
function questionAhead({ store, director, links }: TourStepDeps) {
  const [state, { screen, course }] = [links.tours.state.getState(), store.getState()];
  const isOnSandbox = screen.kind === 'first' && course === null && director.mode() !== 'teaching';
  return state && isOnSandbox ? questionAfterMoment(linkAt(state)) : null;
}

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

function hasStepAhead(state: TourState, deps: TourStepDeps): boolean {
  const { lessons, store, questions, practice } = deps;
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
const retracesStep = (state: TourState, { lessons, questions, practice }: TourStepDeps): boolean =>
  state.phase === 'exploring' &&
  (questions.guide.isGuiding() || !!practice.current() || lessons.progress() === 'under way');

const keepsDetour = ({ store }: TourStepDeps): boolean =>
  store.getState().presenting && store.getState().course === null;

/** True if Forward stays with the moment or its detour, and false if it opens the next moment. */
export const staysAtMoment = (deps: TourStepDeps): boolean =>
  (deps.director.tour() === 'detour' && keepsDetour(deps)) ||
  deps.director.lends(1) ||
  questionAhead(deps) !== null;

/** Tells the director how a tour shares the remote with lessons. */
export function castTourOfLessons(deps: TourStepDeps): void {
  const { director, store, questions, links } = deps;
  director.cast('tour', {
    keepsDetour: () => keepsDetour(deps),
    lends(direction) {
      const state = links.tours.state.getState();
      if (!state || director.mode() !== 'teaching') return false;
      if (direction === -1) return retracesStep(state, deps);
      return store.getState().course === null && hasStepAhead(state, deps);
    },
    move(direction) {
      const question = direction === 1 && questionAhead(deps);
      return question ? questions.open(question, true) : links.tours.step(direction);
    },
  });
}
