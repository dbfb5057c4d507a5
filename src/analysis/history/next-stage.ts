import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { advancePageReadLifecycle, type PageReadLifecycle } from './page-read-lifecycle.ts';
import { advanceWriteLifecycle, type WriteLifecycle } from './write-lifecycle.ts';

/**
 * Returns a stop condition for stepping, which becomes true when the latest write reaches its next
 * stage or a new write starts.
 */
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

/** Like `stopAtNextWriteStage`, but for the latest page read. */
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
