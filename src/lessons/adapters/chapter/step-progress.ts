/** Compares the reader's run with the script of a chapter's step. */

import { deepEqual } from '../../../base/json-values.ts';
import { whyActIsNoOp } from '../../../scenario/acts/preconditions.ts';
import { interventionsUpTo, type Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { comparePositions, type Micros, type Position } from '../../../sim/engine/time.ts';
import type { StepCondition } from '../../chapters/conditions/condition.ts';
import {
  advancePatternWatch,
  evaluateCondition,
  matchesPattern,
  type PatternWatch,
} from '../../chapters/conditions/watch.ts';
import { createStepWatch } from '../../chapters/model/simulate-chapter.ts';
import type { ChapterStep } from '../../chapters/model/step.ts';
import type { StepRange } from '../../chapters/model/step-range.ts';
import { hasSameSeedAndConfig, stepDurationUs } from '../../chapters/model/step-setup.ts';
import { statefulMatcher } from '../../kit/pause-conditions.ts';
import type { PauseCondition, QuestionMoment } from '../../kit/question.ts';

const currentView = (moment: QuestionMoment, fork?: World) =>
  fork ? buildClusterView(fork) : moment.inspect(buildClusterView);

/**
 * The margin that `#deadlineUs` adds, and the time that a `showsResult` step waits for its reply.
 */
const EXTRA_TIME_US = 5_000;

/** Omits `at.n`, because the player may give an act a different `n` than the script does. */
const timedActsOf = ({ interventions }: Run) =>
  interventions.map(({ at, act }) => [at.timeUs, act]);

const hasSameActs = (a: Run, b: Run): boolean =>
  a.interventions.length === b.interventions.length && deepEqual(timedActsOf(a), timedActsOf(b));

export class StepProgress {
  readonly #step: ChapterStep;
  readonly #range: StepRange;
  /** The number of `run.interventions` that are applied before `#range.start.at`. */
  readonly #setupCount: number;
  /** The last result of `watch`, which covers the events of `run` up to `to`. */
  #read: { readonly run: Run; readonly to: Position; readonly watch: PatternWatch } | null = null;

  constructor(step: ChapterStep, range: StepRange) {
    this.#step = step;
    this.#range = range;
    this.#setupCount = interventionsUpTo(range.start.run, range.start.at).length;
  }

  /**
   * True if `run` has the seed, the settings and at least as many acts as the step's setup, and
   * `position` is not before `#range.start`. A link from an earlier release may have other
   * settings.
   */
  isInStep({ run, position }: QuestionMoment): boolean {
    const { start } = this.#range;
    return (
      hasSameSeedAndConfig(run, start.run) &&
      run.interventions.length >= this.#setupCount &&
      position.timeUs >= start.at.timeUs
    );
  }

  /** True if `run.interventions` equal those of `#range.start` or of `#range.end`. */
  followsScript = ({ run }: QuestionMoment): boolean =>
    [this.#range.start, this.#range.end].some((each) => hasSameActs(each.run, run));

  /**
   * Returns the `step.action.acts` that `run` does not contain yet. Each act after the setup
   * accounts for one of them: an equal one or, failing that, one with the same `op`. A reader who
   * kills B1 instead of B2 has therefore done the step's kill.
   */
  pendingActs({ run }: QuestionMoment): readonly Act[] {
    const isUnstarted = hasSameActs(run, this.#range.start.run);
    const applied = isUnstarted
      ? []
      : run.interventions.slice(this.#setupCount).map(({ act }) => act);
    const isUnapplied = (act: Act): boolean => {
      const same = applied.findIndex((each) => deepEqual(each, act));
      const index = same >= 0 ? same : applied.findIndex(({ op }) => op === act.op);
      return index < 0 || applied.splice(index, 1).length === 0;
    };
    return (this.#step.action.acts ?? []).filter(isUnapplied);
  }

  /** Matches the step's note patterns against the events from `#range.start.at` to `position`. */
  watch({ run, position, eventsBetween }: QuestionMoment): PatternWatch {
    const last = this.#read;
    const continues = last?.run === run && comparePositions(last.to, position) <= 0;
    const from = continues ? last.to : this.#range.start.at;
    const watch = eventsBetween(from, position)
      .filter((event) => comparePositions(event, from) > 0)
      .reduce(advancePatternWatch, continues ? last.watch : createStepWatch(this.#step));
    this.#read = { run, to: position, watch };
    return watch;
  }

  /** True if `step.until` and all of `step.claims` hold at this moment. */
  isDone(moment: QuestionMoment): boolean {
    const { until, claims, showsResult } = this.#step;
    // Tests check the scripted end, so the caption need not wait for the invariant checker.
    if (this.followsScript(moment) && this.pendingActs(moment).length === 0) {
      const order = comparePositions(moment.position, this.#range.end.at);
      if (order <= 0) return order === 0 || !until;
      if (showsResult && moment.position.timeUs <= this.#range.end.at.timeUs + EXTRA_TIME_US)
        return true;
    }
    const holds = (condition: StepCondition): boolean =>
      evaluateCondition(condition, this.watch(moment), moment.view, moment.violatedInvariants());
    return (!until || holds(until)) && claims.every(holds);
  }

  isPastMidpoint(moment: QuestionMoment): boolean {
    const { midpoint } = this.#step;
    return !!midpoint && evaluateCondition({ noted: midpoint.at }, this.watch(moment), moment.view);
  }

  /** Returns when a scripted run pauses next: at the step's midpoint, or at its end. */
  #scriptedPause(moment: QuestionMoment): PauseCondition | null {
    const { at } = this.#range.end;
    if (comparePositions(moment.position, at) >= 0) return null;
    const ahead = this.isPastMidpoint(moment) ? undefined : this.#step.midpoint?.at;
    const { showsResult } = this.#step;
    const hasResult = (fork?: World): boolean =>
      currentView(moment, fork).clients.every(({ waitingSinceUs }) => waitingSinceUs === null);
    return {
      ...statefulMatcher(
        (fork) => (event) =>
          (comparePositions(event, at) >= 0 && (!showsResult || hasResult(fork))) ||
          (!!ahead && event.notes.some((note) => matchesPattern(note, ahead))),
      ),
      timeoutUs: at.timeUs - moment.position.timeUs + (showsResult ? EXTRA_TIME_US : 1),
    };
  }

  /**
   * Returns the time by which `step.until` must hold. A run that the reader has changed gets twice
   * the scripted duration, counted from its last act.
   */
  #deadlineUs(moment: QuestionMoment): Micros {
    const { start, end } = this.#range;
    if (this.followsScript(moment)) return end.at.timeUs;
    // The player refuses an act that would change nothing, so such an act stays pending for good.
    const lastActUs = this.pendingActs(moment).some(
      (act) => whyActIsNoOp(() => moment.view, act) === null,
    )
      ? moment.position.timeUs
      : (moment.run.interventions.at(-1)?.at.timeUs ?? 0);
    return Math.max(start.at.timeUs, lastActUs) + 2 * stepDurationUs(this.#range) + EXTRA_TIME_US;
  }

  /** Returns when to pause for the step's outcome, or null if the run can no longer reach it. */
  pauseCondition(moment: QuestionMoment): PauseCondition | null {
    const { until } = this.#step;
    const { start } = this.#range;
    const { position } = moment;
    const isScripted =
      this.followsScript(moment) &&
      (this.pendingActs(moment).length === 0 || comparePositions(position, start.at) <= 0);
    if (!until) return null;
    if (isScripted) return this.#scriptedPause(moment);
    const timeoutUs = this.#deadlineUs(moment) - position.timeUs;
    const initial = this.watch(moment);
    const isMet = (watch: typeof initial, fork?: World): boolean =>
      evaluateCondition(until, watch, () => currentView(moment, fork), moment.violatedInvariants());
    const matcher = statefulMatcher((fork) => {
      let watch = initial;
      return (event) => {
        watch = advancePatternWatch(watch, event);
        return event.notes.length > 0 && isMet(watch, fork);
      };
    });
    return timeoutUs > 0 && !isMet(initial) ? { ...matcher, timeoutUs } : null;
  }
}
