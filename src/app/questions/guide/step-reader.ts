import { latestDropCaption } from '../../../lessons/captions/stepper/latest-drop.ts';
import type {
  FollowUp,
  Prediction,
  QuestionAction,
  QuestionCaption,
} from '../../../lessons/kit/question.ts';
import { clusterStatusCaption } from '../../../lessons/kit/status-caption.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { isGuided } from '../runner/question-openings.ts';
import type { GuidePlace } from './guide-place.ts';
import type { GuideState } from './guide-state.ts';
import type { GuideStep } from './guide-step.ts';
import { isStuckAt } from './guide-step.ts';
import type { RewindDeps } from './rewind.ts';
import { isFollowUpDue, judge } from './verdict.ts';

type StepReaderDeps = Pick<RewindDeps, 'player' | 'runner' | 'question'>;

const NEXT_STEP: QuestionAction = { label: 'Next step' };

/** Derives the step on screen from the run and the reader's place. It changes neither. */
export class StepReader {
  readonly #deps: StepReaderDeps;
  readonly #place: GuidePlace;

  constructor(deps: StepReaderDeps, place: GuidePlace) {
    this.#deps = deps;
    this.#place = place;
  }

  #prediction = (): Prediction | undefined => this.#deps.question()?.prediction;

  isGuiding = (): boolean => isGuided(this.#deps.question());

  /** True until the reader has made a prediction or, if there is none, has started the run. */
  isAtStart = (): boolean => this.#place.saved.choice === 'asking' && this.isGuiding();

  /** True while the first prediction, or one of its lead-ins, is on screen. */
  isAsking = (): boolean => this.isAtStart() && this.#prediction() !== undefined;

  dueFollowUp(): FollowUp | undefined {
    const { player, runner, question } = this.#deps;
    const followUp = question()?.followUp;
    return followUp &&
      player.state() === 'paused' &&
      isFollowUpDue(followUp, runner.moment(), player)
      ? followUp
      : undefined;
  }

  /** Returns the prediction that this step asks for, once its lead-ins have been read. */
  asked(): Prediction | undefined {
    if (this.isAtStart()) return this.#prediction();
    return this.#place.saved.followUp === 'asking' ? this.dueFollowUp() : undefined;
  }

  leadIns(asked = this.asked()): NonNullable<Prediction['leadIn']> {
    if (asked && this.isAtStart()) return asked.leadIn ?? [];
    const caption = this.#deps.runner.caption();
    if (!asked || !caption) return (asked ?? caption)?.leadIn ?? [];
    const { leadIn = [], id, claim, headline, detail, more, step, subject } = caption;
    const text = {
      id,
      claim,
      headline,
      detail,
      ...(more && { more }),
      ...(step && { step }),
      ...(subject && { subject }),
    };
    return [...leadIn, text, ...(asked.leadIn ?? [])];
  }

  leadInIndex = (): number =>
    Math.min(this.#place.current.leadIn ?? Infinity, this.leadIns().length);

  /** Describes the message that the reader has just dropped, before making a prediction. */
  dropWhileAsking() {
    const { player } = this.#deps;
    return this.isAsking() ? latestDropCaption(player.run().interventions, player.view()) : null;
  }

  /** Describes what the reader has broken before making a prediction. */
  #faultWhileAsking(): QuestionCaption | null {
    const { player, runner, question } = this.#deps;
    const status = this.isAsking() && !question()?.chapter && clusterStatusCaption(runner.moment());
    const opening = status && question()?.opening(player.run());
    const applied = player.inspect((world) => world.applied);
    return opening && applied > opening.run.interventions.length ? status : null;
  }

  #withOwnActs(caption: QuestionCaption): QuestionCaption {
    const own = this.dropWhileAsking() ?? this.#faultWhileAsking();
    return own ? { ...caption, detail: `${own.headline} ${caption.detail}`.trim() } : caption;
  }

  /** Returns the furthest named step so far, because a caption may name none or an earlier one. */
  #stepIndex(prediction: Prediction | undefined): number {
    const { runner, player, question } = this.#deps;
    const { steps } = question() ?? {};
    const caption = this.isAsking() ? prediction?.prompt : runner.caption();
    const texts = [...this.leadIns(prediction), prediction?.prompt ?? caption];
    const named = texts
      .slice(0, (this.#place.current.leadIn ?? Infinity) + 1)
      .map((text) => steps?.indexOf(text?.step ?? caption?.step ?? '') ?? 0);
    const past = this.#place.saved.trail.findLast(
      ({ at, leftRun }) => leftRun ?? comparePositions(at, player.destination()) <= 0,
    );
    return Math.min(Math.max(past?.index ?? 0, ...named), (steps?.length ?? Infinity) - 1);
  }

  step(): GuideStep {
    const { runner } = this.#deps;
    if (this.#place.held && this.isGuiding()) return this.#place.held;
    const moment = runner.moment();
    const prediction = this.asked();
    const leadIn = this.leadIns(prediction)[this.#place.current.leadIn ?? Infinity];
    const index = this.#stepIndex(prediction);
    if (prediction && !leadIn) {
      const caption = this.#withOwnActs(prediction.prompt);
      return { moment, caption, index, prediction };
    }
    const caption = leadIn ? this.#withOwnActs({ ...leadIn, action: NEXT_STEP }) : runner.caption();
    const canReturn = !this.#deps.question()?.chapter && this.#deps.player.state() === 'paused';
    const isStuck = isStuckAt(this.#place.saved.trail, { moment, caption });
    return this.#withVerdict({ canReturn, isStuck, moment, caption, index });
  }

  latestChoice() {
    const question = this.#deps.question();
    const { choice, followUp } = this.#place.saved;
    return typeof followUp === 'number'
      ? { question, prediction: question?.followUp, choice: followUp }
      : { question, prediction: question?.prediction, choice };
  }

  #withVerdict(step: GuideStep): GuideStep {
    const { player } = this.#deps;
    const { question, prediction, choice } = this.latestChoice();
    if (!question || !prediction || typeof choice !== 'number' || player.state() !== 'paused')
      return step;
    const judgedAt = this.#place.saved.judgedAt[Number(prediction === question.followUp)];
    if (judgedAt && judgedAt !== this.#screenKey()) return step;
    const verdict = judge(question, prediction, choice, step, player);
    const isPending = !verdict && !judgedAt && !step.caption?.isAnswered;
    return { ...step, verdict, pendingChoice: isPending ? prediction.choices[choice] : undefined };
  }

  #screenKey(): string {
    const { timeUs, n } = this.#deps.player.destination();
    return `${timeUs}.${n}.${this.leadInIndex()}`;
  }

  /** Moving on ties a verdict to this screen. Going back frees it, because the run may then differ. */
  judgedAfter(direction: 1 | -1): GuideState['judgedAt'] {
    const { judgedAt, followUp } = this.#place.saved;
    const { verdict, isHeld } = this.step();
    if (isHeld || !verdict || verdict.kind === 'untested') return judgedAt;
    const key = direction === 1 ? this.#screenKey() : '';
    return typeof followUp === 'number' ? [judgedAt[0], key] : [key, ''];
  }
}
