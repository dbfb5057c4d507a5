import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { comparePositions, type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { Checker } from '../../verify/checker.ts';
import { OlderEngineFaultDetector, olderEngineNotice } from '../../verify/older-engine-faults.ts';
import { type CheckerVerdict, NOTHING_CHECKED } from './verdict.ts';

/** Events between two looks at the wall clock. */
const CHUNK = 64;

type InvariantChecker = Pick<Checker, 'observe' | 'invariantCount' | 'violations'>;

/**
 * Replays the run behind the playhead and looks for the known faults of older engines. It starts over if the past
 * changes. The invariant checker is optional, which keeps its code out of embeds and exported pages.
 */
export class FaultChecker {
  readonly #createChecker: ((world: World) => InvariantChecker) | undefined;
  #run: Run;
  #world: World;
  #checker: InvariantChecker | undefined;
  #faults = new OlderEngineFaultDetector();
  #upTo: Position = START_POSITION;

  constructor(run: Run, createChecker?: (world: World) => InvariantChecker) {
    this.#createChecker = createChecker;
    this.#run = run;
    this.#world = createWorld(run);
    this.#checker = this.#createChecker?.(this.#world);
  }

  get verdict(): CheckerVerdict {
    const { invariantCount, violations } = this.#checker ?? NOTHING_CHECKED;
    const { fault } = this.#faults;
    return {
      invariantCount,
      violations,
      olderEngineNotice: fault && olderEngineNotice(fault),
      upTo: this.#upTo,
    };
  }

  /** Looks on from where it was, up to a moment or until `late` says so. True when it has come there. */
  follow(run: Run, upTo: Position, late: () => boolean): boolean {
    this.#become(run, upTo);
    const isCaughtUp = this.#seeUntil(upTo, late);
    // Between the last event and the moment asked for nothing happens that could break a rule.
    this.#upTo = isCaughtUp ? upTo : this.#world.position;
    return isCaughtUp;
  }

  #seeUntil(upTo: Position, late: () => boolean): boolean {
    for (let done = 1; this.#world.hasEventBy(upTo); done++) {
      const event = this.#world.step();
      if (event === null) break;
      this.#checker?.observe(event, this.#world);
      this.#faults.observe(event, this.#world);
      if (done % CHUNK === 0 && late()) return false;
    }
    return true;
  }

  #become(run: Run, upTo: Position): void {
    const goesOn = this.#isPastOf(run) && comparePositions(this.#world.position, upTo) <= 0;
    if (!goesOn) {
      this.#world = createWorld(run);
      this.#checker = this.#createChecker?.(this.#world);
      this.#faults = new OlderEngineFaultDetector();
    } else if (run.interventions !== this.#run.interventions)
      this.#world.reschedule(run.interventions);
    this.#run = run;
  }

  /** Whether everything seen so far happens in this run as well. */
  #isPastOf({ scenario, seed, interventions }: Run): boolean {
    const old = this.#run;
    if (scenario !== old.scenario || seed !== old.seed) return false;
    if (interventions === old.interventions) return true;
    const { applied, position } = this.#world;
    for (let i = 0; i < applied; i++) if (interventions[i] !== old.interventions[i]) return false;
    return comparePositions(position, interventions[applied]?.at ?? NEVER) <= 0;
  }
}

const NEVER: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };
