/**
 * Runs the questions, such as "What if the writer crashes?", and the chapters, puzzles and incidents,
 * which take the same form.
 *
 * The questions are defined in `lessons/questions/` and loaded on demand. `QuestionController`
 * opens a question's run in the player. The classes in `runner/` compute its caption, apply actions
 * and play until their result is visible. `guide/` presents that to the reader one step at a time.
 */

import type { StoreApi } from 'zustand/vanilla';
import { adjacentLesson } from '../../lessons/course/order.ts';
import { questionOfLesson } from '../../lessons/course/outline.ts';
import { loadQuestion } from '../../lessons/questions/load.ts';
import {
  isOperationsScreen,
  isStepName,
  type LessonName,
  lessonScreenOf,
  questionFragment,
  questionOf,
} from '../../lessons/questions/names.ts';
import type {
  Prediction,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../lessons/questions/question.ts';
import { parseZoomLevel, type ZoomLevel } from '../../lessons/questions/zoom/zoom-level.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { skipToEvent } from '../run/skip.ts';
import { isStatusChangeOrConsoleReply } from '../run/skip-target.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type { StepSelection } from '../stepping/step-selection.ts';
import type { AppStore } from '../store/app-store.ts';
import { isLessonScreen, lessonScreen, type Screen } from '../store/navigation/screen.ts';
import { type GuideState, START_STATE, UNGUIDED_STATE } from './guide/guide-state.ts';
import { QuestionGuide } from './guide/question-guide.ts';
import type { Verdict } from './guide/verdict.ts';
import { QuestionActions } from './runner/question-actions.ts';
import { QuestionMoments } from './runner/question-moments.ts';
import {
  countPresetInterventions,
  HOME_OPENING,
  idleOpening,
  LANDING_OPENING,
} from './runner/question-openings.ts';
import { QuestionPlayback } from './runner/question-playback.ts';
import { QuestionZoom } from './runner/question-zoom.ts';
import { UserWriteSteps } from './runner/user-write-steps.ts';

/** Loads the code that renders a question, so that the run and the screen can switch together. */
export type LoadScreen = (name: LessonName, hasLesson: boolean) => Promise<void>;

interface QuestionControllerDeps {
  readonly loadScreen?: LoadScreen | undefined;
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  checkerVerdict(): CheckerVerdict;
  reducedMotion(): boolean;
  readonly stepSelection: StepSelection;
  readonly word: StoreApi<string>;
}

const QUESTION_LOAD_ERROR = 'This lesson could not be loaded. Check your connection and try again.';

/** Opens questions and drives the player for them. It does not depend on the DOM. */
export class QuestionController {
  readonly #deps: QuestionControllerDeps;
  readonly guide: QuestionGuide;
  readonly #moments: QuestionMoments;
  readonly #playback: QuestionPlayback;
  readonly #actions: QuestionActions;
  /** The run, position, and playback rate that each question had when the user left it. */
  readonly #savedStates = new Map<LessonName, QuestionOpening & { guide: GuideState }>();
  readonly #listeners = new Set<() => void>();
  readonly #zoom = new QuestionZoom({
    onChange: () => this.#notify(),
    loadScreen: () => this.#deps.loadScreen?.('copies', true),
  });
  #unzoomedQuestion: Question | null = null;

  constructor(deps: QuestionControllerDeps) {
    this.#deps = deps;
    const writeSteps = new UserWriteSteps(deps.player);
    this.#playback = new QuestionPlayback(deps, () => this.#actions.baseRateUs);
    const shared = { ...deps, writeSteps, playback: this.#playback, question: () => this.question };
    this.#moments = new QuestionMoments({
      ...shared,
      readerPlace: () => this.guide.readerPlace(),
      refresh: () => this.refresh(),
    });
    this.#actions = new QuestionActions({ ...shared, moments: this.#moments });
    this.guide = new QuestionGuide({
      ...shared,
      runner: this,
      actions: this.#actions,
      onVerdict: (prediction, verdict) => this.#recordVerdict(prediction, verdict),
    });
    deps.store.subscribe(({ opened }, before) => opened !== before.opened && this.refresh());
  }

  /**
   * The active question or zoom level. Null if there is none or while switching questions. Also null
   * for the first question (`copies`), which uses the landing page's default run.
   */
  get question(): Question | null {
    const question = this.#zoom.question ?? this.#unzoomedQuestion;
    return question?.editionFor?.(this.#deps.player.run()) ?? question;
  }

  get unzoomedQuestion(): Question | null {
    return this.#unzoomedQuestion;
  }

  #setQuestion(question: Question | null): void {
    this.#zoom.clear();
    this.#unzoomedQuestion = question;
  }

  /** Registers a listener for changes to the active question, its sliders, or the zoom level. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Opens a question at its saved state. Starts from the beginning if there is no saved state or
   * `restart` is true.
   */
  async open(name: LessonName, restart = false): Promise<void> {
    const question = await this.#deps.store.getState().load(this.load(name));
    if (question === null && isStepName(name)) this.#deps.store.getState().openCourse('chapters');
    else if (question !== undefined) await this.start(name, question, restart);
  }

  /** Returns the lesson after (1) or before (-1) the open one. A chapter leads back to its question. */
  adjacent(direction: 1 | -1): LessonName | null {
    const { lesson } = this.#deps.store.getState();
    const chapter = this.#unzoomedQuestion?.chapter;
    if (!chapter) return adjacentLesson(lesson, direction);
    const index = chapter.steps.findIndex(({ name }) => name === lesson);
    return chapter.steps[index + direction]?.name ?? lessonScreenOf(questionOfLesson(chapter.id));
  }

  /** A chapter's next step continues the run, so it opens at its start. Any other lesson resumes. */
  async openAdjacent(direction: 1 | -1): Promise<void> {
    const name = this.#deps.store.getState().isSimpleView && this.adjacent(direction);
    if (name) await this.open(name, direction === 1 && isStepName(name));
  }

  /** Records in the reader's progress that the open lesson has reached its answer. */
  markFinished(): void {
    const { lesson, markStepDone, markQuestionSeen } = this.#deps.store.getState();
    if (isStepName(lesson)) markStepDone(lesson);
    else markQuestionSeen(questionOf(lesson));
  }

  /** The ending revisits the questions' predictions, but not the chapters'. */
  #recordVerdict(prediction: Prediction, { kind, text }: Verdict): void {
    const { lesson, recordPrediction } = this.#deps.store.getState();
    if (isStepName(lesson)) return;
    const isFollowUp = prediction === this.question?.followUp;
    const { headline: prompt } = prediction.prompt;
    recordPrediction(
      { question: questionOf(lesson), isFollowUp, prompt, verdict: text },
      kind === 'wrong',
    );
  }

  /** Like `open`, for a question that has loaded. The screen changes synchronously. */
  async start(
    requested: LessonName,
    question: Question | null,
    restart: boolean,
    firstOpening = HOME_OPENING,
  ): Promise<void> {
    const { screen, openCourse } = this.#deps.store.getState();
    const name = question?.chapter?.step ?? requested;
    if (name === 'course') return openCourse();
    // If the user is returning to the same question, its state was saved when they left.
    if (isLessonScreen(screen) && screen.lesson !== name) this.#saveState();
    const saved = restart ? undefined : this.#savedStates.get(name);
    const own = question?.opening(undefined, this.#deps.word.getState());
    const opening = name === 'copies' ? firstOpening : (own ?? idleOpening(name));
    this.#setQuestion(null);
    // The address bar must not record the new run under the previous question's name.
    this.#deps.player.batch(() => {
      if (saved) this.#actions.openRun(saved, question);
      else if (opening) this.#actions.openRun(opening, question);
      this.guide.restore(
        saved?.guide ?? (question?.prediction || question?.isGuided ? START_STATE : UNGUIDED_STATE),
      );
      this.#activate(lessonScreen(name), question, saved?.sliderSteps);
      this.#applyView(question);
    });
    if (!saved) await this.#playOpening(opening);
  }

  /**
   * Switches to the landing page and shows a question. If the question's run is already open, it
   * continues from the current position.
   */
  async show(name: LessonName): Promise<void> {
    const { player, store } = this.#deps;
    const question = await store.getState().load(this.load(name));
    if (question === undefined) return;
    const openings = name === 'copies' ? [HOME_OPENING, LANDING_OPENING] : [question?.opening()];
    const isSame = store.getState().lesson === name;
    if (isSame && openings.some((each) => each?.run.scenario.id === player.run().scenario.id))
      store.getState().setSimpleView(true);
    else await this.start(name, question, isSame);
  }

  /**
   * Plays a question's opening sequence. The first question has no stop condition and plays until
   * the user acts.
   */
  async #playOpening(opening: QuestionOpening | null | undefined): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    if (opening !== HOME_OPENING && opening !== LANDING_OPENING)
      await this.#playback.playOpening(opening?.until, this.guide.isAsking());
    else if (!reducedMotion()) player.play();
  }

  /** Saves the current question's run and position, so that `open` can resume there. */
  #saveState(): void {
    const { player, store } = this.#deps;
    const [run, at] = [player.run(), player.position()];
    const rateUs = this.#actions.baseRateUs ?? player.rateUs();
    const { lesson, sliderSteps } = store.getState();
    this.#savedStates.set(lesson, { run, at, rateUs, sliderSteps, guide: this.guide.state });
  }

  /** Opens a screen on the run that a link or a file has opened. `question` is the screen's, if any. */
  resume(
    screen: Screen,
    question: Question | null,
    sliderSteps?: readonly number[],
    guide = UNGUIDED_STATE,
  ): void {
    const { player } = this.#deps;
    this.#actions.baseRateUs = question?.opening()?.rateUs ?? null;
    player.lockActs(countPresetInterventions(player.run(), question));
    this.guide.restore(guide);
    this.#activate(screen, question, sliderSteps);
  }

  /** Points the workbench view that a chapter's step shows at the step's subject. */
  #applyView(question: Question | null): void {
    if (!question?.chapter) return;
    const { select, setFocusGroup } = this.#deps.store.getState();
    select(null);
    setFocusGroup(question.view?.group ?? null);
  }

  /** Preloads a question that the user is likely to open next. Errors are ignored. */
  async preload(name: LessonName): Promise<void> {
    await this.#loadWithScreen(name).catch(() => {});
  }

  #activate(screen: Screen, question: Question | null, sliderSteps: readonly number[] = []): void {
    const { store, stepSelection } = this.#deps;
    this.#setQuestion(question);
    this.#moments.invalidate();
    store.getState().navigate({ type: 'OPEN', screen });
    if (screen.kind === 'chapter') store.getState().saveLastStep(screen.lesson);
    store.getState().setSliderSteps(sliderSteps);
    store.getState().setOpened(undefined);
    stepSelection.setState(null);
    this.refresh();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Loads a question. On failure, shows an error toast and returns undefined. */
  load(name: LessonName, linkedRun?: Run): Promise<Question | null | undefined> {
    return this.#reportFailure(this.#loadWithScreen(name, linkedRun));
  }

  async #loadWithScreen(name: LessonName, linkedRun?: Run): Promise<Question | null> {
    const screen = this.#deps.loadScreen?.(name, name === 'drill' && linkedRun !== undefined);
    const [question] = await Promise.all([loadQuestion(name, linkedRun), screen]);
    return question;
  }

  async #reportFailure<T>(loading: Promise<T>): Promise<T | undefined> {
    try {
      return await loading;
    } catch {
      this.#deps.store.getState().toast(QUESTION_LOAD_ERROR, { tone: 'problem' });
      return undefined;
    }
  }

  moment = (): QuestionMoment => this.#moments.moment();

  /** Undoes the user's last action. Returns false if there is none. */
  undo = (): boolean => undoAndReturn(this.#deps.player);

  /** The caption of the current moment. `guide.step()` decides when the reader sees it. */
  caption = (): QuestionCaption | null => this.#moments.caption();

  /**
   * Returns the short URL fragment for the question, or undefined if the user has modified the
   * question or left the landing page.
   */
  shortUrlHash(): string | undefined {
    const { player, store } = this.#deps;
    const { lesson, screen, sliderSteps, course } = store.getState();
    if (course !== null) return course === 'course' ? questionFragment(course) : undefined;
    const initialRun = this.question?.opening()?.run;
    const isUnmodified =
      (lesson === 'answers' && sliderSteps.length === 0) ||
      (isOperationsScreen(lesson) && this.question === null) ||
      (sliderSteps.length === 0 && initialRun !== undefined && deepEqual(player.run(), initialRun));
    // A drill's run comes from its link, so the name alone would not reproduce it.
    if (lesson === 'drill' && player.run().scenario.config.deployment) return undefined;
    return isLessonScreen(screen) && !screen.view && isUnmodified
      ? questionFragment(lesson)
      : undefined;
  }

  /** True unless the user has moved away from the moment at which the question opened. */
  isAtOpening = (): boolean =>
    this.question === null || (this.#playback.isAtOpening() && !this.guide.canGoBack());

  setSlider(slider: number, step: number): void {
    this.#deps.store.getState().setSliderStep(slider, step);
    this.refresh();
  }

  /** Recomputes the caption and the picture after a change that did not come from the player. */
  refresh(): void {
    this.#moments.invalidate();
    this.#notify();
  }

  /** Runs an action suggested by the question, then plays until its result is visible. */
  async runAction(action: QuestionAction): Promise<void> {
    if (action.looksAhead) return this.#moments.lookAhead(action.looksAhead());
    if (action.startsOver) return this.#startOver(action.startsOver);
    if (action.opensLesson) await this.open(action.opensLesson, true);
    if (action.sliderSteps) {
      this.#deps.store.getState().setSliderSteps(action.sliderSteps);
      return this.refresh();
    }
    if (action.opensLesson) return;
    if (action.resetsZoom) {
      this.#zoom.clear();
      this.#deps.store.getState().setOpened(undefined);
      this.#notify();
    }
    return this.#actions.run(action);
  }

  async #startOver(opening: QuestionOpening): Promise<void> {
    const { player, store } = this.#deps;
    player.batch(() => {
      this.#actions.openRun(opening, this.question);
      this.guide.restore(START_STATE);
      store.getState().setSliderSteps([]);
      this.refresh();
    });
    await this.#playOpening(opening);
  }

  act = (act: Act): Promise<void> => this.#actions.act(act);

  /** Zooms out to the volume, unless the question's own picture is the volume already. */
  async showVolume(): Promise<void> {
    const isOwn = this.#deps.store.getState().lesson === 'growth' && this.#zoom.name === null;
    if (!isOwn) await this.#showLevel({ kind: 'volume' });
  }

  /** Zooms in on a protection group's cluster. The default is the most recently written group. */
  showGroup = (group = this.moment().group.id): Promise<void> =>
    this.#showLevel({ kind: 'group', group });

  async #showLevel(level: ZoomLevel): Promise<void> {
    const show = await this.#deps.store.getState().load(this.#reportFailure(this.#zoom.load()));
    show?.(level);
  }

  zoomName = (): string | null => this.#zoom.name;

  /** Loads a link's zoom level. Returns a function that shows it, if the run has that level. */
  async loadZoom(name: string): Promise<() => void> {
    const show = await this.#reportFailure(this.#zoom.load());
    return () => {
      const parsed = parseZoomLevel(name, this.#deps.player.view());
      if (parsed?.opened) this.#deps.store.getState().setOpened(parsed.opened);
      if (parsed) show?.(parsed.level);
    };
  }

  /** Skips ahead to the next change in cluster status or the next SQL reply. */
  skipToNextEvent = (): Promise<void> =>
    skipToEvent(
      this.#deps.player,
      isStatusChangeOrConsoleReply,
      () => this.caption()?.isWaiting === true,
    );

  /**
   * True while playing a sequence of phases that each set their own rate. Idle time must not be
   * skipped during such a sequence.
   */
  isMultiPhasePlayback = (): boolean => this.#playback.isMultiPhase;
}
