/**
 * Runs the landing page's twelve questions: short interactive lessons such as "What if the writer
 * crashes?"
 *
 * The questions are defined in `lessons/questions/` and loaded on demand. `QuestionController`
 * opens a question's run in the player, computes its caption, and applies the user's actions. After
 * each action, `QuestionPlayback` plays until the result is visible, using `StopConditionTracker`
 * to decide when to pause.
 */

import { loadQuestion } from '../../lessons/questions/load.ts';
import {
  isOperationsScreen,
  type QuestionScreenName,
  questionFragment,
} from '../../lessons/questions/names.ts';
import { pauseConditionForAct } from '../../lessons/questions/outcome.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../lessons/questions/question.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import {
  createLandingRun,
  LANDING_SIM_US_PER_SECOND,
  LANDING_START_POSITION,
} from '../../scenario/landing-run.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { skipToEvent } from '../run/skip.ts';
import { isStatusChangeOrConsoleReply } from '../run/skip-target.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import { LifecycleTracker } from '../selectors/lifecycle-tracker.ts';
import type { StepSelection } from '../stepping/step-selection.ts';
import { suspendStepping } from '../stepping/suspend-stepping.ts';
import type { AppStore } from '../store/app-store.ts';
import type { NavigationEvent } from '../store/navigation/navigation-machine.ts';
import { FIRST_SCREEN, type Screen } from '../store/navigation/screen.ts';
import { QuestionPlayback } from './question-playback.ts';
import { QuestionZoom } from './question-zoom.ts';
import { UserWriteSteps } from './user-write-steps.ts';

/** Loads the code that renders a question, so that the run and the screen can switch together. */
export type LoadScreen = (name: QuestionScreenName, hasLesson: boolean) => Promise<void>;

interface QuestionControllerDeps {
  readonly loadScreen?: LoadScreen | undefined;
  readonly player: RunPlayer;
  readonly store: AppStore;
  reducedMotion(): boolean;
  readonly stepSelection: StepSelection;
}

const QUESTION_LOAD_ERROR =
  'This question could not be loaded. Check your connection and try again.';

/** True if the action only advances time. */
const isWaitOnlyAction = ({ acts, opensRun, resetsZoom }: QuestionAction): boolean =>
  !(acts?.length || opensRun || resetsZoom);

/**
 * Counts the leading interventions of a run that come from the question's own setup rather than
 * from the user.
 */
function countPresetInterventions(run: Run, question: Question | null): number {
  const { interventions } = run;
  const preset = question?.opening(run)?.run.interventions ?? [];
  const firstDifference = preset.findIndex((each, i) => !deepEqual(each, interventions[i]));
  return firstDifference < 0 ? preset.length : firstDifference;
}

/** The first question uses the same run that the landing page shows on a first visit. */
const LANDING_OPENING: QuestionOpening = {
  run: createLandingRun(),
  at: LANDING_START_POSITION,
  rateUs: LANDING_SIM_US_PER_SECOND,
};

/**
 * Returns a paused run for the operators' screens that show none. It gives them their own entry in
 * the browser's history, and it has no deployment, which a link to `drill` would play.
 */
const idleOpening = (name: QuestionScreenName): QuestionOpening | null =>
  isOperationsScreen(name) ? { ...LANDING_OPENING } : null;

/** Opens questions and drives the player for them. It does not depend on the DOM. */
export class QuestionController {
  readonly #deps: QuestionControllerDeps;
  readonly #lifecycles: LifecycleTracker;
  readonly #playback: QuestionPlayback;
  readonly #writeSteps: UserWriteSteps;
  /** The run, position, and playback rate that each question had when the user left it. */
  readonly #savedStates = new Map<QuestionScreenName, QuestionOpening>();
  readonly #listeners = new Set<() => void>();
  #moment: QuestionMoment | null = null;
  #captionCache: {
    readonly moment: QuestionMoment;
    readonly question: Question | null;
    readonly caption: QuestionCaption | null;
  } | null = null;
  /** The question's default playback rate. A pause condition can override it. */
  #baseRateUs: Micros | null = null;
  readonly #zoom = new QuestionZoom({
    screenName: () => this.#deps.store.getState().question,
    moment: () => this.moment(),
    onChange: () => this.#notify(),
    loadScreen: () => this.#deps.loadScreen?.('copies', true),
  });
  #unzoomedQuestion: Question | null = null;

  constructor(deps: QuestionControllerDeps) {
    this.#deps = deps;
    this.#lifecycles = new LifecycleTracker(deps.player);
    this.#writeSteps = new UserWriteSteps(deps.player);
    this.#playback = new QuestionPlayback(deps, () => this.#baseRateUs);
    deps.player.subscribe(() => this.#matchRunToQuestion());
    let resumeStepping = (): void => {};
    deps.store.subscribe(({ screen }, before) => {
      if (screen === before.screen) return;
      if (before.screen.kind === 'question')
        resumeStepping = suspendStepping(deps.player, deps.stepSelection);
      else if (deepEqual(screen, FIRST_SCREEN)) resumeStepping();
      this.#matchRunToQuestion();
    });
  }

  /**
   * The active question or zoom level. Null if there is none or while switching questions. Also null
   * for the first question (`copies`), which uses the landing page's default run.
   */
  get question(): Question | null {
    return this.#zoom.question ?? this.#unzoomedQuestion;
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
  async open(name: QuestionScreenName, restart = false): Promise<void> {
    const isCurrent = this.#deps.store.getState().beginLoad();
    const question = await this.load(name);
    if (question !== undefined && isCurrent()) await this.start(name, question, restart);
  }

  /** Like `open`, for a question that has loaded. The screen changes synchronously. */
  async start(
    name: QuestionScreenName,
    question: Question | null,
    restart: boolean,
  ): Promise<void> {
    const { screen, openCourse } = this.#deps.store.getState();
    if (name === 'course') return openCourse();
    // If the user is returning to the same question, its state was saved when they left.
    if (screen.kind === 'question' && screen.question !== name) this.saveState();
    const saved = restart ? undefined : this.#savedStates.get(name);
    const opening =
      name === 'copies' ? LANDING_OPENING : (question?.opening() ?? idleOpening(name));
    this.#setQuestion(null);
    // The address bar must not record the new run under the previous question's name.
    this.#deps.player.batch(() => {
      if (saved) this.#openRun(saved, question);
      else if (opening) this.#openRun(opening, question);
      this.#activate({ type: 'OPEN_QUESTION', question: name }, question, saved?.sliderSteps);
    });
    if (!saved) await this.#playOpening(opening);
  }

  /**
   * Switches to the landing page and shows a question. If the question's run is already open, it
   * continues from the current position.
   */
  async show(name: QuestionScreenName): Promise<void> {
    const { player, store } = this.#deps;
    const isCurrent = store.getState().beginLoad();
    const question = await this.load(name);
    if (question === undefined || !isCurrent()) return;
    const opening = name === 'copies' ? LANDING_OPENING : question?.opening();
    const isSame = store.getState().question === name;
    if (isSame && opening?.run.scenario.id === player.run().scenario.id)
      store.getState().setLanding(true);
    else await this.start(name, question, isSame);
  }

  /**
   * Plays a question's opening sequence. The first question has no stop condition and plays until
   * the user acts.
   */
  async #playOpening(opening: QuestionOpening | null | undefined): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    if (opening !== LANDING_OPENING) await this.#playback.playOpening(opening?.until);
    else if (!reducedMotion()) player.play();
  }

  /** Saves the current question's run and position, so that `open` can resume there. */
  saveState(): void {
    const { player, store } = this.#deps;
    const [run, at] = [player.run(), player.position()];
    const rateUs = this.#baseRateUs ?? player.rateUs();
    const { question, sliderSteps } = store.getState();
    this.#savedStates.set(question, { run, at, rateUs, sliderSteps });
  }

  /** Opens a screen on the run that a link or a file has opened. `question` is the screen's, if any. */
  resume(screen: Screen, question: Question | null, sliderSteps?: readonly number[]): void {
    const { player } = this.#deps;
    this.#baseRateUs = question?.opening()?.rateUs ?? null;
    player.lockActs(countPresetInterventions(player.run(), question));
    this.#activate({ type: 'OPEN', screen }, question, sliderSteps);
  }

  /** Keeps the question on screen from describing a run that another screen has left behind. */
  #matchRunToQuestion(): void {
    const { player, store } = this.#deps;
    const { screen, isQuestionSuspended } = store.getState();
    if (screen.kind !== 'question') return;
    if (isQuestionSuspended) void this.start(screen.question, this.#unzoomedQuestion, false);
    else if (this.question?.owns?.(player.run()) === false) this.resume(FIRST_SCREEN, null);
  }

  /** Preloads a question that the user is likely to open next. Errors are ignored. */
  async preload(name: QuestionScreenName): Promise<void> {
    await this.#loadWithScreen(name).catch(() => {});
  }

  #activate(
    event: NavigationEvent,
    question: Question | null,
    sliderSteps: readonly number[] = [],
  ): void {
    const { store, stepSelection } = this.#deps;
    this.#setQuestion(question);
    this.#moment = null;
    store.getState().navigate(event);
    store.getState().setSliderSteps(sliderSteps);
    stepSelection.setState(null);
    this.refresh();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Loads a question. On failure, shows an error toast and returns undefined. */
  load(name: QuestionScreenName, linkedRun?: Run): Promise<Question | null | undefined> {
    return this.#reportFailure(this.#loadWithScreen(name, linkedRun));
  }

  async #loadWithScreen(name: QuestionScreenName, linkedRun?: Run): Promise<Question | null> {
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

  #openRun({ run, at, rateUs }: QuestionOpening, question: Question | null): void {
    const { player } = this.#deps;
    this.#baseRateUs = rateUs;
    player.pause();
    player.setRate(rateUs);
    player.open(run, at, null, countPresetInterventions(run, question));
  }

  /**
   * Returns the simulation state that questions render. The same object is returned until that
   * state changes.
   */
  moment(): QuestionMoment {
    const { player } = this.#deps;
    const view = player.view();
    const writeStep = this.#writeStep();
    const cached = this.#moment;
    if (cached?.view === view && cached.run === player.run() && cached.writeStep === writeStep)
      return cached;
    // An incident shows nothing that the tracker finds, and plays hundreds of events in each frame.
    const tracker = isOperationsScreen(this.#deps.store.getState().question)
      ? null
      : this.#lifecycles;
    // Most questions show neither lifecycle, so during playback they are found only if they are read.
    let lifecycles = player.state() === 'playing' ? undefined : tracker?.current();
    const latest = () => {
      lifecycles ??= tracker?.current();
      return lifecycles;
    };
    const group = view.groups[lastWrittenGroupId(view) ?? 0] ?? view.groups[0];
    if (!group) throw new Error('the volume has no protection group');
    this.#moment = {
      run: player.run(),
      view,
      group,
      get write() {
        return writeStep?.request ?? latest()?.write ?? null;
      },
      writeStep,
      get page() {
        return latest()?.page ?? null;
      },
      lostCommitCount: tracker?.lostCommitCount() ?? 0,
      sliderSteps: this.#deps.store.getState().sliderSteps,
      eventsNewestFirst: () => this.#lifecycles.eventsNewestFirst(),
      inspect: player.inspect,
    };
    return this.#moment;
  }

  #writeStep = () => (this.question?.stepsThroughWrite ? this.#writeSteps.moment() : null);

  /** Undoes the user's last action. Returns false if there is none. */
  undo = (): boolean => undoAndReturn(this.#deps.player);

  /**
   * Returns the question's caption for the current state. During playback, an action that only
   * advances time is omitted.
   */
  caption(): QuestionCaption | null {
    const moment = this.moment();
    const { question } = this;
    // A step's text appears when the player arrives at it, and not on the way.
    const isMoving = ['stepping', 'seeking'].includes(this.#deps.player.state());
    if (isMoving && moment.writeStep && this.#captionCache?.moment.writeStep)
      return this.#captionCache.caption;
    // Cache the caption, because the state is unchanged in most frames.
    if (this.#captionCache?.moment !== moment || this.#captionCache.question !== question) {
      this.#captionCache = { moment, question, caption: question?.caption(moment) ?? null };
    }
    const { caption } = this.#captionCache;
    if (!caption?.action || !isWaitOnlyAction(caption.action) || !this.#deps.player.isPlaying())
      return caption;
    const { action: _, ...rest } = caption;
    return rest;
  }

  /**
   * Returns the short URL fragment for the question, or undefined if the user has modified the
   * question or left the landing page.
   */
  shortUrlHash(): string | undefined {
    const { player, store } = this.#deps;
    const { question, screen, sliderSteps, course } = store.getState();
    if (course !== null) return course === 'course' ? questionFragment(course) : undefined;
    const initialRun = this.question?.opening()?.run;
    const isUnmodified =
      (question === 'answers' && sliderSteps.length === 0) ||
      (isOperationsScreen(question) && this.question === null) ||
      (sliderSteps.length === 0 && initialRun !== undefined && deepEqual(player.run(), initialRun));
    // A drill's run comes from its link, so the name alone would not reproduce it.
    if (question === 'drill' && player.run().scenario.config.deployment) return undefined;
    return screen.kind === 'question' && isUnmodified ? questionFragment(question) : undefined;
  }

  /** True unless the user has moved away from the moment at which the question opened. */
  isAtOpening = (): boolean => this.question === null || this.#playback.isAtOpening();

  setSlider(slider: number, step: number): void {
    this.#deps.store.getState().setSliderStep(slider, step);
    this.refresh();
  }

  /** Recomputes the caption and the picture after a change that did not come from the player. */
  refresh(): void {
    this.#moment = null;
    this.#notify();
  }

  /** Runs an action suggested by the question, then plays until its result is visible. */
  async runAction({
    acts = [],
    opensRun,
    until,
    resetsZoom,
    isWriteStep,
  }: QuestionAction): Promise<void> {
    const { player, store } = this.#deps;
    if (isWriteStep)
      return acts.length > 0 ? this.#writeSteps.apply(acts) : this.#writeSteps.forward();
    if (resetsZoom) {
      this.#zoom.clear();
      this.#notify();
    }
    if (opensRun?.until)
      // Subscribers must not see the new run with the previous run's slider steps.
      player.batch(() => {
        this.#openRun(opensRun, this.question);
        if (opensRun.sliderSteps) store.getState().setSliderSteps(opensRun.sliderSteps);
        this.#moment = null;
      });
    // With no opening sequence to play, use `replaceRun` so that undo can restore the previous run.
    else if (opensRun) player.replaceRun(opensRun.run, opensRun.at);
    const stopCondition = until ?? opensRun?.until;
    if (!stopCondition) return this.#applyAndPlay(acts);
    for (const act of acts) player.intervene(act);
    await this.#playback.playUntil(stopCondition);
  }

  /**
   * Applies an act that the user triggered in the diagram. If it matches the suggested action, runs
   * that action instead.
   */
  async act(act: Act): Promise<void> {
    if (this.#writeStep()) return this.#writeSteps.apply([act]);
    const action = this.caption()?.action;
    if (action && deepEqual(action.acts?.at(-1), act)) return this.runAction(action);
    await this.#applyAndPlay([act]);
  }

  /** Applies the acts, then plays until the effect of the last act is visible. */
  async #applyAndPlay(acts: readonly Act[]): Promise<void> {
    const last = acts.at(-1);
    if (!last) return;
    const { player } = this.#deps;
    const until = pauseConditionForAct(player.view(), last, this.#baseRateUs ?? player.rateUs());
    for (const act of acts) player.intervene(act);
    await this.#playback.playUntil(until);
  }

  zoom = (direction: 1 | -1, name: string | null): Promise<void> =>
    this.#zoom.step(direction, name);

  zoomName = (): string | null => this.#zoom.name;

  /** Like `QuestionZoom.load`, but shows an error toast on failure. */
  async loadZoom(name: string): Promise<() => void> {
    return (await this.#reportFailure(this.#zoom.load(name))) ?? (() => {});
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
