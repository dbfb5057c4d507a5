import type { Question, QuestionOpening } from '../../../lessons/kit/question.ts';
import { isStepName, type LessonName } from '../../../lessons/names.ts';
import { afterSeek } from '../../run/after-seek.ts';
import type { RunHistory } from '../../run/run-history.ts';
import {
  isLessonScreen,
  isSqlScreen,
  type Screen,
  screenNamed,
} from '../../store/navigation/screen.ts';
import { type GuideState, START_STATE, UNGUIDED_STATE } from '../guide/guide-state.ts';
import type { QuestionGuide } from '../guide/question-guide.ts';
import type { QuestionActions } from '../runner/question-actions.ts';
import type { QuestionDeps } from '../runner/question-deps.ts';
import type { QuestionMoments } from '../runner/question-moments.ts';
import { countPresetInterventions, screenOpenings } from '../runner/question-openings.ts';
import type { QuestionPlayback } from '../runner/question-playback.ts';

interface QuestionOpenerDeps extends QuestionDeps {
  readonly guide: QuestionGuide;
  readonly actions: QuestionActions;
  readonly moments: QuestionMoments;
  readonly playback: QuestionPlayback;
  load(name: LessonName): Promise<Question | null | undefined>;
  setQuestion(question: Question | null): void;
}

interface SavedState extends QuestionOpening {
  readonly history: RunHistory;
  readonly guide: GuideState;
  /** The first screen's `StepSelection`. */
  readonly step: string | null;
}

/** Switches the run, the guide and the screen to a question, and remembers the one that it leaves. */
export class QuestionOpener {
  readonly #deps: QuestionOpenerDeps;
  /** The run, position, and playback rate that each question had when the user left it. */
  readonly #savedStates = new Map<LessonName, SavedState>();

  constructor(deps: QuestionOpenerDeps) {
    this.#deps = deps;
  }

  /**
   * Opens a question at its saved state. Starts from the beginning if there is no saved state or
   * `restart` is true.
   */
  async open(name: LessonName, restart = false): Promise<void> {
    const question = await this.#deps.store.getState().load(this.#deps.load(name));
    if (question === null && isStepName(name)) this.#deps.store.getState().openCourse('chapters');
    else if (question !== undefined) await this.start(name, question, restart);
  }

  /** Like `open`, for a question that has loaded. The screen changes synchronously. */
  async start(
    requested: LessonName,
    question: Question | null,
    restart: boolean,
    opening = this.#openingsOf(requested, question)[0],
  ): Promise<void> {
    const { screen, openCourse, showPanel } = this.#deps.store.getState();
    const name = question?.chapter?.step ?? requested;
    if (name === 'course') return openCourse();
    // If the user is returning to the same question, its state was saved when they left.
    if (isLessonScreen(screen) && screen.lesson !== name) this.#saveState(screen.lesson);
    else if (isSqlScreen(screen)) this.#saveState('own');
    const saved = restart ? undefined : this.#savedStates.get(name);
    this.#deps.setQuestion(null);
    // The address bar must not record the new run under the previous question's name.
    this.#deps.player.batch(() => {
      if (saved) this.#reopen(saved, question);
      else if (opening) this.#deps.actions.openRun(opening, question);
      this.#deps.guide.restore(
        saved?.guide ?? (question?.prediction || question?.isGuided ? START_STATE : UNGUIDED_STATE),
      );
      this.#activate(screenNamed(name), question, saved?.sliderSteps);
      if (name === 'own') showPanel('sql');
      this.#applyView(question);
      if (saved?.step) this.#deps.stepSelection.setState(saved.step);
    });
    if (!saved) await this.#playOpening(opening);
  }

  #reopen(saved: SavedState, question: Question | null): void {
    this.#deps.actions.openRun(saved, question);
    // A question's guide has its own way back.
    if (!question) this.#deps.player.restoreHistory(saved.history, true);
  }

  #openingsOf(name: LessonName, question: Question | null): readonly QuestionOpening[] {
    const opening = question?.opening(undefined, this.#deps.word.getState());
    return opening ? [opening] : screenOpenings(name);
  }

  /**
   * Shows a question, and leaves the workbench if it is open. If the question's run is already
   * open, it continues from the current position.
   */
  async show(name: LessonName): Promise<void> {
    const { player, store } = this.#deps;
    const question = await store.getState().load(this.#deps.load(name));
    if (question === undefined) return;
    const openings = this.#openingsOf(name, question);
    const isSame = store.getState().lesson === name;
    if (isSame && openings.some((each) => each.run.scenario.id === player.run().scenario.id))
      store.getState().setHidesTools(true);
    else await this.start(name, question, isSame);
  }

  async #playOpening(opening: QuestionOpening | undefined): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    if (!opening?.isLive)
      await this.#deps.playback.playOpening(opening?.until, this.#deps.guide.isAtStart());
    // Playback would cancel a seek to the opening that takes several time slices.
    else if (!reducedMotion()) await afterSeek(player, () => player.play());
  }

  /** Saves the current question's run and position, so that `open` can resume there. */
  #saveState(lesson: LessonName): void {
    const { player, store } = this.#deps;
    const [run, at] = [player.run(), player.position()];
    const rateUs = this.#deps.actions.baseRateUs ?? player.rateUs();
    const { sliderSteps } = store.getState();
    this.#savedStates.set(lesson, {
      run,
      history: player.history(),
      at,
      rateUs,
      sliderSteps,
      guide: this.#deps.guide.state,
      step: this.#deps.stepSelection.getState(),
    });
  }

  /** Opens a screen on the run that a link or a file has opened. `question` is the screen's, if any. */
  resume(
    screen: Screen,
    question: Question | null,
    sliderSteps?: readonly number[],
    guide = UNGUIDED_STATE,
  ): void {
    const { player } = this.#deps;
    this.#deps.actions.baseRateUs = question?.opening()?.rateUs ?? null;
    const lockedActs = countPresetInterventions(player.run(), question);
    player.restoreHistory({ ...player.history(), lockedActs }, true);
    this.#deps.guide.restore(guide);
    this.#activate(screen, question, sliderSteps);
  }

  /** Points the workbench view that a chapter's step shows at the step's subject. */
  #applyView(question: Question | null): void {
    if (!question?.chapter) return;
    const { select, setFocusGroup } = this.#deps.store.getState();
    select(null);
    setFocusGroup(question.view?.group ?? null);
  }

  #activate(screen: Screen, question: Question | null, sliderSteps: readonly number[] = []): void {
    const { store, stepSelection } = this.#deps;
    this.#deps.setQuestion(question);
    this.#deps.moments.invalidate();
    store.getState().navigate({ type: 'OPEN', screen });
    if (screen.kind === 'chapter') store.getState().saveLastStep(screen.lesson);
    store.getState().setSliderSteps(sliderSteps);
    store.getState().setOpened(undefined);
    stepSelection.setState(null);
    this.#deps.refresh();
  }

  async startOver(opening: QuestionOpening, question: Question | null): Promise<void> {
    const { player, store } = this.#deps;
    player.batch(() => {
      this.#deps.actions.openRun(opening, question);
      this.#deps.guide.restore(START_STATE);
      store.getState().setSliderSteps([]);
      this.#deps.refresh();
    });
    await this.#playOpening(opening);
  }
}
