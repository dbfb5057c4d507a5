import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { Position } from '../../sim/engine/time.ts';
import { InvariantChecker } from '../../verify/checker.ts';
import type { Violation } from '../../verify/invariants/invariant.ts';

/** Replays a run up to a position with all invariant checks enabled, and returns the violations. */
export function checkInvariantsUpTo(run: Run, to: Position): readonly Violation[] {
  const world = createWorld(run);
  const checker = new InvariantChecker(world);
  while (world.hasEventBy(to)) {
    const event = world.step();
    if (event === null) break;
    checker.observe(event, world);
  }
  checker.runPeriodicChecks();
  return checker.violations;
}
