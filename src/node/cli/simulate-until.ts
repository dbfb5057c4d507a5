import { runWithStallLink } from '../../scenario/links/stall-link.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { createProgressReporter } from './long-running/progress.ts';

/**
 * Yields a run's events up to the time that `untilUs` returns. `untilUs` is called before each
 * event, so the caller can change the limit while iterating.
 */
export function* simulateUntil(run: Run, untilUs: () => Micros): Generator<AuroraEvent> {
  const world = createWorld(run);
  const reportProgress = createProgressReporter(untilUs);
  const step = () => world.step();
  for (;;) {
    const nextUs = world.nextUs();
    const event = nextUs === null || nextUs > untilUs() ? null : runWithStallLink(run, step);
    if (event === null) return;
    reportProgress(event);
    yield event;
  }
}
