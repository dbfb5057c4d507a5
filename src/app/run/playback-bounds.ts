import { deepEqual } from '../../base/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';

/** A range of simulated time that playback repeats. */
export interface LoopRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * The playback range of a scripted run, which is one opened with predefined interventions: from its
 * opening position to its end time.
 */
interface ScriptedRange {
  readonly run: Run;
  readonly from: Position;
  readonly endUs: Micros;
  /** True if the caller chose the end, as an embed does with `until`. */
  readonly isChosen?: true;
}

const MIN_LOOP_US: Micros = 10;
/**
 * The displayed time is a floating-point sum of frame durations, so comparisons need a tolerance.
 */
const TOLERANCE_US = 0.5;

/**
 * Returns the range from `at` to the end of the scenario. Returns null if the run has no
 * interventions, or if any intervention or `at` is at or past that end.
 */
function scriptedRangeOf(run: Run, at: Position): ScriptedRange | null {
  const { interventions, scenario } = run;
  const { lengthUs } = scenario;
  const within = interventions.every((act) => act.at.timeUs < lengthUs);
  if (interventions.length === 0 || !within || at.timeUs >= lengthUs) return null;
  return { run, from: at, endUs: lengthUs };
}

/** True if `run` adds nothing to `original` but statements, such as those that the stepper sends. */
const addsOnlyStatements = (run: Run, original: Run): boolean =>
  run.scenario === original.scenario &&
  run.interventions.every(
    (each) =>
      ['sql', 'reserve-row'].includes(each.act.op) ||
      original.interventions.some((scripted) => deepEqual(scripted, each)),
  );

/** Determines where playback loops back and where a scripted run stops. */
export class PlaybackBounds {
  #loop: LoopRange | null = null;
  #script: ScriptedRange | null = null;
  /** Every frame asks for the end, so each changed run is compared with the script only once. */
  #changed: { readonly run: Run; readonly keepsEnd: boolean } | null = null;

  get loop(): LoopRange | null {
    return this.#loop;
  }

  /** Sets the loop, or clears it with null. The endpoints may be in either order. */
  setLoop(loop: LoopRange | null): void {
    if (loop === null) this.#loop = null;
    else {
      const fromUs = Math.max(0, Math.round(Math.min(loop.fromUs, loop.toUs)));
      const toUs = Math.round(Math.max(loop.fromUs, loop.toUs));
      this.#loop = { fromUs, toUs: Math.max(toUs, fromUs + MIN_LOOP_US) };
    }
  }

  /** Lets playback go on without a loop or an end. */
  release(): void {
    this.#loop = null;
    this.#script = null;
  }

  /** Records where the new run stops. A non-null `endUs` overrides the scenario's length. */
  onRunOpened(run: Run, at: Position, endUs: Micros | null): void {
    this.#script =
      endUs === null ? scriptedRangeOf(run, at) : { run, from: at, endUs, isChosen: true };
    this.#changed = null;
  }

  /** Returns the next loop end or script end after `shownUs`, or infinity if there is none. */
  limitUs(run: Run, shownUs: number): number {
    const ifAhead = (endUs = Number.POSITIVE_INFINITY): number =>
      endUs - TOLERANCE_US > shownUs ? endUs : Number.POSITIVE_INFINITY;
    return Math.min(ifAhead(this.#loop?.toUs), ifAhead(this.scriptEndUs(run)));
  }

  /** Returns the start of the loop once `shownUs` has reached its end, and null otherwise. */
  loopRestartPosition(shownUs: number): Position | null {
    if (this.#loop === null || shownUs < this.#loop.toUs - TOLERANCE_US) return null;
    return { timeUs: this.#loop.fromUs, n: 0 };
  }

  /**
   * Returns the position to replay the script from if `shownUs` is at the script's end, and null
   * otherwise.
   */
  replayPosition(run: Run, shownUs: number): Position | null {
    const endUs = this.scriptEndUs(run) ?? Number.NaN;
    // The steps of the reader's statement can lead past the end.
    const hasSteppedPast = shownUs > endUs && run !== this.#script?.run;
    return hasSteppedPast || Math.abs(endUs - shownUs) <= TOLERANCE_US
      ? (this.#script?.from ?? null)
      : null;
  }

  /**
   * Returns the script's end time. A run that the user has changed is not the scripted run, so it
   * has no end. A chosen end also holds after statements.
   */
  scriptEndUs(run: Run): Micros | undefined {
    const script = this.#script;
    if (script?.run === run) return script.endUs;
    if (!script?.isChosen) return undefined;
    if (this.#changed?.run !== run)
      this.#changed = { run, keepsEnd: addsOnlyStatements(run, script.run) };
    return this.#changed.keepsEnd ? script.endUs : undefined;
  }
}
