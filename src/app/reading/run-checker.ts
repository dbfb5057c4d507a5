import type { Run } from '../../scenario/run.ts';
import { Checker } from '../../verify/checker.ts';
import { FaultChecker } from './fault-checker.ts';

/** Replays the run behind the playhead and checks every invariant. */
export class RunChecker extends FaultChecker {
  constructor(run: Run) {
    super(run, (world) => new Checker(world));
  }
}
