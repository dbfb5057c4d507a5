/**
 * Runs the story: guided chapters whose steps play on the page's own run. Each step opens a run at
 * a known position, suggests acts, and waits for a condition on the events or the cluster state.
 *
 * `StoryController` drives the current `StepAttempt`, and `storyMachine` tracks whether that
 * attempt is waiting, done, or diverged from the step's run. `StoryLoader` loads the controller and
 * the chapters lazily. `story-autoplay.ts` advances steps on a timer, and `puzzle-session.ts` opens
 * and checks puzzles.
 */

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
import { currentStepRef } from '../../lessons/steps/removed-steps.ts';
import { type Chapter, predictionFeedback, type StoryStep } from '../../lessons/steps/step.ts';
import { formatStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type { AppStore } from '../store/app-store.ts';
import { parseSelection } from '../store/selection-text.ts';
import type { ActiveStoryStep } from '../store/story.ts';
import {
  countSetupActs,
  createStepAttempt,
  isBeforeAttempt,
  isCompletionStillValid,
  lacksStepSetup,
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

/** The time on an unfinished step after which a hint is shown. */
const HINT_DELAY_MS = 20_000;
export const ANIMATION_SKIPPED_MESSAGE = 'Skipped the animation because reduced motion is on.';

export interface StoryDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  verdict(): CheckerVerdict;
  reducedMotion(): boolean;
  /** Announces a sentence to screen readers. */
  announce(sentence: string): void;
}

/** A completed step as the user left it. */
interface FinishedStep {
  readonly attempt: StepAttempt;
  readonly run: Run;
  readonly progress: ActiveStoryStep;
}

/**
 * Guides the user through the story's steps. A step is completed as soon as its condition holds,
 * whether the user or the story applied the acts.
 */
export class StoryController {
  readonly chapters: readonly Chapter[];
  readonly #deps: StoryDeps;
  readonly #chart = createActor(storyMachine).start();
  readonly #autoplay: StoryAutoplay;
  readonly #finished = new Map<StoryStep, FinishedStep>();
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
    deps.store.subscribe(({ story }, previous) => {
      if (story === null && previous.story !== null) this.#endAttempt();
    });
    deps.store.subscribe(({ autoplay }, previous) => {
      if (autoplay !== previous.autoplay) this.#scheduleAutoplay();
    });
  }

  /** Opens a step at its scripted start. Returns false if the step does not exist. */
  open(place: StoryStepRef): boolean {
    const found = this.#findStep(place);
    return found !== null && this.#enterStep(found.chapter, found.stepIndex, null);
  }

  /** Opens the first step of the first chapter. */
  openFirst(): void {
    const [first] = this.chapters;
    if (first) this.#enterStep(first, 0, null);
  }

  /** Returns the full name of a step, or null if it does not exist. */
  resolve(place: StoryStepRef): StoryStepRef | null {
    const found = this.#findStep(place);
    const step = found?.chapter.steps[found.stepIndex];
    return found && step ? { chapter: found.chapter.id, step: step.id } : null;
  }

  /** Resumes the step that a link has opened, keeping the link's run, view and playback state. */
  resumeFromLink({ choice, inspected }: LinkUiSettings): void {
    const { screen } = this.#deps.store.getState();
    const found = screen.kind === 'chapter' ? this.#findStep(screen.step) : null;
    const attempt = found && createStepAttempt(found.chapter, found.stepIndex, null);
    if (!attempt) return;
    this.#showChapter(attempt);
    this.#beginAttempt(attempt);
    if (typeof choice === 'number') this.choosePrediction(choice);
    if (inspected === true)
      for (const key of attempt.step.action.selects ?? []) attempt.inspected.add(key);
    this.#evaluateStep();
    this.#scheduleAutoplay();
  }

  /**
   * Opens the next step. If the current step is done and the next has no opening of its own, the
   * user's run continues. Otherwise, the next step begins at its scripted start.
   */
  next(): void {
    const attempt = this.#attempt;
    if (!attempt) return;
    const { chapter, stepIndex } = attempt;
    this.#rememberOutcome(attempt);
    const nextStep = chapter.steps[stepIndex + 1];
    const continuesRun = this.#state() === 'done' && !nextStep?.opening;
    const start = continuesRun ? (attempt.completion?.at ?? null) : null;
    if (nextStep) this.#enterStep(chapter, stepIndex + 1, start);
    else this.#changeChapter(1);
  }

  /** Opens the previous step: at its outcome if the user completed it, and otherwise at its start. */
  back(): void {
    if (!this.#attempt) return;
    const { chapter, stepIndex } = this.#attempt;
    const previous = chapter.steps[stepIndex - 1];
    const finished = previous && this.#finished.get(previous);
    if (finished) this.#returnToOutcome(finished);
    else if (previous) this.#enterStep(chapter, stepIndex - 1, null);
    else this.#changeChapter(-1);
  }

  #rememberOutcome(attempt: StepAttempt): void {
    const { player, store } = this.#deps;
    const { story: progress } = store.getState();
    if (progress?.done) this.#finished.set(attempt.step, { attempt, run: player.run(), progress });
  }

  #returnToOutcome({ attempt, run, progress }: FinishedStep): void {
    this.#attempt = null;
    this.#showChapter(attempt);
    this.#deps.player.open(run, attempt.completion?.at);
    this.#applyViewSettings(attempt);
    this.#beginAttempt(attempt);
    this.#chart.send({ type: 'COMPLETE' });
    this.#updateActiveStep(progress);
    this.#finished.delete(attempt.step);
    this.#scheduleAutoplay();
  }

  /** Records the user's prediction, which can change until the step's outcome is shown. */
  choosePrediction(choice: number): void {
    if (this.#attempt?.step.prediction?.choices[choice] && this.#state() !== 'done')
      this.#updateActiveStep({ choice });
  }

  /**
   * Demonstrates the step: applies its acts, unless they are already applied, and plays until its
   * condition is met.
   */
  show(): void {
    const { player } = this.#deps;
    if (this.#state() === 'diverged') this.restartStep();
    this.#autoplay.stop();
    const attempt = this.#attempt;
    if (!attempt) return;
    // The seek to the step's start may still be in progress, and the acts must not be applied
    // before it ends.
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

  /**
   * Seeks through the step's scripted duration. With reduced motion, playback moves one key event
   * at a time, which would take too long.
   */
  async #skipToStepEnd(attempt: StepAttempt): Promise<void> {
    const { player } = this.#deps;
    this.#updateActiveStep({ skippedAnimation: true });
    player.seekUntil(player.position().timeUs + stepDurationUs(attempt.span));
    const isSettled = await player.settled();
    if (this.#attempt !== attempt) return;
    if (isSettled) this.refresh();
    if (this.#state() !== 'waiting') return;
    // The step's condition depends on the invariant checker, which lags behind the playhead. Stay
    // paused while the checker catches up.
    if (isSettled && needsChecker(attempt.step.until)) return;
    this.#updateActiveStep({ skippedAnimation: false });
    if (isSettled) player.play();
  }

  /** Reopens the current step at its scripted start. */
  restartStep(): void {
    if (this.#attempt) this.#enterStep(this.#attempt.chapter, this.#attempt.stepIndex, null);
  }

  #endAttempt(): void {
    this.#cancelHint?.();
    this.#autoplay.stop();
    this.#deps.store.getState().setAutoplay(false);
    this.#attempt = null;
    this.#chart.send({ type: 'CLOSE' });
    this.#deps.store.getState().setHighlighted([]);
  }

  /**
   * Returns a predicate that is true for the event that completes the step, so that playback pauses
   * there. Returns null if no step is waiting.
   */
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

  /**
   * Reevaluates the current step. If it has just been completed, pauses and announces the outcome.
   * Called whenever the player summary is updated.
   */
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
    else if (this.#state() === 'diverged')
      this.#chart.send({ type: 'RETURN', isCompleted: attempt.completion !== null });
    if (this.#state() === 'waiting' && player.state() !== 'seeking') {
      const { progress } = attempt.reader.readToPlayhead(player);
      if (this.#isConditionMet(attempt, progress, this.#conditionContext(attempt)))
        this.#completeStep(attempt, progress);
    }
    this.#publishState();
  }

  /**
   * Marks the step as diverged and stops autoplay, which would otherwise replace the run that the
   * user chose.
   */
  #markDiverged(): void {
    if (this.#state() === 'diverged') return;
    this.#chart.send({ type: 'DIVERGE' });
    this.#deps.store.getState().setAutoplay(false);
  }

  #state = (): string => this.#chart.getSnapshot().value;

  #findStep(place: StoryStepRef): Pick<StepAttempt, 'chapter' | 'stepIndex'> | null {
    const { chapter: id, step: name } = currentStepRef(place);
    const chapter = this.chapters.find((each) => each.id === id);
    const stepIndex = chapter?.steps.findIndex((step) => name === '' || step.id === name) ?? -1;
    return chapter && stepIndex >= 0 ? { chapter, stepIndex } : null;
  }

  /**
   * Opens a step and applies its view settings. Continues the current run from `start`, or opens
   * the step's own run if `start` is null.
   */
  #enterStep(chapter: Chapter, stepIndex: number, start: Position | null): boolean {
    const { player } = this.#deps;
    const attempt = createStepAttempt(
      chapter,
      stepIndex,
      start && { run: player.run(), at: start },
    );
    if (!attempt) return false;
    // Clear the attempt first, so that the changes below do not count toward the previous step.
    this.#attempt = null;
    this.#showChapter(attempt);
    if (start === null) player.open(attempt.span.start.run, attempt.span.start.at);
    else {
      player.pause();
      // The run may have continued since `start`, possibly past the event that this step waits for.
      if (comparePositions(player.position(), start) !== 0) player.seek(start);
    }
    this.#applyViewSettings(attempt);
    this.#beginAttempt(attempt);
    this.refresh();
    this.#scheduleAutoplay();
    return true;
  }

  #applyViewSettings(attempt: StepAttempt): void {
    const { player, store } = this.#deps;
    const { select, setFocusGroup, setKillMode, setOpened, setTab } = store.getState();
    select(null);
    setOpened(attempt.step.opens);
    setKillMode(false);
    setTab(attempt.step.view);
    setFocusGroup(focusedGroupOfStep(attempt.step));
    player.setRate(stepPlaybackRate(attempt.span));
  }

  #showChapter(attempt: StepAttempt): void {
    const [step, fitsSimple] = [storyLocationOf(attempt), stepFitsLandingPage(attempt.step)];
    this.#deps.store.getState().navigate({ type: 'OPEN_CHAPTER', step, fitsSimple });
  }

  /** Makes the attempt the current one, without changing the run. */
  #beginAttempt(attempt: StepAttempt): void {
    const { player, store, frames } = this.#deps;
    player.lockActs(countSetupActs(attempt, player.run()));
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
      hasInspected: false,
      figures: new Map(),
    });
    this.#cancelHint?.();
    this.#cancelHint = frames.after(HINT_DELAY_MS, () => this.#showHint());
    saveStoryPosition(formatStepRef(place));
  }

  /** Opens the first step of the next chapter, or the last step of the previous chapter. */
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
    // The checker reports a violation after a delay, so use the violation's position instead of the
    // playhead.
    const found =
      'violated' in until
        ? verdict().violations.find(({ invariant }) => invariant === until.violated)
        : undefined;
    attempt.completion = stepCompletionAt(player.run(), found?.at ?? player.position());
    this.#cancelHint?.();
    this.#chart.send({ type: 'COMPLETE' });
    this.#updateActiveStep({
      figures: resolvePlaceholders(attempt.step, progress),
      hasInspected: 'selected' in until,
    });
    store.getState().markStepDone(formatStepRef(storyLocationOf(attempt)));
    this.#scheduleAutoplay();
  }

  #announceOutcome(): void {
    const { store, announce } = this.#deps;
    const { story } = store.getState();
    if (!story || !this.#attempt) return;
    const { step } = this.#attempt;
    const chosen = story.choice === null ? undefined : step.prediction?.choices[story.choice];
    const text = chosen ? `${step.outcome} ${predictionFeedback(chosen)}` : step.outcome;
    const outcome = proseToPlainText(text, story.figures);
    announce(story.skippedAnimation ? `${ANIMATION_SKIPPED_MESSAGE} ${outcome}` : outcome);
  }

  #updateActiveStep(change: Partial<ActiveStoryStep>): void {
    const { story, setStory } = this.#deps.store.getState();
    if (story) setStory({ ...story, ...change });
  }

  /**
   * Schedules autoplay's next action: demonstrate the step after its intro has been read, or
   * advance after its outcome has been read.
   */
  #scheduleAutoplay(): void {
    if (!this.#attempt) return;
    const { step } = this.#attempt;
    const state = this.#state();
    if (state === 'done') this.#autoplay.scheduleAfterReading(step.outcome, () => this.next());
    else if (state === 'waiting')
      this.#autoplay.scheduleAfterReading(step.intro, () => this.show());
  }

  /**
   * True if the playhead is before the step's start, or if the run has a different setup, seed or
   * configuration.
   */
  #hasDiverged(attempt: StepAttempt): boolean {
    const { player } = this.#deps;
    if (isBeforeAttempt(player.position(), attempt) && player.state() !== 'seeking') return true;
    const { start, span, stepIndex } = attempt;
    const isAtScriptedStart =
      start === span.start.at && player.destination().timeUs <= start.timeUs;
    if ((stepIndex === 0 || isAtScriptedStart) && lacksStepSetup(attempt, player.run()))
      return true;
    return !hasSameSeedAndConfig(player.run(), attempt.span.start.run);
  }

  #showHint(): void {
    if (this.#state() !== 'done') this.#updateActiveStep({ showsHint: true });
  }

  #publishState(): void {
    const { story } = this.#deps.store.getState();
    if (!story) return;
    const done = this.#state() === 'done';
    const hasLeftRun = this.#state() === 'diverged';
    if (done !== story.done || hasLeftRun !== story.hasLeftRun)
      this.#updateActiveStep({ done, hasLeftRun });
  }
}

const storyLocationOf = ({ chapter, step }: StepAttempt): StoryStepRef => ({
  chapter: chapter.id,
  step: step.id,
});
