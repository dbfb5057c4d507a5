import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import { type PageTale, pageAfterEvent } from './page-tale.ts';
import { afterEvent, type WriteTale } from './write-tale.ts';

/** Ends a step where the newest write passes its next station, or where the next one begins. */
export function nextOfWrite(from: WriteTale | null): (event: AuroraEvent) => boolean {
  let tale = from;
  return (event) => {
    const before = tale;
    tale = afterEvent(tale, event);
    return tale !== null && tale.passed !== before?.passed;
  };
}

/** The same for a page that was asked for. */
export function nextOfPage(from: PageTale | null): (event: AuroraEvent) => boolean {
  let tale = from;
  return (event) => {
    const before = tale;
    tale = pageAfterEvent(tale, event);
    return tale !== null && tale.passed !== before?.passed;
  };
}
