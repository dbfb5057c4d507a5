import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { classifyWriter } from '../../status/cluster/classify.ts';
import { needsManualRecovery } from '../../status/cluster/storage-conditions.ts';

/** At higher rates, a light load leaves no long pauses, and the user wants to see time pass. */
export const MAX_SLOW_MOTION_RATE_US = 25_000;

/**
 * Guided pace plays an idle period for this long, then skips to `LEAD_IN_MS` before the next key
 * event. The whole period takes about 600 ms on screen.
 */
const IDLE_BEFORE_SKIP_MS = 400;
const LEAD_IN_MS = 150;
/** Idle time is skipped only if that saves at least this much wall-clock time. */
const MIN_SKIP_MS = 100;

/** Each of six nodes does this work at its own time, so a pause after each would add up to seconds. */
export const isBackgroundWork = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'coalesced' || type === 'collected');

/** Measures the wall-clock time since the last key event, to decide when to skip ahead. */
export class IdleTimer {
  #idleMs = 0;
  #hasFired = false;

  /** Starts a new idle period, for example after a key event or a seek. */
  reset(): void {
    this.#idleMs = 0;
    this.#hasFired = false;
  }

  /** Lets the timer fire again within the same idle period. */
  rearm(): void {
    this.#hasFired = false;
  }

  advance(wallMs: number): void {
    this.#idleMs += wallMs;
  }

  /** Returns true once per idle period, after `IDLE_BEFORE_SKIP_MS` has elapsed and if `isEnabled`. */
  fireIfDue(isEnabled: () => boolean): boolean {
    if (this.#hasFired || this.#idleMs < IDLE_BEFORE_SKIP_MS || !isEnabled()) return false;
    this.#hasFired = true;
    return true;
  }
}

/** Converts `LEAD_IN_MS` and `MIN_SKIP_MS` to simulated time at the given playback rate. */
export const idleSkipThresholds = (
  rateUs: Micros,
): { readonly leadInUs: number; readonly minSkipUs: number } => ({
  leadInUs: (LEAD_IN_MS * rateUs) / 1_000,
  minSkipUs: (MIN_SKIP_MS * rateUs) / 1_000,
});

/**
 * False once a write waits for storage that only the user can bring back, because that wait is what
 * there is to see. Until then, a cluster without a write quorum still skips to its next write.
 */
export function isWorthSkippingAhead(view: ClusterView): boolean {
  if (!needsManualRecovery(view)) return true;
  const { volume, groups, instances } = view;
  const isReadStuck =
    groups.some(({ healthy }) => healthy === 0) &&
    instances.some(({ pendingReads }) => pendingReads.length > 0);
  return classifyWriter(view).state === 'writing' && !isReadStuck && volume.allocated <= volume.vdl;
}
