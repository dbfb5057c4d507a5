/**
 * Presents a question at the reader's pace. It asks for a prediction first, and then shows one
 * caption for each press. A caption stays on screen while its action plays, so none appears only in
 * passing. A question can ask a `FollowUp` on the way.
 *
 * The guide records where each press happened, so that the reader can step back.
 */

import { createActor, waitFor } from 'xstate';
import type {
  FollowUp,
  Prediction,
  QuestionAction,
  QuestionCaption,
} from '../../../lessons/questions/question.ts';
import { latestDropCaption } from '../../../lessons/stepping/latest-drop.ts';
import { deepEqual } from '../../../scenario/json-values.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { undoAndReturn } from '../../run/undo-and-return.ts';
import { countPresetInterventions } from '../runner/question-openings.ts';
import { guideMachine } from './guide-machine.ts';
import { type GuideState, type PastStep, START_STATE } from './guide-state.ts';
import { actionOf, type GuideStep, UNDO_OWN_ACTS } from './guide-step.ts';
import { type RewindDeps, reopen, replayFirstRun, replayStops, rewindTo } from './rewind.ts';
import { exitBy, isStuckAt, type StepExit, trailToFirstStray } from './trail.ts';
import { isFollowUpDue, judge, type Verdict } from './verdict.ts';

interface QuestionGuideDeps extends RewindDeps {
  /** Called once for each prediction that the reader made here, when the run has decided it. */
  onVerdict(prediction: Prediction, verdict: Verdict): void;
}

const NEXT_STEP: QuestionAction = { label: 'Next step' };

export class QuestionGuide {
  readonly #deps: QuestionGuideDeps;
  readonly #actor = createActor(guideMachine).start();
  /** Resolves when the code of every move so far has finished. A press can start one during another. */
  #moves: Promise<unknown> = Promise.resolve();
  /** The reader's choices that await a verdict. A link's or a tour's choice is not among them. */
  readonly #ownChoices = new Map<Prediction, number | null>();
  #typedText: string | null = null;

  constructor(deps: QuestionGuideDeps) {
    this.#deps = deps;
    deps.player.subscribe(() => this.#releaseOnArrival());
  }

  get #state(): GuideState {
    return this.#actor.getSnapshot().context.place;
  }

  get #held(): GuideStep | null {
    return this.#actor.getSnapshot().context.move?.held ?? null;
  }

  get state(): GuideState {
    const { leadInAt } = this.#state;
    const hasMoved = leadInAt && comparePositions(leadInAt, this.#deps.player.destination()) !== 0;
    return hasMoved && this.#state.choice !== 'asking'
      ? { ...this.#state, leadIn: null }
      : this.#state;
  }

  restore(place: GuideState): void {
    this.#actor.send({ type: 'SHOW', place });
  }

  #prediction = (): Prediction | undefined => this.#deps.question()?.prediction;

  /** The sandbox, the zoom levels, the puzzles and the incidents are not guided. */
  isGuiding = (): boolean => Boolean(this.#prediction() ?? this.#deps.question()?.isGuided);

  /** True until the reader has made a prediction or, if there is none, has started the run. */
  isAtStart = (): boolean => this.#state.choice === 'asking' && this.isGuiding();

  /** True while the first prediction, or one of its lead-ins, is on screen. */
  isAsking = (): boolean => this.isAtStart() && this.#prediction() !== undefined;

  #dueFollowUp(): FollowUp | undefined {
    const { player, runner, question } = this.#deps;
    const followUp = question()?.followUp;
    return followUp &&
      player.state() === 'paused' &&
      isFollowUpDue(followUp, runner.moment(), player)
      ? followUp
      : undefined;
  }

  /** Returns the prediction that this step asks for, once its lead-ins have been read. */
  #asked(): Prediction | undefined {
    if (this.isAtStart()) return this.#prediction();
    return this.#state.followUp === 'asking' ? this.#dueFollowUp() : undefined;
  }

  /** What a picture needs in order not to run ahead of its caption. */
  readerPlace = () => ({
    isPredicting: this.isAsking(),
    leadInIndex: this.state.leadIn ?? Infinity,
  });

  canGoBack = (): boolean =>
    this.isGuiding() &&
    (!this.isAtStart() || this.#leadInIndex() > 0 || this.#deps.player.canUndo());

  #leadIns(asked = this.#asked()): NonNullable<Prediction['leadIn']> {
    if (asked && this.isAtStart()) return asked.leadIn ?? [];
    const caption = this.#deps.runner.caption();
    if (!asked || !caption) return (asked ?? caption)?.leadIn ?? [];
    const { leadIn = [], id, claim, headline, detail, more, step, subject } = caption;
    const text = {
      id,
      claim,
      headline,
      detail,
      subject,
      ...(more && { more }),
      ...(step && { step }),
      ...(subject && { subject }),
    };
    return [...leadIn, text, ...(asked.leadIn ?? [])];
  }

  #leadInIndex = (): number => Math.min(this.state.leadIn ?? Infinity, this.#leadIns().length);

  /** Describes the message that the reader has just dropped, before making a prediction. */
  #dropWhileAsking() {
    const { player } = this.#deps;
    return this.isAsking() ? latestDropCaption(player.run().interventions, player.view()) : null;
  }

  #withDrop(caption: QuestionCaption): QuestionCaption {
    const drop = this.#dropWhileAsking();
    return drop ? { ...caption, detail: `${drop.headline} ${caption.detail}`.trim() } : caption;
  }

  /** Returns the furthest named step so far, because a caption may name none or an earlier one. */
  #stepIndex(prediction: Prediction | undefined): number {
    const { runner, player, question } = this.#deps;
    const { steps } = question() ?? {};
    const caption = this.isAsking() ? prediction?.prompt : runner.caption();
    const texts = [...this.#leadIns(prediction), prediction?.prompt ?? caption];
    const named = texts
      .slice(0, (this.state.leadIn ?? Infinity) + 1)
      .map((text) => steps?.indexOf(text?.step ?? caption?.step ?? '') ?? 0);
    const past = this.#state.trail.findLast(
      ({ at, leftRun }) => leftRun ?? comparePositions(at, player.destination()) <= 0,
    );
    return Math.min(Math.max(past?.index ?? 0, ...named), (steps?.length ?? Infinity) - 1);
  }

  /** Keeps the content of the caption's text field, for the main button. Null forgets it. */
  setTypedText(text: string | null): void {
    this.#typedText = text;
  }

  mainAction(): QuestionAction | undefined {
    const step = this.step();
    const field = step.caption?.inputs?.find((input) => input.kind === 'text');
    return field && this.#typedText !== null
      ? field.actionFor(this.#typedText)
      : actionOf(step, this.isGuiding());
  }

  step(): GuideStep {
    const { runner } = this.#deps;
    if (this.#held && this.isGuiding()) return this.#held;
    const moment = runner.moment();
    const prediction = this.#asked();
    const leadIn = this.#leadIns(prediction)[this.state.leadIn ?? Infinity];
    const index = this.#stepIndex(prediction);
    if (prediction && !leadIn) {
      const caption = this.#withDrop(prediction.prompt);
      return { moment, caption, index, prediction };
    }
    const caption = leadIn ? this.#withDrop({ ...leadIn, action: NEXT_STEP }) : runner.caption();
    const canReturn = !this.#deps.question()?.chapter && this.#deps.player.state() === 'paused';
    const isStuck = isStuckAt(this.#state.trail, { moment, caption });
    return this.#withVerdict({ canReturn, isStuck, moment, caption, index });
  }

  #latestChoice() {
    const question = this.#deps.question();
    const { choice, followUp } = this.#state;
    return typeof followUp === 'number'
      ? { question, prediction: question?.followUp, choice: followUp }
      : { question, prediction: question?.prediction, choice };
  }

  #reportVerdict(): void {
    const { prediction, choice } = this.#latestChoice();
    if (!prediction || this.#ownChoices.get(prediction) !== choice) return;
    const { verdict } = this.step();
    if (!verdict || verdict.kind === 'untested') return;
    this.#ownChoices.delete(prediction);
    this.#deps.onVerdict(prediction, verdict);
  }

  #withVerdict(step: GuideStep): GuideStep {
    const { player } = this.#deps;
    const { question, prediction, choice } = this.#latestChoice();
    if (!question || !prediction || typeof choice !== 'number' || player.state() !== 'paused')
      return step;
    const judgedAt = this.#state.judgedAt[Number(prediction === question.followUp)];
    if (judgedAt && judgedAt !== this.#screenKey()) return step;
    const verdict = judge(question, prediction, choice, step, player);
    const isPending = !verdict && !judgedAt && !step.caption?.isAnswered;
    return { ...step, verdict, pendingChoice: isPending ? prediction.choices[choice] : undefined };
  }

  #screenKey(): string {
    const { timeUs, n } = this.#deps.player.destination();
    return `${timeUs}.${n}.${this.#leadInIndex()}`;
  }

  /** Moving on ties a verdict to this screen. Going back frees it, because the run may then differ. */
  #judgedAfter(direction: 1 | -1): GuideState['judgedAt'] {
    const { judgedAt, followUp } = this.#state;
    const { verdict, isHeld } = this.step();
    if (isHeld || !verdict || verdict.kind === 'untested') return judgedAt;
    const key = direction === 1 ? this.#screenKey() : '';
    return typeof followUp === 'number' ? [judgedAt[0], key] : [key, ''];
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
    this.isGuiding() && !this.#held && this.#deps.player.state() === 'seeking';

  /** Records a prediction, or null for none, and starts the run that tests it. */
  async choose(choice: number | null): Promise<void> {
    if (this.#isCatchingUp() && !((await this.#deps.player.settled()) && this.#asked())) return;
    await this.#testChoice(choice);
  }

  #testChoice(choice: number | null): Promise<void> {
    const { runner, player } = this.#deps;
    const caption = runner.caption();
    const asked = this.#asked();
    if (asked) this.#ownChoices.set(asked, choice);
    if (asked && !this.isAtStart()) {
      const test =
        asked.test?.(runner.moment()) ?? actionOf({ moment: runner.moment(), caption }, true);
      const change = {
        followUp: choice ?? 'skipped',
        judgedAt: [this.#state.judgedAt[0], ''],
      } as const;
      return this.#moveOn(() => test && runner.runAction(test), change, exitBy(test, this.step()));
    }
    // The prompt replaces the opening caption, so a choice normally runs that caption's action at
    // once. The caption is still shown if it has controls, or if the reader has already acted.
    // A drop is the exception, because its caption would read as the answer.
    const hasActed = player.canUndo() && !this.#hasOnlyDropped(caption?.action);
    const showsCaption = caption?.inputs || caption?.options || hasActed;
    const action =
      this.#prediction()?.test?.(runner.moment()) ?? (!showsCaption && caption?.action);
    return this.#moveOn(() => action && runner.runAction(action), {
      choice,
      followUp: this.#deps.question()?.followUp ? 'asking' : null,
      judgedAt: START_STATE.judgedAt,
    });
  }

  /** Takes the next step with the action on screen. During playback, skips to where it will pause. */
  async next(action: QuestionAction | undefined): Promise<void> {
    const { runner, playback, player } = this.#deps;
    if (this.#isCatchingUp() && action?.label === this.mainAction()?.label)
      return (await player.settled()) ? this.next(this.mainAction()) : undefined;
    if (!this.isGuiding() || action?.opensLesson || action?.startsOver)
      return action && runner.runAction(action);
    if (this.#held) return this.#move({}, () => playback.finish());
    if (this.#leadInIndex() < this.#leadIns().length) return this.#moveLeadIn(1);
    if (this.#asked()) return this.choose(null);
    if (action === UNDO_OWN_ACTS) return this.#undoOwnActs();
    if (action) await this.#moveOn(() => runner.runAction(action), {}, exitBy(action, this.step()));
  }

  /** Applies the reader's own act. While a prediction is being asked for, time does not advance. */
  async act(act: Act): Promise<void> {
    const { actions, player } = this.#deps;
    const { caption, isHeld } = this.step();
    const invited = !isHeld && caption?.actionFor?.(act);
    if (invited) await this.next(invited);
    else if (!this.isGuiding()) await actions.act(act);
    // A drop does not interrupt an action that is playing.
    else if (this.isAsking() || (isDropAct(act) && player.isWaiting())) player.executeAct(act);
    else {
      const hasStrayed = !deepEqual(caption?.action?.acts?.at(-1), act);
      await this.#moveOn(() => actions.act(act), {}, { hasStrayed });
    }
  }

  /** Returns to the step at which the reader first strayed or, if that is unknown, to the start. */
  async #undoOwnActs(): Promise<void> {
    const trail = trailToFirstStray(this.#earlierSteps());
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
      : this.#state.trail.filter(({ isAsking, leftRun }) => isAsking || leftRun);
    player.batch(() => {
      this.restore({ ...this.#state, choice: null, leadIn: null, trail });
      actions.openRun(opening, question());
    });
  }

  /** Returns to the previous step, and undoes the acts that followed it. */
  async back(): Promise<void> {
    const { player } = this.#deps;
    if (!this.canGoBack() || (this.#dropWhileAsking() && undoAndReturn(player))) return;
    if (!this.#held && this.#leadInIndex() > 0) return this.#moveLeadIn(-1);
    if (this.isAtStart() && undoAndReturn(player)) return;
    await this.#backTo(this.#earlierSteps());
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
    const { choice, followUp } = isAsking ? START_STATE : this.#state;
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
    const leadIn = this.#leadInIndex() + direction;
    const judgedAt = this.#judgedAfter(direction);
    this.restore({ ...this.#state, judgedAt, leadIn, leadInAt: this.#deps.player.destination() });
    this.#deps.runner.refresh();
    this.#reportVerdict();
  }

  /** Returns the trail without the steps that the timeline or Undo has already gone back over. */
  #earlierSteps(): readonly PastStep[] {
    const { player } = this.#deps;
    const { trail } = this.#state;
    const isEarlier = ({ at, isAsking, leftRun }: PastStep): boolean => {
      if (leftRun) return leftRun !== player.run();
      const order = comparePositions(at, player.destination());
      return order < 0 || (order === 0 && (isAsking || this.#held !== null));
    };
    return trail.slice(0, trail.findLastIndex(isEarlier) + 1);
  }

  #trailToHere(exit: StepExit): readonly PastStep[] {
    const { player } = this.#deps;
    const here = { at: player.position(), isAsking: this.isAtStart(), index: this.step().index };
    return [...this.#earlierSteps(), { ...here, ...exit }];
  }

  #moveOn(
    move: () => unknown,
    change: Partial<GuideState> = {},
    exit: StepExit = {},
  ): Promise<void> {
    const trail = this.#held ? this.#state.trail : this.#trailToHere(exit);
    // During the move, the picture keeps showing what the lead-ins have revealed, unless the move
    // opens another run.
    const leadIn = exit.leftRun ? 0 : this.state.leadIn;
    const choice = this.isAtStart() ? null : this.#state.choice;
    return this.#move({ choice, ...change, leadIn, trail }, move, 1);
  }

  /** Keeps the current step on screen until `move` has ended and the player has paused. */
  async #move(
    change: Partial<GuideState>,
    move: () => unknown,
    direction = this.#actor.getSnapshot().context.move?.direction ?? 1,
  ): Promise<void> {
    const { moment, caption, index, verdict = null, ...step } = this.step();
    const chosen = [change.followUp, change.choice].find((each) => typeof each === 'number');
    const pendingChoice =
      direction === 1 ? (step.prediction?.choices[chosen ?? -1] ?? step.pendingChoice) : undefined;
    const held: GuideStep = { moment, caption, index, verdict, pendingChoice, isHeld: true };
    const earlier = this.#actor.getSnapshot().matches('moving') && this.#moves;
    let moved: unknown;
    const run = (): Promise<unknown> => {
      moved = (async () => move())();
      this.#moves = Promise.allSettled([earlier, moved]);
      return this.#moves;
    };
    const place = { judgedAt: this.#judgedAfter(direction), ...change };
    this.#actor.send({ type: 'MOVE', move: { held, direction, run }, change: place });
    await waitFor(this.#actor, (snapshot) => !snapshot.matches('moving'));
    this.#releaseOnArrival();
    await moved;
  }

  #releaseOnArrival(): void {
    const { player, runner } = this.#deps;
    if (!this.#actor.getSnapshot().matches('arriving') || player.isWaiting()) return;
    if (player.state() === 'seeking' || player.state() === 'stepping') return;
    const isBack = this.#actor.getSnapshot().context.move?.direction === -1;
    this.#actor.send({ type: 'PAUSE', at: player.destination() });
    if (isBack && this.#state.followUp !== null && this.#dueFollowUp())
      this.restore({ ...this.#state, followUp: 'asking' });
    runner.refresh();
    this.#reportVerdict();
  }

  async #returnTo({ at, leftRun, index }: PastStep): Promise<void> {
    if (leftRun !== 'unknown') return rewindTo(this.#deps, at, leftRun);
    const isHeld = () => this.#held !== null;
    const trail = this.#deps.question()?.dragTo
      ? await replayStops(this.#deps, index, isHeld)
      : await replayFirstRun(this.#deps, isHeld);
    this.#actor.send({ type: 'EXTEND_TRAIL', trail });
  }
}
