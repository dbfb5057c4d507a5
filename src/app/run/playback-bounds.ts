import type { Run } from '../../scenario/run.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';

/** A stretch that is played again and again. */
export interface LoopRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** A run that came with a script and ends: where it began to be shown, and where its own length is over. */
interface ScriptedRange {
  readonly run: Run;
  readonly from: Position;
  readonly endUs: Micros;
}

/** The shortest loop. */
const MIN_LOOP_US: Micros = 10;
/** Time shown is a sum of frames: it comes to a moment as near as this. */
const TOLERANCE_US = 0.5;

/** The end of a run that came with acts, when all of them lie within its scenario's own length; else null. */
function scriptedRangeOf(run: Run, at: Position): ScriptedRange | null {
  const { interventions, scenario } = run;
  const { lengthUs } = scenario;
  const within = interventions.every((act) => act.at.timeUs < lengthUs);
  if (interventions.length === 0 || !within || at.timeUs >= lengthUs) return null;
  return { run, from: at, endUs: lengthUs };
}

/** Where playing turns back, and where it ends. */
export class PlaybackBounds {
  #loop: LoopRange | null = null;
  #script: ScriptedRange | null = null;

  get loop(): LoopRange | null {
    return this.#loop;
  }

  /** Its ends may come in either order. */
  setLoop(loop: LoopRange | null): void {
    if (loop === null) this.#loop = null;
    else {
      const fromUs = Math.max(0, Math.round(Math.min(loop.fromUs, loop.toUs)));
      const toUs = Math.round(Math.max(loop.fromUs, loop.toUs));
      this.#loop = { fromUs, toUs: Math.max(toUs, fromUs + MIN_LOOP_US) };
    }
  }

  /** `endUs`: where playing ends, whatever the run says of itself. */
  onRunOpened(run: Run, at: Position, endUs: Micros | null): void {
    this.#script = endUs === null ? scriptedRangeOf(run, at) : { run, from: at, endUs };
  }

  /** How far playing goes from here before it turns back or ends. */
  limitUs(run: Run, shownUs: number): number {
    const ends = [this.#loop?.toUs, this.#scriptEndUs(run)];
    return Math.min(
      ...ends.flatMap((end) => (end !== undefined && end - TOLERANCE_US > shownUs ? [end] : [])),
    );
  }

  /** Where to go on from instead, when the loop has been played; null before. */
  loopRestartPosition(shownUs: number): Position | null {
    if (this.#loop === null || shownUs < this.#loop.toUs - TOLERANCE_US) return null;
    return { timeUs: this.#loop.fromUs, n: 0 };
  }

  /** Where a script that has just ended begins anew; null anywhere else. */
  replayPosition(run: Run, shownUs: number): Position | null {
    const endUs = this.#scriptEndUs(run) ?? Number.NaN;
    return Math.abs(endUs - shownUs) <= TOLERANCE_US ? (this.#script?.from ?? null) : null;
  }

  /** Whoever changes a script has a run of their own, which does not end. */
  #scriptEndUs(run: Run): Micros | undefined {
    return this.#script?.run === run ? this.#script.endUs : undefined;
  }
}
