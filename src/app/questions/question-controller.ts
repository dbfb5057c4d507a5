import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../lessons/questions/question.ts';
import type { ZoomLevel } from '../../lessons/questions/zoom/zoom-level.ts';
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
import { LifecycleTracker } from '../selectors/lifecycle-tracker.ts';
import type { AppStore } from '../store/app-store.ts';
import { QuestionPlayback } from './question-playback.ts';

interface QuestionControllerDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  reducedMotion(): boolean;
}

/** A run as it was left. */
interface SavedQuestionState extends QuestionOpening {
  /** Where sliders stood. */
  readonly sliderSteps?: readonly number[];
}

const QUESTION_LOAD_ERROR =
  'This question could not be loaded. Check your connection and try again.';

/** Whether a deed does nothing but let time run. */
const isWaitOnlyAction = ({ acts, opensRun, resetsZoom }: QuestionAction): boolean =>
  !(acts?.length || opensRun || resetsZoom);

/** What leads to the questions is itself loaded with the first. */
const importQuestion = async (name: QuestionScreenName): Promise<Question | null> =>
  (await import('../../lessons/questions/load.ts')).loadQuestion(name);

/** How many acts a run has from the question that it was begun with: they were there before anybody could do any. */
function countPresetInterventions(run: Run, question: Question | null): number {
  const { interventions } = run;
  const preset = question?.opening(run)?.run.interventions ?? [];
  const firstDifference = preset.findIndex((each, i) => !deepEqual(each, interventions[i]));
  return firstDifference < 0 ? preset.length : firstDifference;
}

/** The first question has the run of the first visit. */
const LANDING_OPENING: QuestionOpening = {
  run: createLandingRun(),
  at: LANDING_START_POSITION,
  rateUs: LANDING_SIM_US_PER_SECOND,
};

/** Asks the twelve questions of the run that the page plays. Knows no page. */
export class QuestionController {
  readonly #deps: QuestionControllerDeps;
  readonly #lifecycles: LifecycleTracker;
  readonly #playback: QuestionPlayback;
  readonly #savedStates = new Map<QuestionScreenName, SavedQuestionState>();
  readonly #listeners = new Set<() => void>();
  #moment: QuestionMoment | null = null;
  #captionCache: {
    readonly moment: QuestionMoment;
    readonly question: Question | null;
    readonly caption: QuestionCaption | null;
  } | null = null;
  /** A question that is on its way: what stands there stays until then. */
  pendingLoad: Promise<unknown> | null = null;
  /** How fast time runs in this question, unless something has to be waited for. */
  #baseRateUs: Micros | null = null;
  /** How many times something was asked. */
  #latestRequestId = 0;
  /** Another number whenever a link has brought its own run. */
  linkRequestId = 0;
  /** Where somebody looks from who has left the question's own picture, and the question that waits. */
  #zoomState: { readonly level: ZoomLevel; readonly originalQuestion: Question | null } | null =
    null;
  /** The question that is asked now; null while the first or none is, or while another one comes. */
  question: Question | null = null;

  constructor(deps: QuestionControllerDeps) {
    this.#deps = deps;
    this.#lifecycles = new LifecycleTracker(deps.player);
    this.#playback = new QuestionPlayback(deps, () => this.#baseRateUs);
  }

  /** Calls back whenever another question is asked, or something is chosen in it. */
  subscribe(listener: () => void): void {
    this.#listeners.add(listener);
  }

  /** Asks a question where it was left, or, the first time or `restart`, from its beginning. */
  async open(name: QuestionScreenName, restart = false): Promise<void> {
    const { store } = this.#deps;
    const requestId = ++this.#latestRequestId;
    const question = await this.#load(name);
    // What was asked for last counts, whatever comes last.
    if (question === undefined || requestId !== this.#latestRequestId) return;
    const { question: previous, isLanding } = store.getState();
    // Whoever comes back to the same one has kept it before they went.
    if (isLanding && previous !== name) this.saveState();
    const saved = restart ? undefined : this.#savedStates.get(name);
    const opening = name === 'copies' ? LANDING_OPENING : question?.opening();
    this.question = null;
    if (saved) this.#openRun(saved, question);
    else if (opening) this.#openRun(opening, question);
    this.#activate(name, question, saved?.sliderSteps);
    if (!saved) await this.#playOpening(opening);
  }

  /** Asks a question on its own stage. Whoever has come from it goes on where they are. */
  async show(name: QuestionScreenName): Promise<void> {
    const { player, store } = this.#deps;
    const question = await this.#load(name);
    if (question === undefined) return;
    const opening = name === 'copies' ? LANDING_OPENING : question?.opening();
    const isCurrent = store.getState().question === name;
    const isRunOpen = isCurrent && opening?.run.scenario.id === player.run().scenario.id;
    store.getState().setLanding(true);
    if (!isRunOpen) await this.open(name, isCurrent);
  }

  /** What is to be seen first; the first question plays on until somebody does something. */
  async #playOpening(opening: QuestionOpening | null | undefined): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    if (opening?.until) await this.#playback.playUntil(opening.until);
    else if (opening === LANDING_OPENING && !reducedMotion()) player.play();
  }

  /** Remembers the run of the present question, to go on there. */
  saveState(): void {
    const { player, store } = this.#deps;
    const [run, at] = [player.run(), player.position()];
    const rateUs = this.#baseRateUs ?? player.rateUs();
    const { question, sliderSteps } = store.getState();
    this.#savedStates.set(question, { run, at, rateUs, sliderSteps });
  }

  /** Asks a question of the run that is there: a link has brought it. */
  async adopt(name: QuestionScreenName, sliderSteps: readonly number[] = []): Promise<void> {
    const requestId = ++this.#latestRequestId;
    this.linkRequestId = requestId;
    const question = name === 'copies' ? null : await this.#load(name);
    if (question === undefined || requestId !== this.#latestRequestId) return;
    const { player } = this.#deps;
    this.#baseRateUs = question?.opening()?.rateUs ?? null;
    player.lockActs(countPresetInterventions(player.run(), question));
    this.#activate(name, question, sliderSteps);
  }

  /** Brings a question that is likely to be asked next. */
  async preload(name: QuestionScreenName): Promise<void> {
    await importQuestion(name).catch(() => {});
  }

  #activate(
    name: QuestionScreenName,
    question: Question | null,
    sliderSteps?: readonly number[],
  ): void {
    this.#zoomState = null;
    this.question = question;
    this.#moment = null;
    this.#deps.store.getState().setQuestion(name, sliderSteps);
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Undefined, which is told, when it cannot be had. */
  async #load(name: QuestionScreenName): Promise<Question | null | undefined> {
    try {
      const pendingLoad = importQuestion(name);
      this.pendingLoad = pendingLoad;
      return await pendingLoad;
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

  /** The present moment; the same object until an event changes it. */
  moment(): QuestionMoment {
    const { player } = this.#deps;
    const view = player.view();
    const { write, page } = this.#lifecycles.current();
    const cached = this.#moment;
    if (cached?.view === view && cached.write === write && cached.page === page) return cached;
    const group = view.groups[lastWrittenGroupId(view) ?? 0] ?? view.groups[0];
    if (!group) throw new Error('every volume has a group');
    this.#moment = {
      run: player.run(),
      view,
      group,
      write,
      page,
      lostCommitLsn: this.#lifecycles.lostCommitLsn(),
      sliderSteps: this.#deps.store.getState().sliderSteps,
      eventsNewestFirst: () => this.#lifecycles.eventsNewestFirst(),
      inspect: player.inspect,
    };
    return this.#moment;
  }

  /** What the question says of the present moment; to let time run is not proposed while it does. */
  caption(): QuestionCaption | null {
    const moment = this.moment();
    const { question } = this;
    // Most frames show the moment of the one before.
    if (this.#captionCache?.moment !== moment || this.#captionCache.question !== question) {
      this.#captionCache = { moment, question, caption: question?.caption(moment) ?? null };
    }
    const { caption } = this.#captionCache;
    if (!caption?.action || !isWaitOnlyAction(caption.action) || !this.#deps.player.isPlaying())
      return caption;
    const { action: _, ...rest } = caption;
    return rest;
  }

  /** The short address of a question in which nobody has done anything yet. */
  shortUrlHash(): string | undefined {
    const { player, store } = this.#deps;
    const { question, isLanding, sliderSteps } = store.getState();
    const initialRun = this.question?.opening()?.run;
    const isUnmodified =
      question === 'answers' ||
      (sliderSteps.length === 0 && initialRun !== undefined && deepEqual(player.run(), initialRun));
    return isLanding && isUnmodified ? `#q=${question}` : undefined;
  }

  /** Moves a slider. */
  setSlider(slider: number, step: number): void {
    this.#deps.store.getState().setSliderStep(slider, step);
    this.#moment = null;
    this.#notify();
  }

  /** Does what the question proposes, and lets time run until it has been seen. */
  async runAction({ acts = [], opensRun, until, resetsZoom }: QuestionAction): Promise<void> {
    const { player } = this.#deps;
    if (resetsZoom) this.#resetZoom();
    if (opensRun?.until) this.#openRun(opensRun, this.question);
    // Where nothing is played, the run before can be had again as it stood.
    else if (opensRun) player.replaceRun(opensRun.run, opensRun.at);
    const stopCondition = until ?? opensRun?.until;
    if (!stopCondition) return this.#applyAndPlay(acts);
    for (const act of acts) player.intervene(act);
    await this.#playback.playUntil(stopCondition);
  }

  /** Does something in the picture: what is proposed, or something else. */
  async act(act: Act): Promise<void> {
    const action = this.caption()?.action;
    if (action && deepEqual(action.acts?.at(-1), act)) return this.runAction(action);
    await this.#applyAndPlay([act]);
  }

  /** Does something, and lets time run until what comes of it has been seen. */
  async #applyAndPlay(acts: readonly Act[]): Promise<void> {
    const last = acts.at(-1);
    if (!last) return;
    const { player } = this.#deps;
    const { pauseConditionForAct } = await import('../../lessons/questions/load.ts');
    const until = pauseConditionForAct(player.view(), last, this.#baseRateUs ?? player.rateUs());
    for (const act of acts) player.intervene(act);
    await this.#playback.playUntil(until);
  }

  /** Looks closer at a thing of this name, or from farther away; the question waits meanwhile. */
  async zoom(direction: 1 | -1, name: string | null): Promise<void> {
    const { zoomLevelBelow, zoomLevelAbove, initialZoomLevel, questionForZoomLevel } = await import(
      '../../lessons/questions/zoom/zoom-question.ts'
    );
    const moment = this.moment();
    const level =
      this.#zoomState?.level ?? initialZoomLevel(this.#deps.store.getState().question, moment);
    const next =
      direction === 1 ? zoomLevelBelow(level, moment, name) : zoomLevelAbove(level, moment);
    if (!next) return;
    this.#zoomState = {
      level: next,
      originalQuestion: this.#zoomState ? this.#zoomState.originalQuestion : this.question,
    };
    this.question = questionForZoomLevel(next);
    this.#notify();
  }

  /** Back to the picture of the question. */
  #resetZoom(): void {
    if (!this.#zoomState) return;
    this.question = this.#zoomState.originalQuestion;
    this.#zoomState = null;
    this.#notify();
  }

  /** Goes straight to what happens next by itself. */
  skipToNextEvent = (): Promise<void> =>
    skipToEvent(
      this.#deps.player,
      isStatusChangeOrConsoleReply,
      () => this.caption()?.isWaiting === true,
    );

  /** Whether time runs at the pace that each of several things takes: nothing of that may be left out. */
  isMultiPhasePlayback = (): boolean => this.#playback.isMultiPhase;
}
