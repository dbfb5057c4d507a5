/**
 * Presents a question at the reader's pace. It asks for a prediction first, and then shows one
 * caption for each press. While an action plays, its line stands, so no caption appears only in
 * passing. A question can ask a `FollowUp` on the way.
 *
 * The guide turns each press into a move. `GuidePlace` records where the presses happened, so that
 * the reader can step back, and `StepReader` derives what is on screen.
 */

import { deepEqual } from '../../../base/json-values.ts';
import type { Prediction, QuestionAction } from '../../../lessons/kit/question.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import { afterSeek } from '../../run/after-seek.ts';
import { undoAndReturn } from '../../run/undo-and-return.ts';
import { countPresetInterventions } from '../runner/question-openings.ts';
import { GuidePlace } from './guide-place.ts';
import { type GuideState, type PastStep, START_STATE } from './guide-state.ts';
import type { StepExit } from './guide-step.ts';
import {
  actionOf,
  exitBy,
  type GuideStep,
  trailToFirstStray,
  UNDO_OWN_ACTS,
} from './guide-step.ts';
import { type RewindDeps, reopen, replayFirstRun, replayStops, rewindTo } from './rewind.ts';
import { StepReader } from './step-reader.ts';
import type { Verdict } from './verdict.ts';

interface QuestionGuideDeps extends RewindDeps {
  /** Called once for each prediction that the reader made here, when the run has decided it. */
  onVerdict(prediction: Prediction, verdict: Verdict): void;
}

export class QuestionGuide {
  readonly #deps: QuestionGuideDeps;
  readonly #place: GuidePlace;
  readonly #steps: StepReader;
  /** The reader's choices that await a verdict. A link's or a tour's choice is not among them. */
  readonly #ownChoices = new Map<Prediction, number | null>();

  constructor(deps: QuestionGuideDeps) {
    this.#deps = deps;
    this.#place = new GuidePlace(deps.player, (direction) => this.#onArrival(direction));
    this.#steps = new StepReader(deps, this.#place);
    deps.playback.lines.subscribe((line) => {
      this.#place.showLine(line);
      // The machine queues the line while it starts a move.
      queueMicrotask(() => deps.runner.refresh());
    });
  }

  get state(): GuideState {
    return this.#place.current;
  }

  restore(place: GuideState): void {
    this.#place.restore(place);
  }

  step = (): GuideStep => this.#steps.step();
  isGuiding = (): boolean => this.#steps.isGuiding();
  isAtStart = (): boolean => this.#steps.isAtStart();
  isAsking = (): boolean => this.#steps.isAsking();

  /** What a picture needs in order not to run ahead of its caption. */
  readerPlace = () => ({
    isPredicting: this.isAsking(),
    leadInIndex: this.state.leadIn ?? Infinity,
  });

  canGoBack = (): boolean =>
    this.isGuiding() &&
    (!this.isAtStart() || this.#steps.leadInIndex() > 0 || this.#deps.player.canUndo());

  mainAction(): QuestionAction | undefined {
    return actionOf(this.step(), this.isGuiding());
  }

  #reportVerdict(): void {
    const { prediction, choice } = this.#steps.latestChoice();
    if (!prediction || this.#ownChoices.get(prediction) !== choice) return;
    const { verdict } = this.step();
    if (!verdict || verdict.kind === 'untested') return;
    this.#ownChoices.delete(prediction);
    this.#deps.onVerdict(prediction, verdict);
  }

  /** True if the reader's only acts are drops, and `action` still continues their run. */
  #hasOnlyDropped(action: QuestionAction | undefined): boolean {
    const run = this.#deps.player.run();
    const own = run.interventions.slice(countPresetInterventions(run, this.#deps.question()));
    return own.length > 0 && own.every(({ act }) => isDropAct(act)) && !action?.opensLesson;
  }

  /**
   * True while the run is still seeking to the step on screen. A press must wait for that, because
   * the step's action is computed from its position.
   */
  #isCatchingUp = (): boolean =>
    this.isGuiding() && !this.#place.held && this.#deps.player.state() === 'seeking';

  /** Records a prediction, or null for none, and starts the run that tests it. */
  async choose(choice: number | null): Promise<void> {
    if (this.#isCatchingUp() && !((await this.#deps.player.settled()) && this.#steps.asked()))
      return;
    await this.#testChoice(choice);
  }

  #testChoice(choice: number | null): Promise<void> {
    const { runner, player } = this.#deps;
    const caption = runner.caption();
    const asked = this.#steps.asked();
    if (asked) this.#ownChoices.set(asked, choice);
    if (asked && !this.isAtStart()) {
      const test =
        asked.test?.(runner.moment()) ?? actionOf({ moment: runner.moment(), caption }, true);
      const change = {
        followUp: choice ?? 'skipped',
        judgedAt: [this.#place.saved.judgedAt[0], ''],
      } as const;
      return this.#moveOn(() => test && runner.runAction(test), change, exitBy(test, this.step()));
    }
    // The prompt replaces the opening caption, so a choice normally runs that caption's action at
    // once. The caption is still shown if it has controls, or if the reader has already acted.
    // A drop is the exception, because its caption would read as the answer.
    const hasActed = player.canUndo() && !this.#hasOnlyDropped(caption?.action);
    const showsCaption = caption?.inputs || caption?.options || hasActed;
    const action =
      this.#deps.question()?.prediction?.test?.(runner.moment()) ??
      (!showsCaption && caption?.action);
    return this.#moveOn(() => action && runner.runAction(action), {
      choice,
      followUp: this.#deps.question()?.followUp ? 'asking' : null,
      judgedAt: START_STATE.judgedAt,
    });
  }

  /** Takes the next step with the action on screen. During playback, skips to where it will pause. */
  async next(action: QuestionAction | undefined): Promise<void> {
    const { player } = this.#deps;
    if (this.#isCatchingUp() && action?.label === this.mainAction()?.label)
      return (await player.settled()) ? this.next(this.mainAction()) : undefined;
    if (action?.acts && !this.#place.held) await afterSeek(player, () => this.#advance(action));
    else await this.#advance(action);
  }

  async #advance(action: QuestionAction | undefined): Promise<void> {
    const { runner, playback } = this.#deps;
    if (!this.isGuiding() || action?.opensLesson || action?.startsOver)
      return action && runner.runAction(action);
    if (this.#place.held) return this.#move({}, () => playback.finish());
    if (this.#isAtLeadIn()) return this.#moveLeadIn(1);
    if (this.#steps.asked()) return this.choose(null);
    if (action === UNDO_OWN_ACTS) return this.#undoOwnActs();
    if (action && !runner.caption()?.isPending) await this.#take(action);
  }

  #isAtLeadIn = (): boolean => this.#steps.leadInIndex() < this.#steps.leadIns().length;

  #take = (action: QuestionAction): Promise<void> =>
    this.#moveOn(() => this.#deps.runner.runAction(action), {}, exitBy(action, this.step()));

  /** Applies the reader's own act. While a prediction is being asked for, time does not advance. */
  act = (act: Act): Promise<void> => afterSeek(this.#deps.player, () => this.#applyAct(act));

  async #applyAct(act: Act): Promise<void> {
    const { actions, player } = this.#deps;
    const { caption, isHeld } = this.step();
    const invited = !isHeld && caption?.actionFor?.(act);
    if (invited) await (this.#isAtLeadIn() ? this.#take(invited) : this.next(invited));
    else if (!this.isGuiding()) await actions.act(act);
    // A drop does not interrupt an action that is playing.
    else if (this.isAsking() || (isDropAct(act) && player.isWaiting())) actions.actInPlace(act);
    else {
      const hasStrayed = !deepEqual(caption?.action?.acts?.at(-1), act);
      await this.#moveOn(() => actions.act(act), {}, { hasStrayed });
    }
  }

  /** Returns to the step at which the reader first strayed or, if that is unknown, to the start. */
  async #undoOwnActs(): Promise<void> {
    const trail = trailToFirstStray(this.#place.earlierSteps());
    if (trail) return this.#backTo(trail);
    const { runner, question } = this.#deps;
    const startsOver = question()?.opening(undefined, runner.moment().word);
    if (startsOver) await runner.runAction({ ...UNDO_OWN_ACTS, startsOver });
  }

  /** Follows the picture's slider. Only the first movement adds a step to return to. */
  drag(value: number): void {
    const { player, actions, runner, question } = this.#deps;
    const opening = question()?.dragTo?.(runner.moment(), value);
    if (!opening) return;
    // Other steps are positions in the run that the drag replaces.
    const trail = this.isAtStart()
      ? this.#trailToHere({ leftRun: player.run() })
      : this.#place.saved.trail.filter(({ isAsking, leftRun }) => isAsking || leftRun);
    player.batch(() => {
      this.restore({ ...this.#place.saved, choice: null, leadIn: null, trail });
      actions.openRun(opening, question());
    });
  }

  /** Opens the run that the caption's slider chooses. The reader's prediction stands. */
  slide(step: number): void {
    const { player, actions, runner, question } = this.#deps;
    const opening = question()?.slideTo?.(runner.moment(), step);
    if (!opening) return;
    const trail = this.#place.saved.trail.filter(({ isAsking }) => isAsking);
    player.batch(() => {
      this.restore({ ...this.#place.saved, leadIn: null, trail });
      actions.openRun(opening, question());
    });
  }

  /** Returns to the previous step, and undoes the acts that followed it. */
  async back(): Promise<void> {
    const { player } = this.#deps;
    if (!this.canGoBack() || (this.#steps.dropWhileAsking() && undoAndReturn(player))) return;
    if (!this.#place.held && this.#steps.leadInIndex() > 0) return this.#moveLeadIn(-1);
    if (this.isAtStart() && undoAndReturn(player)) return;
    await this.#backTo(this.#place.earlierSteps());
  }

  /** Returns to the last step of `trail`. */
  async #backTo(trail: readonly PastStep[]): Promise<void> {
    const { player } = this.#deps;
    const step = trail.at(-1);
    // A link may record no earlier steps. Going back then undoes its acts one by one, and returns
    // to the prediction once none is left.
    const isFirstStop =
      step?.leftRun === 'unknown' && step.index === 0 && this.#deps.question()?.dragTo;
    const isAsking = step ? step.isAsking || isFirstStop : !player.canUndo();
    const { choice, followUp } = isAsking ? START_STATE : this.#place.saved;
    const returnToStep = () => {
      player.pause();
      return step ? this.#returnTo(step) : undoAndReturn(player) || reopen(this.#deps);
    };
    await this.#move(
      { choice, followUp, leadIn: null, trail: trail.slice(0, -1) },
      returnToStep,
      -1,
    );
  }

  #moveLeadIn(direction: 1 | -1): void {
    const leadIn = this.#steps.leadInIndex() + direction;
    const judgedAt = this.#steps.judgedAfter(direction);
    this.restore({
      ...this.#place.saved,
      judgedAt,
      leadIn,
      leadInAt: this.#deps.player.destination(),
    });
    this.#deps.runner.refresh();
    this.#reportVerdict();
  }

  #trailToHere(exit: StepExit): readonly PastStep[] {
    const { player } = this.#deps;
    const here = { at: player.position(), isAsking: this.isAtStart(), index: this.step().index };
    return [...this.#place.earlierSteps(), { ...here, ...exit }];
  }

  #moveOn(
    move: () => unknown,
    change: Partial<GuideState> = {},
    exit: StepExit = {},
  ): Promise<void> {
    const trail = this.#place.held ? this.#place.saved.trail : this.#trailToHere(exit);
    // During the move, the picture keeps showing what the lead-ins have revealed, unless the move
    // opens another run.
    const leadIn = exit.leftRun ? 0 : this.state.leadIn;
    const choice = this.isAtStart() ? null : this.#place.saved.choice;
    return this.#move({ choice, ...change, leadIn, trail }, move, 1);
  }

  /** Keeps the current step on screen until `move` has ended and the player has paused. */
  #move(
    change: Partial<GuideState>,
    move: () => unknown,
    direction = this.#place.direction,
  ): Promise<void> {
    const { moment, caption, index, verdict = null, ...step } = this.step();
    const chosen = [change.followUp, change.choice].find((each) => typeof each === 'number');
    const pendingChoice =
      direction === 1 ? (step.prediction?.choices[chosen ?? -1] ?? step.pendingChoice) : undefined;
    const isLine = direction === 1 && step.isLine;
    const held: GuideStep = {
      moment,
      caption,
      index,
      verdict,
      pendingChoice,
      isLine,
      isHeld: true,
    };
    const judgedAt = this.#steps.judgedAfter(direction);
    return this.#place.move({ held, direction }, { judgedAt, ...change }, move);
  }

  #onArrival(direction: 1 | -1): void {
    if (direction === -1 && this.#place.saved.followUp !== null && this.#steps.dueFollowUp())
      this.restore({ ...this.#place.saved, followUp: 'asking' });
    this.#deps.runner.refresh();
    this.#reportVerdict();
  }

  async #returnTo({ at, leftRun, index }: PastStep): Promise<void> {
    if (leftRun !== 'unknown') return rewindTo(this.#deps, at, leftRun);
    const isHeld = () => this.#place.held !== null;
    const trail = this.#deps.question()?.dragTo
      ? await replayStops(this.#deps, index, isHeld)
      : await replayFirstRun(this.#deps, isHeld);
    this.#place.extendTrail(trail);
  }
}
