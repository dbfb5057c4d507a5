import { deepEqual } from '../../../base/json-values.ts';
import { pauseConditionForAct } from '../../../lessons/kit/outcome.ts';
import type { Question, QuestionAction, QuestionOpening } from '../../../lessons/kit/question.ts';
import { describeAct } from '../../../scenario/acts/acts.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import type { QuestionDeps } from './question-deps.ts';
import type { QuestionMoments } from './question-moments.ts';
import { countPresetInterventions, isGuided } from './question-openings.ts';
import type { QuestionPlayback } from './question-playback.ts';

interface QuestionActionsDeps extends QuestionDeps {
  readonly moments: QuestionMoments;
  readonly playback: QuestionPlayback;
}

/** These labels say nothing about what plays. */
const PLAIN_LABELS = ['Next step', 'Continue', 'Play on'];

/** The line of an action that has none of its own. */
const lineOfLabel = (label: string): ActionLine => ({
  id: 'line.button',
  headline: `${PLAIN_LABELS.includes(label) ? 'Time passes' : label}…`,
  claim: {},
});

const lineOfAct = (act: Act, writer: ActorId): ActionLine => ({
  id: 'line.act',
  headline: `${capitalize(describeAct(act, writer))}…`,
  claim: {},
});

export class QuestionActions {
  readonly #deps: QuestionActionsDeps;
  /** The question's default playback rate. A pause condition can override it. */
  baseRateUs: Micros | null = null;

  constructor(deps: QuestionActionsDeps) {
    this.#deps = deps;
  }

  openRun({ run, at, rateUs }: QuestionOpening, question: Question | null): void {
    const { player } = this.#deps;
    this.baseRateUs = rateUs;
    player.pause();
    player.setRate(rateUs);
    player.open(run, at, null, countPresetInterventions(run, question));
  }

  /** Runs an action suggested by the question, then plays until its result is visible. */
  async run(action: QuestionAction, isSkipped = false): Promise<void> {
    const { acts = [], opensRun, until, continues } = action;
    const line = action.line ?? lineOfLabel(action.label);
    const { player, store } = this.#deps;
    if (opensRun)
      // Subscribers must not see the new run with the previous run's slider steps.
      player.batch(() => {
        if (opensRun.until) this.openRun(opensRun, this.#deps.question());
        // With no opening sequence to play, use `replaceRun` so that undo can restore the previous run.
        else player.replaceRun(opensRun.run, opensRun.at);
        if (opensRun.sliderSteps) store.getState().setSliderSteps(opensRun.sliderSteps);
        this.#deps.moments.invalidate();
      });
    const stopCondition = until ?? opensRun?.until;
    if (!stopCondition) return this.#applyAndPlay(acts, line);
    for (const act of acts) player.intervene(act);
    await this.#deps.playback.playUntil(stopCondition, {
      line: this.#ifGuided(line),
      isSkipped,
      continuation: continues ? this.#runNext : undefined,
    });
  }

  #runNext = async (isSkipped: boolean): Promise<void> => {
    this.#deps.moments.invalidate();
    const action = this.#deps.moments.caption()?.action;
    if (action) await this.run(action, isSkipped);
  };

  /**
   * Applies an act that the user triggered in the diagram. If it matches the suggested action, runs
   * that action instead, unless that would also kill something that the user did not choose.
   */
  async act(act: Act): Promise<void> {
    const { player, question, moments } = this.#deps;
    // Time does not advance after a drop, because the lost message would soon vanish from the
    // picture.
    const until = isDropAct(act) ? null : question()?.pauseAfter?.(act);
    if (until === null) return this.actInPlace(act);
    const line =
      question()?.lineAfter?.(act, moments.moment()) ??
      lineOfAct(act, player.writerAt(player.position()));
    if (until) return this.run({ label: '', acts: [act], until, line });
    const action = this.#deps.moments.caption()?.action;
    const killsMore = action?.acts
      ?.slice(0, -1)
      .some(({ op }) => op === 'crash' || op === 'crash-zone');
    if (action && !killsMore && deepEqual(action.acts?.at(-1), act)) return this.run(action);
    await this.#applyAndPlay([act], line);
  }

  /** Applies an act, and neither starts nor stops playback. */
  actInPlace(act: Act): void {
    const { player, playback } = this.#deps;
    const [run, line] = [player.run(), lineOfAct(act, player.writerAt(player.position()))];
    player.executeAct(act);
    // The act may have made the playing action's line false.
    if (player.isWaiting() && player.run() !== run) playback.lines.emit(line);
  }

  /** Applies the acts, then plays until the effect of the last act is visible. Drops show at once. */
  async #applyAndPlay(acts: readonly Act[], line: ActionLine): Promise<void> {
    const last = acts.at(-1);
    if (!last) return;
    const { player } = this.#deps;
    if (acts.every(isDropAct))
      return player.batch(() => {
        for (const act of acts) this.actInPlace(act);
      });
    const until = pauseConditionForAct(player.view(), last, this.baseRateUs ?? player.rateUs());
    for (const act of acts) player.intervene(act);
    await this.#deps.playback.playUntil(until, { line: this.#ifGuided(line) });
  }

  /** Without the guide, the caption follows the run and needs no line. */
  #ifGuided = (line: ActionLine) => (isGuided(this.#deps.question()) ? line : undefined);
}
