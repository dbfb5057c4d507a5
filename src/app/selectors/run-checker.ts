import type { Run } from '../../scenario/run.ts';
import { InvariantChecker } from '../../verify/checker.ts';
import { OlderEngineFaultChecker } from './engine-fault-checker.ts';

/** Replays the run in a separate simulation and checks every invariant. */
export class RunInvariantChecker extends OlderEngineFaultChecker {
  constructor(run: Run) {
    super(run, (kernel) => new InvariantChecker(kernel));
  }
}
