/**
 * Runs the questions, such as "What if the writer crashes?", and the chapters, puzzles and incidents,
 * which take the same form.
 *
 * The questions are defined in `src/lessons` and loaded on demand. `QuestionController`
 * holds the open question and connects three parts. `opening/` loads a question and opens its run.
 * `runner/` computes its caption, applies actions and plays until their result is visible. `guide/`
 * presents that to the reader one step at a time.
 */

import type { Depth } from '../../lessons/course/depths.ts';
import { adjacentLesson } from '../../lessons/course/order.ts';
import { findDepth } from '../../lessons/course/outline.ts';
import { isStoryPart } from '../../lessons/course/story-place.ts';
import type {
  Prediction,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../lessons/kit/question.ts';
import { isStepName, type LessonName } from '../../lessons/names.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import type { AppStore } from '../store/app-store.ts';
import { isCourseScreen, isSqlScreen } from '../store/navigation/screen.ts';
import { QuestionGuide } from './guide/question-guide.ts';
import type { Verdict } from './guide/verdict.ts';
import { loadWithScreen, reportFailure } from './opening/question-loader.ts';
import { QuestionOpener } from './opening/question-opener.ts';
import { QuestionZoom } from './opening/question-zoom.ts';
import { shortFragment } from './opening/short-fragment.ts';
import { QuestionActions } from './runner/question-actions.ts';
import type { QuestionServices } from './runner/question-deps.ts';
import { QuestionMoments } from './runner/question-moments.ts';
import { QuestionPlayback } from './runner/question-playback.ts';

/** The ending revisits the questions' predictions, but not the chapters'. */
function recordVerdict(
  store: AppStore,
  { prompt }: Prediction,
  isFollowUp: boolean,
  { kind, text }: Verdict,
): void {
  const { lesson, recordPrediction } = store.getState();
  if (isStepName(lesson)) return;
  recordPrediction(
    { question: lesson, isFollowUp, prompt: prompt.headline, verdict: text },
    kind === 'wrong',
  );
}

/** A step takes two presses: one starts its animation, and one skips it. */
const MAX_PRESSES = 10;

/**
 * Presses the main button until the caption with this ID is on screen. The result
 * is an ordinary place in the question, so links and Previous need no special case. The caption must
 * be in the question's first run, because another run would add an entry to the browser's history.
 */
async function skipToCaption(guide: QuestionGuide, id: string): Promise<void> {
  for (let count = 0; count < MAX_PRESSES; count++) {
    if (guide.step().caption?.id === id) return;
    await guide.next(guide.mainAction());
  }
}

/** Opens questions and drives the player for them. It does not depend on the DOM. */
export class QuestionController {
  readonly #deps: QuestionServices;
  readonly guide: QuestionGuide;
  readonly #moments: QuestionMoments;
  readonly #playback: QuestionPlayback;
  readonly #actions: QuestionActions;
  readonly #changes = new Emitter();
  /** Registers a listener for changes to the active question, its sliders, or the zoom level. */
  readonly subscribe = this.#changes.subscribe;
  readonly #opener: QuestionOpener;
  readonly zoom: QuestionZoom;
  #unzoomedQuestion: Question | null = null;
  #isSkipping = false;

  constructor(deps: QuestionServices) {
    this.#deps = deps;
    const common = { ...deps, question: () => this.question, refresh: () => this.refresh() };
    this.#playback = new QuestionPlayback(deps, () => this.#actions.baseRateUs);
    const shared = { ...common, playback: this.#playback };
    this.#moments = new QuestionMoments({ ...shared, readerPlace: () => this.guide.readerPlace() });
    this.#actions = new QuestionActions({ ...shared, moments: this.#moments });
    this.guide = new QuestionGuide({
      ...shared,
      runner: this,
      actions: this.#actions,
      onVerdict: (prediction, verdict) =>
        recordVerdict(deps.store, prediction, prediction === this.question?.followUp, verdict),
    });
    const parts = { ...shared, moments: this.#moments };
    this.zoom = new QuestionZoom({ ...parts, onChange: () => this.#changes.emit() });
    this.#opener = new QuestionOpener({
      ...parts,
      guide: this.guide,
      actions: this.#actions,
      load: this.load,
      setQuestion: (question) => this.#setQuestion(question),
    });
    deps.store.subscribe(({ opened }, before) => opened !== before.opened && this.refresh());
  }

  /**
   * The active question or zoom level. Null if there is none or while switching questions. Also null
   * on a screen that is not a `Question`, such as the first one.
   */
  get question(): Question | null {
    return this.zoom.question ?? this.unzoomedQuestion;
  }

  get unzoomedQuestion(): Question | null {
    return this.#unzoomedQuestion;
  }

  #setQuestion(question: Question | null): void {
    this.zoom.clear();
    this.#unzoomedQuestion = question;
  }

  open: QuestionOpener['open'] = (...args) => this.#opener.open(...args);
  start: QuestionOpener['start'] = (...args) => this.#opener.start(...args);
  show: QuestionOpener['show'] = (name) => this.#opener.show(name);
  resume: QuestionOpener['resume'] = (...args) => this.#opener.resume(...args);
  load = (name: LessonName, linkedRun?: Run) =>
    this.reportFailure(loadWithScreen(this.#deps, name, linkedRun));
  reportFailure = <T>(loading: Promise<T>) => reportFailure(this.#deps, loading);
  /** Loads a question that the user is likely to open next. Errors are ignored. */
  preload = (name: LessonName): Promise<unknown> =>
    loadWithScreen(this.#deps, name).catch(() => {});

  /** Opens a depth at its first new point. Previous still leads to the steps before it. */
  async openDepth({ name, opensAt }: Depth): Promise<void> {
    if (!opensAt) return this.open(name, true);
    const { player, store } = this.#deps;
    const question = await store.getState().load(this.load(name));
    if (!question) return;
    this.#isSkipping = true;
    try {
      await player.withoutSlicing(async () => {
        await this.start(name, question, true);
        await skipToCaption(this.guide, opensAt);
      });
    } finally {
      this.#isSkipping = false;
      this.refresh();
    }
  }

  /** True while `openDepth` passes through steps that the screen must not show. */
  isSkipping = (): boolean => this.#isSkipping;

  /** Returns the chapter's step or the lesson after (1) or before (-1) the open one. */
  adjacent(direction: 1 | -1): LessonName | null {
    const { lesson, screen, settings } = this.#deps.store.getState();
    if (isSqlScreen(screen)) return adjacentLesson('own', direction);
    const steps = this.#unzoomedQuestion?.chapter?.steps ?? [];
    const step = steps[steps.findIndex(({ name }) => name === lesson) + direction];
    return (
      step?.name ?? adjacentLesson(lesson, direction, [...settings.seen, ...settings.story.done])
    );
  }

  /** The next step, part or depth opens afresh. Any other lesson resumes. */
  async openAdjacent(direction: 1 | -1): Promise<void> {
    const name = isCourseScreen(this.#deps.store.getState().screen) && this.adjacent(direction);
    if (!name) return;
    const depth = findDepth(name);
    if (direction === 1 && depth?.name === name) return this.openDepth(depth);
    await this.open(name, direction === 1 && (isStepName(name) || isStoryPart(name)));
  }

  markFinished = (): void => {
    const { lesson, markStepDone, markQuestionSeen } = this.#deps.store.getState();
    if (isStepName(lesson)) markStepDone(lesson);
    else markQuestionSeen(lesson);
  };

  moment = (): QuestionMoment => this.#moments.moment();

  /** Undoes the user's last action. Returns false if there is none. */
  undo = (): boolean => undoAndReturn(this.#deps.player);

  /** The caption of the current moment. `guide.step()` decides when the reader sees it. */
  caption = (): QuestionCaption | null => this.#moments.caption();

  shortUrlHash = (): string | undefined => shortFragment(this.#deps, this.question);

  /** True unless the user has moved away from the moment at which the question opened. */
  isAtOpening = (): boolean =>
    this.question === null || (this.#playback.isAtOpening() && !this.guide.canGoBack());

  setSlider(slider: number, step: number): void {
    if (this.question?.slideTo) this.guide.slide(step);
    else this.#deps.store.getState().setSliderStep(slider, step);
    this.refresh();
  }

  /** Sets all the sliders. It adds no step to return to. */
  choose(sliderSteps: readonly number[]): void {
    this.#deps.store.getState().setSliderSteps(sliderSteps);
    this.refresh();
  }

  /** Recomputes the caption and the picture after a change that did not come from the player. */
  refresh(): void {
    this.#moments.invalidate();
    this.#changes.emit();
  }

  /** Runs an action suggested by the question, then plays until its result is visible. */
  async runAction(action: QuestionAction): Promise<void> {
    if (action.looksAhead) return this.#moments.lookAhead(action.looksAhead());
    if (action.startsOver) return this.#opener.startOver(action.startsOver, this.question);
    if (action.opensLesson) await this.open(action.opensLesson, true);
    if (action.sliderSteps) return this.choose(action.sliderSteps);
    if (action.opensLesson) return;
    if (action.resetsZoom) {
      this.zoom.clear();
      this.#deps.store.getState().setOpened(undefined);
      this.#changes.emit();
    }
    return this.#actions.run(action);
  }

  act = (act: Act): Promise<void> => this.#actions.act(act);

  /** True while playback must not skip idle time. */
  playsIdleTime = (): boolean => this.#playback.playsIdleTime;
}
