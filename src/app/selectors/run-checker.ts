import { deepEqual } from '../../base/json-values.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { comparePositions, type Position, START_POSITION } from '../../sim/engine/time.ts';
import { InvariantChecker } from '../../verify/checker.ts';
import type { CheckerVerdict } from './verdict.ts';

/** The number of events to simulate between calls to `shouldYield`. */
const CHUNK_SIZE = 64;

/**
 * The checker remembers every redo record, about 40 bytes per event, so without a limit it would
 * fill the memory of a tab that plays at high speed.
 */
const MAX_CHECKED_EVENTS = 2_000_000;

/**
 * Replays the run in a separate simulation and checks every invariant. The replay starts over if
 * the user edits a part of the run that was already checked.
 */
export class RunInvariantChecker {
  readonly #maxEvents: number;
  #run: Run;
  #kernel: World;
  #checker: InvariantChecker;
  #upTo: Position = START_POSITION;

  constructor(run: Run, maxEvents = MAX_CHECKED_EVENTS) {
    this.#maxEvents = maxEvents;
    this.#run = run;
    this.#kernel = createWorld(run);
    this.#checker = new InvariantChecker(this.#kernel);
  }

  get verdict(): CheckerVerdict {
    const { invariantCount, violations } = this.#checker;
    return { invariantCount, violations, upTo: this.#upTo, stopped: this.#isAtLimit };
  }

  get #isAtLimit(): boolean {
    return this.#kernel.count >= this.#maxEvents;
  }

  /**
   * Continues checking until it reaches `upTo` or `shouldYield` returns true. Returns true if it
   * reached `upTo` or the event limit.
   */
  checkUpTo(run: Run, upTo: Position, shouldYield: () => boolean): boolean {
    this.#syncRun(run, upTo);
    const isCaughtUp = this.#observeUntil(upTo, shouldYield);
    // The state does not change between the last event and `upTo`, so that interval counts as
    // checked.
    this.#upTo = isCaughtUp && !this.#isAtLimit ? upTo : this.#kernel.position;
    return isCaughtUp;
  }

  #observeUntil(upTo: Position, shouldYield: () => boolean): boolean {
    for (let steps = 1; !this.#isAtLimit && this.#kernel.hasEventBy(upTo); steps++) {
      const event = this.#kernel.step();
      if (event === null) break;
      this.#checker.observe(event, this.#kernel);
      if (steps % CHUNK_SIZE === 0 && shouldYield()) return false;
    }
    return true;
  }

  #syncRun(run: Run, upTo: Position): void {
    const canContinue = this.#isPrefixOf(run) && comparePositions(this.#kernel.position, upTo) <= 0;
    if (!canContinue) {
      this.#kernel = createWorld(run);
      this.#checker = new InvariantChecker(this.#kernel);
    } else if (run.interventions !== this.#run.interventions)
      this.#kernel.reschedule(run.interventions);
    this.#run = run;
  }

  /** True if the events checked so far are also a prefix of the given run. */
  #isPrefixOf({ scenario, seed, interventions }: Run): boolean {
    const old = this.#run;
    // A worker receives a new copy of the run with each request.
    if (!deepEqual(scenario, old.scenario) || seed !== old.seed) return false;
    if (interventions === old.interventions) return true;
    const { applied, position } = this.#kernel;
    for (let i = 0; i < applied; i++)
      if (!deepEqual(interventions[i], old.interventions[i])) return false;
    return comparePositions(position, interventions[applied]?.at ?? END_OF_TIME) <= 0;
  }
}

const END_OF_TIME: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };
