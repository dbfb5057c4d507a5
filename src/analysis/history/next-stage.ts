import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { advancePageReadLifecycle, type PageReadLifecycle } from './page-read-lifecycle.ts';
import { advanceWriteLifecycle, type WriteLifecycle } from './write-lifecycle.ts';

/** Ends a step where the newest write passes its next station, or where the next one begins. */
export function stopAtNextWriteStage(
  initial: WriteLifecycle | null,
): (event: AuroraEvent) => boolean {
  let lifecycle = initial;
  return (event) => {
    const before = lifecycle;
    lifecycle = advanceWriteLifecycle(lifecycle, event);
    return lifecycle !== null && lifecycle.stages !== before?.stages;
  };
}

/** The same for a page that was asked for. */
export function stopAtNextPageReadStage(
  initial: PageReadLifecycle | null,
): (event: AuroraEvent) => boolean {
  let lifecycle = initial;
  return (event) => {
    const before = lifecycle;
    lifecycle = advancePageReadLifecycle(lifecycle, event);
    return lifecycle !== null && lifecycle.stages !== before?.stages;
  };
}
