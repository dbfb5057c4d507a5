import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { comparePositions, type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { InvariantChecker } from '../../verify/checker.ts';
import { OlderEngineFaultDetector, olderEngineNotice } from '../../verify/older-engine-faults.ts';
import { type CheckerVerdict, EMPTY_VERDICT } from './verdict.ts';

/** Events between two looks at the wall clock. */
const CHUNK_SIZE = 64;

type InvariantObserver = Pick<InvariantChecker, 'observe' | 'invariantCount' | 'violations'>;

/**
 * Replays the run behind the playhead and looks for the known faults of older engines. It starts over if the past
 * changes. The invariant checker is optional, which keeps its code out of embeds and exported pages.
 */
export class EngineFaultChecker {
  readonly #createChecker: ((kernel: World) => InvariantObserver) | undefined;
  #run: Run;
  #kernel: World;
  #checker: InvariantObserver | undefined;
  #faultDetector = new OlderEngineFaultDetector();
  #upTo: Position = START_POSITION;

  constructor(run: Run, createChecker?: (kernel: World) => InvariantObserver) {
    this.#createChecker = createChecker;
    this.#run = run;
    this.#kernel = createWorld(run);
    this.#checker = this.#createChecker?.(this.#kernel);
  }

  get verdict(): CheckerVerdict {
    const { invariantCount, violations } = this.#checker ?? EMPTY_VERDICT;
    const { fault } = this.#faultDetector;
    return {
      invariantCount,
      violations,
      olderEngineNotice: fault && olderEngineNotice(fault),
      upTo: this.#upTo,
    };
  }

  /** Looks on from where it was, up to a moment or until `shouldYield` says so. True when it has come there. */
  checkUpTo(run: Run, upTo: Position, shouldYield: () => boolean): boolean {
    this.#syncRun(run, upTo);
    const isCaughtUp = this.#observeUntil(upTo, shouldYield);
    // Between the last event and the moment asked for nothing happens that could break a rule.
    this.#upTo = isCaughtUp ? upTo : this.#kernel.position;
    return isCaughtUp;
  }

  #observeUntil(upTo: Position, shouldYield: () => boolean): boolean {
    for (let steps = 1; this.#kernel.hasEventBy(upTo); steps++) {
      const event = this.#kernel.step();
      if (event === null) break;
      this.#checker?.observe(event, this.#kernel);
      this.#faultDetector.observe(event, this.#kernel);
      if (steps % CHUNK_SIZE === 0 && shouldYield()) return false;
    }
    return true;
  }

  #syncRun(run: Run, upTo: Position): void {
    const canContinue = this.#isPrefixOf(run) && comparePositions(this.#kernel.position, upTo) <= 0;
    if (!canContinue) {
      this.#kernel = createWorld(run);
      this.#checker = this.#createChecker?.(this.#kernel);
      this.#faultDetector = new OlderEngineFaultDetector();
    } else if (run.interventions !== this.#run.interventions)
      this.#kernel.reschedule(run.interventions);
    this.#run = run;
  }

  /** Whether everything seen so far happens in this run as well. */
  #isPrefixOf({ scenario, seed, interventions }: Run): boolean {
    const old = this.#run;
    if (scenario !== old.scenario || seed !== old.seed) return false;
    if (interventions === old.interventions) return true;
    const { applied, position } = this.#kernel;
    for (let i = 0; i < applied; i++) if (interventions[i] !== old.interventions[i]) return false;
    return comparePositions(position, interventions[applied]?.at ?? END_OF_TIME) <= 0;
  }
}

const END_OF_TIME: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };
