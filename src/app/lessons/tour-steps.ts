/**
 * Decides whether a tour's Forward or Back key belongs to the lesson on screen. Forward leads up to a
 * lesson's question, and finishes a lesson that the reader has started. An unanswered question does
 * not hold the tour up. While presenting, a detour keeps both keys until it returns to its moment.
 */

import { questionAfterMoment } from '../../lessons/released/restore.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { TourPlayer, TourState } from '../tours/tour-player.ts';
import { previewLink } from '../url/screen-keys.ts';
import type { LessonPlayer } from './lesson-player.ts';
import type { LessonDeps } from './question-lesson.ts';

interface TourStepDeps extends Pick<LessonDeps, 'store' | 'questions' | 'practice'> {
  readonly links: { readonly tours: TourPlayer };
  readonly lessons: LessonPlayer;
  readonly playing: PlayerHandle;
  /** Skips the wait of a failover that the sandbox is showing. Returns false if there is none. */
  skipWait?(): boolean;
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

const isPresentingDetour = ({ links, store }: TourStepDeps): boolean =>
  links.tours.isOnDetour.getState() &&
  store.getState().presenting &&
  store.getState().course === null;

/** These actions start another request or leave the steps, so a detour ends before them. */
const STEPPER_EXITS: readonly (string | undefined)[] = ['write', 'resume', 'return', 'coalesce'];

/** Takes the next step of a detour's answer, which reveals a prediction too. Returns false at its end. */
function continueAnswer({ lessons, playing: { stepper }, skipWait }: TourStepDeps): boolean {
  if (!lessons.isOnSandbox()) return lessons.progress() !== 'finished' && lessons.next();
  if (!stepper.hasSteps()) return skipWait?.() ?? false;
  const isAtEnd =
    !stepper.replay &&
    !stepper.isSeeking() &&
    STEPPER_EXITS.includes(stepper.loaded?.nextAction().kind);
  return !isAtEnd && lessons.next();
}

function stepDetour(deps: TourStepDeps, direction: 1 | -1): true {
  const { lessons, questions, practice, links } = deps;
  const canGoBack =
    !lessons.isOnSandbox() && (questions.guide.canGoBack() || !!practice.current()?.step);
  const hasStepped = direction === 1 ? continueAnswer(deps) : canGoBack && lessons.previous();
  if (!hasStepped) links.tours.returnToMoment();
  return true;
}

/** True if Forward takes a step in the lesson, and false if it moves the tour. */
export function lessonTakesForward(deps: TourStepDeps): boolean {
  const state = deps.links.tours.state.getState();
  if (!state || deps.store.getState().course !== null) return false;
  return isPresentingDetour(deps) || hasStepAhead(state, deps);
}

function hasStepAhead(state: TourState, deps: TourStepDeps): boolean {
  const { lessons, store, questions, practice } = deps;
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
  if (isPresentingDetour(deps)) return stepDetour(deps, direction);
  if (direction === -1) return stepBack(state, deps);
  if (!lessonTakesForward(deps)) return false;
  const question = deps.lessons.isOnSandbox() && questionAhead(state, deps);
  if (!question) return deps.lessons.next();
  void deps.questions.open(question, true);
  return true;
}
