import type { Micros } from '../../sim/engine/time.ts';

/** `steady` never skips; `guided` shortens stretches in which nothing worth telling happens. */
export type PaceMode = 'steady' | 'guided';

/** A stretch without a beat is played for so long, then again so long before the beat: 600 ms at most. */
const IDLE_BEFORE_SKIP_MS = 400;
const LEAD_IN_MS = 150;
/** What would take no longer than this is not worth a jump. */
const MIN_SKIP_MS = 100;

/** How long nothing has happened, on the wall clock: tells when it is time to look for what comes next. */
export class IdleTimer {
  #idleMs = 0;
  #hasFired = false;

  /** Something worth telling happened, or another moment is shown. */
  reset(): void {
    this.#idleMs = 0;
    this.#hasFired = false;
  }

  advance(wallMs: number): void {
    this.#idleMs += wallMs;
  }

  /** True once in each stretch. */
  fireIfDue(): boolean {
    if (this.#hasFired || this.#idleMs < IDLE_BEFORE_SKIP_MS) return false;
    this.#hasFired = true;
    return true;
  }
}

/** The same in simulated time, at a speed. */
export const idleSkipThresholds = (
  rateUs: Micros,
): { readonly leadInUs: number; readonly minSkipUs: number } => ({
  leadInUs: (LEAD_IN_MS * rateUs) / 1_000,
  minSkipUs: (MIN_SKIP_MS * rateUs) / 1_000,
});
