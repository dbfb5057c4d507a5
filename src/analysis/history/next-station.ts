import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import { type PageReadLifecycle, pageAfterEvent } from './page-tale.ts';
import { afterEvent, type WriteLifecycle } from './write-tale.ts';

/** Ends a step where the newest write passes its next station, or where the next one begins. */
export function nextOfWrite(from: WriteLifecycle | null): (event: AuroraEvent) => boolean {
  let lifecycle = from;
  return (event) => {
    const before = lifecycle;
    lifecycle = afterEvent(lifecycle, event);
    return lifecycle !== null && lifecycle.passed !== before?.passed;
  };
}

/** The same for a page that was asked for. */
export function nextOfPage(from: PageReadLifecycle | null): (event: AuroraEvent) => boolean {
  let lifecycle = from;
  return (event) => {
    const before = lifecycle;
    lifecycle = pageAfterEvent(lifecycle, event);
    return lifecycle !== null && lifecycle.passed !== before?.passed;
  };
}
