import { reportingStall } from '../../scenario/links/stall-link.ts';
import { openWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraHappening } from '../../sim/aurora/aurora-happening.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { progressTo } from './long/progress.ts';

/** The events of a run up to a time that may change on the way. */
export function* playedUntil(run: Run, untilUs: () => Micros): Generator<AuroraHappening> {
  const world = openWorld(run);
  const passed = progressTo(untilUs);
  const step = () => world.step();
  for (;;) {
    const nextUs = world.nextUs();
    const happening = nextUs === null || nextUs > untilUs() ? null : reportingStall(run, step);
    if (happening === null) return;
    passed(happening);
    yield happening;
  }
}
