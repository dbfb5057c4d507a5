import type { Question, QuestionAction } from '../../lessons/kit/question.ts';
import { type LessonName, PUZZLE_PREFIX } from '../../lessons/names.ts';
import { isFormerStepStart } from '../../lessons/released/link-keys.ts';
import { isRunOutdated } from '../../lessons/released/outdated-runs.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { formatPosition, parsePosition } from '../../scenario/position.ts';
import type { Run } from '../../scenario/run.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { cleanWord } from '../../text/word.ts';
import type { KeptWork } from '../keep/kept-work.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { PracticeController } from '../practice/practice-controller.ts';
import {
  type GuideState,
  guideStateFromLink,
  guideStateToLink,
  START_STATE,
} from '../questions/guide/guide-state.ts';
import { actionOf } from '../questions/guide/guide-step.ts';
import { unwrittenWord } from '../questions/opening/short-fragment.ts';
import { type LessonScreen, plainScreenFor } from '../store/navigation/screen.ts';
import { sliderStepsFromLink, sliderStepsToLink } from '../url/link-ui.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';
import { formatRoute, type RunRoute } from '../url/route.ts';
import { resetViewFor, type ShowRunDeps, showLinkProblem, showRun } from '../url/show-run.ts';
import type { Lesson, LessonPlace, LessonProgress } from './lesson.ts';

export interface LessonDeps
  extends ShowRunDeps,
    Pick<PlayerHandle, 'stepper' | 'word' | 'reducedMotion'> {
  readonly kept: KeptWork;
  readonly practice: PracticeController;
}

const JUST_SHOW_ME: QuestionAction = { label: 'Just show me', reveals: true };

/** Returns a message if the name is that of a chapter's step or a puzzle that does not exist. */
function describeUnknown({ kind, lesson }: LessonScreen, question: Question | null): string | null {
  if (question) return null;
  if (kind === 'puzzle') return `There is no puzzle “${lesson.slice(PUZZLE_PREFIX.length)}”.`;
  if (kind !== 'chapter') return null;
  return `The course has no ${lesson.includes('.') ? 'step' : 'chapter'} “${lesson}”.`;
}

function guideStateOf(route: RunRoute, question: Question | null): GuideState {
  const opening = route.screen.kind === 'chapter' && question?.opening();
  if (opening && isFormerStepStart(route, opening)) return START_STATE;
  return guideStateFromLink(route.ui, route.at ?? START_POSITION);
}

/** A lesson that the `QuestionController` runs: a question, a chapter's step, a puzzle or an incident. */
export class QuestionLesson implements Lesson {
  readonly #deps: LessonDeps;

  constructor(deps: LessonDeps) {
    this.#deps = deps;
  }

  open(route: LessonRoute): Promise<ShowRoute> {
    return route.kind === 'lesson' ? this.#openStart(route) : this.#openRun(route);
  }

  async #openStart(route: Extract<LessonRoute, { kind: 'lesson' }>): Promise<ShowRoute> {
    const { questions, store } = this.#deps;
    const { screen } = route;
    const question = await questions.load(screen.lesson);
    if (question === undefined) return null;
    const unknown = describeUnknown(screen, question);
    if (unknown) return () => this.#showUnknown(route, unknown);
    return () => {
      resetViewFor(route, store);
      void questions.start(screen.lesson, question, true);
    };
  }

  /** Without a known puzzle, the course lists them all. */
  #showUnknown(route: LessonRoute, message: string): void {
    const { openCourse, toast } = this.#deps.store.getState();
    if (route.screen.kind !== 'puzzle') showLinkProblem(message, formatRoute(route), this.#deps);
    else openCourse('puzzles');
    if (route.screen.lesson.startsWith(PUZZLE_PREFIX)) toast(message, { tone: 'problem' });
  }

  async #openRun(route: Extract<LessonRoute, { kind: 'run' }>): Promise<ShowRoute> {
    const { questions, store } = this.#deps;
    const { screen, run, ui } = route;
    const question = await questions.load(screen.lesson, run);
    const unknown = question === undefined ? null : describeUnknown(screen, question);
    if (question === undefined || unknown || question?.owns?.(run) === false)
      return () => {
        this.#resume({ ...route, screen: plainScreenFor(screen) }, null);
        if (unknown) store.getState().toast(unknown, { tone: 'problem' });
      };
    const { zoom } = ui;
    const restoreZoom =
      typeof zoom === 'string' ? await questions.zoom.loadLinked(zoom) : undefined;
    const lesson: LessonName = question?.chapter?.step ?? screen.lesson;
    return () => this.#resume({ ...route, screen: { ...screen, lesson } }, question, restoreZoom);
  }

  #resume(route: RunRoute, question: Question | null, afterSeek?: () => void): void {
    const sliderSteps = sliderStepsFromLink(route.ui);
    const guide = guideStateOf(route, question);
    const { word } = route.ui;
    if (typeof word === 'string') this.#deps.word.setState(cleanWord(word));
    showRun(route, this.#deps, {
      question,
      sliderSteps,
      guide,
      afterSeek: () => {
        afterSeek?.();
        this.#repeatLookahead(route, question);
      },
    });
  }

  #repeatLookahead({ ui }: RunRoute, question: Question | null): void {
    const { questions } = this.#deps;
    const from = parsePosition(`${ui['checked']}`);
    const lookahead = question?.lookahead;
    if (!lookahead || !from.ok || questions.question !== question) return;
    const moment = { ...questions.moment(), position: from.value };
    void questions.runAction({ label: 'Check', looksAhead: () => lookahead.start(moment) });
  }

  /** A file or the console API can replace the run with any other, such as that of an old link. */
  owns(run: Run): boolean {
    const { questions, store } = this.#deps;
    if (!questions.question) return true;
    const isOutdated = isRunOutdated({ q: store.getState().lesson }, run);
    return !isOutdated && questions.question.owns?.(run) !== false;
  }

  next(): boolean {
    const { guide } = this.#deps.questions;
    if (this.progress() === 'finished') return false;
    void guide.next(guide.mainAction());
    return true;
  }

  previous(): boolean {
    const { guide, undo, question } = this.#deps.questions;
    if (!question) return false;
    if (!guide.canGoBack()) return undo();
    void guide.back();
    return true;
  }

  choose(index: number): boolean {
    const { guide } = this.#deps.questions;
    const { prediction, caption, isHeld } = guide.step();
    const isOffered = prediction?.choices[index] !== undefined;
    const option = isHeld ? undefined : caption?.options?.[index];
    if (isOffered) void guide.choose(index);
    else if (option) void guide.next(option);
    return isOffered || option !== undefined;
  }

  progress(): LessonProgress {
    const { guide, question } = this.#deps.questions;
    if (!question) return 'finished';
    const step = guide.step();
    if (step.prediction || step.caption?.action?.reveals) return 'asking';
    if (step.isHeld) return 'under way';
    if (step.caption?.isAnswered || !actionOf(step, guide.isGuiding())) return 'finished';
    return guide.isAtStart() ? 'introducing' : 'under way';
  }

  place(): LessonPlace | null {
    const { questions, store, player } = this.#deps;
    const { guide, question } = questions;
    const { screen } = store.getState();
    if (!question || screen.kind === 'incident' || screen.kind === 'drill') return null;
    const step = guide.step();
    const action = step.prediction ? JUST_SHOW_ME : actionOf(step, guide.isGuiding());
    const isFinished = this.progress() === 'finished';
    return {
      ...this.#namedSteps(isFinished ? Infinity : step.index),
      nextLabel: isFinished ? null : (action?.label ?? null),
      reveals: !isFinished && action?.reveals === true,
      canGoBack: guide.canGoBack() || player.canUndo(),
    };
  }

  /** Each step of a chapter is a question of its own, so the bar names the chapter's steps. */
  #namedSteps(reached: number): Pick<LessonPlace, 'steps' | 'index'> {
    const { steps = [], chapter } = this.#deps.questions.unzoomedQuestion ?? {};
    if (!chapter || steps.length > 0) return { steps, index: Math.min(reached, steps.length - 1) };
    return {
      steps: chapter.steps.map(({ title }) => title),
      index: chapter.steps.findIndex(({ name }) => name === chapter.step),
    };
  }

  isAtFollowUp(): boolean {
    const { guide } = this.#deps.questions;
    return guide.isGuiding() && this.progress() === 'asking' && !guide.isAtStart();
  }

  linkKeys(): LinkUiSettings {
    const { questions, store } = this.#deps;
    const { sliderSteps } = store.getState();
    const zoom = questions.zoom.name;
    const word = unwrittenWord(this.#deps, questions.unzoomedQuestion);
    const checked = questions.question?.lookahead?.shownFrom(questions.moment());
    return {
      ...(checked && { checked: formatPosition(checked) }),
      ...(word !== null && { word }),
      ...sliderStepsToLink(sliderSteps),
      ...(zoom !== null && { zoom }),
      ...guideStateToLink(questions.guide.state),
    };
  }
}
