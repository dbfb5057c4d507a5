import { createActor } from 'xstate';
import { needsChecker } from '../../lessons/conditions/condition.ts';
import {
  advancePatternWatch,
  type ConditionContext,
  evaluateCondition,
  type PatternWatch,
} from '../../lessons/conditions/watch.ts';
import { proseToPlainText } from '../../lessons/glossary/prose.ts';
import { stepFitsLandingPage } from '../../lessons/steps/fits-landing-page.ts';
import { resolvePlaceholders } from '../../lessons/steps/placeholders.ts';
import type { Chapter } from '../../lessons/steps/step.ts';
import { formatStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type { AppStore } from '../store/app-store.ts';
import { parseSelection } from '../store/selection-text.ts';
import type { ActiveStoryStep } from '../store/story.ts';
import {
  createStepAttempt,
  isBeforeAttempt,
  isCompletionStillValid,
  pendingStepActs,
  type StepAttempt,
  stepCompletionAt,
} from './step-attempt.ts';
import {
  focusedGroupOfStep,
  hasSameSeedAndConfig,
  stepDurationUs,
  stepPlaybackRate,
} from './step-setup.ts';
import { StoryAutoplay } from './story-autoplay.ts';
import { storyMachine } from './story-machine.ts';

/** Whoever has been at a step for so long gets a hint. */
const HINT_DELAY_MS = 20_000;
/** How a step is shown where motion is reduced. */
export const ANIMATION_SKIPPED_MESSAGE = 'Skipped the animation because reduced motion is on.';

/** What the story is told with. */
export interface StoryDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  verdict(): CheckerVerdict;
  reducedMotion(): boolean;
  /** Says a sentence to those who listen. */
  announce(sentence: string): void;
}

/** Leads through the story on the run that the page plays: what a step waits for may be brought about by anybody. */
export class StoryController {
  readonly chapters: readonly Chapter[];
  readonly #deps: StoryDeps;
  readonly #chart = createActor(storyMachine).start();
  readonly #autoplay: StoryAutoplay;
  #attempt: StepAttempt | null = null;
  #cancelHint: (() => void) | null = null;

  constructor(deps: StoryDeps, chapters: readonly Chapter[]) {
    this.#deps = deps;
    this.chapters = chapters;
    this.#autoplay = new StoryAutoplay(deps);
    deps.store.subscribe(({ selection }, previous) => {
      if (!selection || selection === previous.selection || !this.#attempt) return;
      this.#attempt.inspected.add(`${selection.kind}:${selection.id}`);
      this.refresh();
    });
    deps.store.subscribe(({ isLanding }, previous) => {
      // Words about what is not on the screen help nobody: whoever goes there goes back to their question.
      if (
        isLanding &&
        !previous.isLanding &&
        this.#attempt &&
        !stepFitsLandingPage(this.#attempt.step)
      )
        this.close();
    });
    deps.store.subscribe(({ autoplay }, previous) => {
      if (autoplay !== previous.autoplay) this.#scheduleAutoplay();
    });
  }

  /** Opens a step exactly where it begins. False when there is no such step. */
  open(place: StoryStepRef): boolean {
    const found = this.#findStep(place);
    return found !== null && this.#enterStep(found.chapter, found.stepIndex, null);
  }

  /** Opens the very first step. */
  openFirst(): void {
    const [first] = this.chapters;
    if (first) this.#enterStep(first, 0, null);
  }

  /**
   * Goes on at a step in a run that is open already, as a link brings it: how the run is looked at and whether
   * it plays is the link's. False when there is no such step.
   */
  resumeFromLink(place: StoryStepRef): boolean {
    const found = this.#findStep(place);
    const attempt = found && createStepAttempt(found.chapter, found.stepIndex, null);
    if (!attempt) return false;
    this.#beginAttempt(attempt);
    this.#evaluateStep();
    this.#scheduleAutoplay();
    return true;
  }

  /** The next step: on from what the reader has made of this one, or from its own beginning. */
  next(): void {
    const attempt = this.#attempt;
    if (!attempt) return;
    const { chapter, stepIndex } = attempt;
    const nextStep = chapter.steps[stepIndex + 1];
    const continuesRun = this.#state() === 'done' && !nextStep?.opening;
    const start = continuesRun ? (attempt.completion?.at ?? null) : null;
    if (nextStep) this.#enterStep(chapter, stepIndex + 1, start);
    else this.#changeChapter(1);
  }

  /** The step before, where it began. */
  back(): void {
    if (!this.#attempt) return;
    const { chapter, stepIndex } = this.#attempt;
    if (stepIndex > 0) this.#enterStep(chapter, stepIndex - 1, null);
    else this.#changeChapter(-1);
  }

  /** Takes one of the choices of a prediction. */
  choosePrediction(choice: number): void {
    const { store, announce } = this.#deps;
    const { story, setStory } = store.getState();
    const chosen = this.#attempt?.step.prediction?.choices[choice];
    if (!story || !chosen || story.choice !== null) return;
    setStory({ ...story, choice });
    announce(proseToPlainText(chosen.feedback, new Map()));
  }

  /** Does what the step asks for, if nobody has, and lets the run go on until it has come true. */
  show(): void {
    const { player } = this.#deps;
    if (this.#state() === 'away') this.restartStep();
    this.#autoplay.stop();
    const attempt = this.#attempt;
    if (!attempt) return;
    // Where the step begins may be far into the run, and nothing is done on the way.
    if (player.state() !== 'seeking') this.#performStepAction(attempt);
    else void player.settled().then((isSettled) => isSettled && this.#performStepAction(attempt));
  }

  #performStepAction(attempt: StepAttempt): void {
    const { player, store, reducedMotion } = this.#deps;
    if (this.#attempt !== attempt || this.#state() !== 'waiting') return;
    const { action, view } = attempt.step;
    store.getState().setTab(view);
    for (const act of pendingStepActs(attempt, player.run())) player.intervene(act);
    for (const place of action.selects ?? []) store.getState().select(parseSelection(place));
    if (action.autoplay && reducedMotion()) void this.#skipToStepEnd(attempt);
    else if (action.autoplay) player.play();
    this.refresh();
  }

  /** As far as the step takes by itself; beat by beat, as time runs with reduced motion, it would take long. */
  async #skipToStepEnd(attempt: StepAttempt): Promise<void> {
    const { player } = this.#deps;
    this.#updateActiveStep({ skippedAnimation: true });
    player.seekUntil(player.position().timeUs + stepDurationUs(attempt.span));
    const isSettled = await player.settled();
    if (this.#attempt !== attempt) return;
    if (isSettled) this.refresh();
    if (this.#state() !== 'waiting') return;
    // The checker looks behind what is shown, and has to come here first.
    if (isSettled && needsChecker(attempt.step.until)) return;
    this.#updateActiveStep({ skippedAnimation: false });
    if (isSettled) player.play();
  }

  /** Puts everything back as it was when the step began. */
  restartStep(): void {
    if (this.#attempt) this.#enterStep(this.#attempt.chapter, this.#attempt.stepIndex, null);
  }

  /** Leaves the story; the run stays as it is. */
  close(): void {
    this.#cancelHint?.();
    this.#autoplay.stop();
    this.#deps.store.getState().setAutoplay(false);
    this.#attempt = null;
    this.#chart.send({ type: 'CLOSE' });
    const { setStory, setHighlighted } = this.#deps.store.getState();
    setStory(null);
    setHighlighted([]);
  }

  /** A test of events: playing stops at the one that makes the step come true. Null when nothing is waited for. */
  createPausePredicate(): ((event: AuroraEvent) => boolean) | null {
    const attempt = this.#attempt;
    if (!attempt || this.#state() !== 'waiting') return null;
    const { player } = this.#deps;
    let progress = attempt.reader.readToPlayhead(player).progress;
    const context = this.#conditionContext(attempt);
    return (event) => {
      if (event.notes.length === 0) return false;
      progress = advancePatternWatch(progress, event);
      return this.#isConditionMet(attempt, progress, context);
    };
  }

  /** Looks at the run as it is now. Called whenever what the page shows of it is renewed. */
  refresh(): void {
    const { player } = this.#deps;
    const wasWaiting = this.#state() === 'waiting';
    this.#evaluateStep();
    if (!wasWaiting || this.#state() !== 'done') return;
    if (player.state() !== 'paused') player.pause();
    this.#announceOutcome();
  }

  #evaluateStep(): void {
    const attempt = this.#attempt;
    if (!attempt) return;
    const { player } = this.#deps;
    if (attempt.completion && !isCompletionStillValid(attempt.completion, player.run())) {
      attempt.completion = null;
      this.#chart.send({ type: 'UNDONE' });
      this.#updateActiveStep({ skippedAnimation: false, figures: new Map() });
    }
    if (this.#hasDiverged(attempt)) this.#markDiverged();
    else if (this.#state() === 'away')
      this.#chart.send({ type: 'RETURN', isCompleted: attempt.completion !== null });
    if (this.#state() === 'waiting' && player.state() !== 'seeking') {
      const { progress } = attempt.reader.readToPlayhead(player);
      if (this.#isConditionMet(attempt, progress, this.#conditionContext(attempt)))
        this.#completeStep(attempt, progress);
    }
    this.#publishState();
  }

  /** Whoever opens another run means to look at that one. */
  #markDiverged(): void {
    if (this.#state() === 'away') return;
    this.#chart.send({ type: 'STRAY' });
    this.#deps.store.getState().setAutoplay(false);
  }

  #state = (): string => this.#chart.getSnapshot().value;

  #findStep({
    chapter: id,
    step: name,
  }: StoryStepRef): Pick<StepAttempt, 'chapter' | 'stepIndex'> | null {
    const chapter = this.chapters.find((each) => each.id === id);
    const stepIndex = chapter?.steps.findIndex((step) => name === '' || step.id === name) ?? -1;
    return chapter && stepIndex >= 0 ? { chapter, stepIndex } : null;
  }

  /** Puts a step on the page with its own look: on from `start`, or from where it begins by itself. */
  #enterStep(chapter: Chapter, stepIndex: number, start: Position | null): boolean {
    const { player, store } = this.#deps;
    const attempt = createStepAttempt(
      chapter,
      stepIndex,
      start && { run: player.run(), at: start },
    );
    if (!attempt) return false;
    // What comes now is not the step's that is left.
    this.#attempt = null;
    if (start === null) player.open(attempt.span.start.run, attempt.span.start.at);
    else {
      player.pause();
      // The run may have gone on since, perhaps past what this step waits for.
      if (comparePositions(player.position(), start) !== 0) player.seek(start);
    }
    const { select, setFocusGroup, setKillMode, setLanding, setTab } = store.getState();
    select(null);
    setKillMode(false);
    if (!stepFitsLandingPage(attempt.step)) setLanding(false);
    setTab(attempt.step.view);
    setFocusGroup(focusedGroupOfStep(attempt.step));
    player.setRate(stepPlaybackRate(attempt.span));
    this.#beginAttempt(attempt);
    this.refresh();
    this.#scheduleAutoplay();
    return true;
  }

  /** Is at a step from now on, in the run as it is. */
  #beginAttempt(attempt: StepAttempt): void {
    const { store, frames } = this.#deps;
    const place = storyLocationOf(attempt);
    this.#attempt = attempt;
    this.#chart.send({ type: 'OPEN' });
    const { setHighlighted, setStory, saveStoryPosition } = store.getState();
    setHighlighted(attempt.step.focus);
    setStory({
      ...place,
      done: false,
      hasLeftRun: false,
      showsHint: false,
      skippedAnimation: false,
      choice: null,
      figures: new Map(),
    });
    this.#cancelHint?.();
    this.#cancelHint = frames.after(HINT_DELAY_MS, () => this.#showHint());
    saveStoryPosition(formatStepRef(place));
  }

  /** To the first step of the next chapter, or of the one before. */
  #changeChapter(direction: 1 | -1): void {
    const attempt = this.#attempt;
    if (!attempt) return;
    const chapter = this.chapters[this.chapters.indexOf(attempt.chapter) + direction];
    if (chapter) this.#enterStep(chapter, direction === 1 ? 0 : chapter.steps.length - 1, null);
    else this.#deps.store.getState().setAutoplay(false);
  }

  #conditionContext({ inspected }: StepAttempt): ConditionContext {
    const { violations } = this.#deps.verdict();
    return {
      selected: [...inspected],
      violated: violations.map(({ invariant }) => invariant),
    };
  }

  #isConditionMet(
    { step }: StepAttempt,
    progress: PatternWatch,
    context: ConditionContext,
  ): boolean {
    return evaluateCondition(step.until, progress, () => this.#deps.player.view(), context);
  }

  #completeStep(attempt: StepAttempt, progress: PatternWatch): void {
    const { player, store, verdict } = this.#deps;
    const { until } = attempt.step;
    // The checker tells of what lies behind by then.
    const found =
      'violated' in until
        ? verdict().violations.find(({ invariant }) => invariant === until.violated)
        : undefined;
    attempt.completion = stepCompletionAt(player.run(), found?.at ?? player.position());
    this.#cancelHint?.();
    this.#chart.send({ type: 'MET' });
    this.#updateActiveStep({ figures: resolvePlaceholders(attempt.step, progress) });
    store.getState().markStepDone(formatStepRef(storyLocationOf(attempt)));
    this.#scheduleAutoplay();
  }

  #announceOutcome(): void {
    const { store, announce } = this.#deps;
    const { story } = store.getState();
    if (!story || !this.#attempt) return;
    const outcome = proseToPlainText(this.#attempt.step.outcome, story.figures);
    announce(story.skippedAnimation ? `${ANIMATION_SKIPPED_MESSAGE} ${outcome}` : outcome);
  }

  #updateActiveStep(change: Partial<ActiveStoryStep>): void {
    const { story, setStory } = this.#deps.store.getState();
    if (story) setStory({ ...story, ...change });
  }

  /** For whoever watches: shows the step once its text was read, and goes on once its outcome was. */
  #scheduleAutoplay(): void {
    if (!this.#attempt) return;
    const { step } = this.#attempt;
    const state = this.#state();
    if (state === 'done') this.#autoplay.scheduleAfterReading(step.outcome, () => this.next());
    else if (state === 'waiting')
      this.#autoplay.scheduleAfterReading(step.intro, () => this.show());
  }

  /** Whether the run is another one than the story's, or its past is. */
  #hasDiverged(attempt: StepAttempt): boolean {
    const { player } = this.#deps;
    if (isBeforeAttempt(player.position(), attempt) && player.state() !== 'seeking') return true;
    return !hasSameSeedAndConfig(player.run(), attempt.span.start.run);
  }

  #showHint(): void {
    if (this.#state() !== 'done') this.#updateActiveStep({ showsHint: true });
  }

  #publishState(): void {
    const { story } = this.#deps.store.getState();
    if (!story) return;
    const done = this.#state() === 'done';
    const hasLeftRun = this.#state() === 'away';
    if (done !== story.done || hasLeftRun !== story.hasLeftRun)
      this.#updateActiveStep({ done, hasLeftRun });
  }
}

const storyLocationOf = ({ chapter, step }: StepAttempt): StoryStepRef => ({
  chapter: chapter.id,
  step: step.id,
});
