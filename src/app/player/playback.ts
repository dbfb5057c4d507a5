import type { Micros } from '../../sim/engine/time.ts';

/** Speeds offered: simulated microseconds per second of the wall clock. */
export const PLAYBACK_RATES: readonly Micros[] = [
  100, 500, 1_000, 5_000, 50_000, 1_000_000, 10_000_000, 60_000_000,
];
export const DEFAULT_PLAYBACK_RATE: Micros = 1_000;

/** How long a still picture stands where people want no motion. */
export const STILL_FRAME_MS = 1_500;

/** The next faster (1) or slower (-1) speed on offer; the same at the end of the row. */
export function nextPlaybackRate(rateUs: Micros, direction: 1 | -1): Micros {
  const found =
    direction === 1
      ? PLAYBACK_RATES.find((rate) => rate > rateUs)
      : PLAYBACK_RATES.findLast((rate) => rate < rateUs);
  return found ?? rateUs;
}

/** A frame later than this was no frame but a stall: time does not catch up on it. */
const MAX_FRAME_MS = 100;
const MIN_STEP_MS = 120;
const MAX_STEP_MS = 900;

/** Simulated time that passes in one frame. */
export const simulatedUsPerFrame = (wallMs: number, rateUs: Micros): number =>
  (Math.min(Math.max(wallMs, 0), MAX_FRAME_MS) * rateUs) / 1_000;

/** How long a step over `spanUs` is shown for. */
export const stepAnimationMs = (spanUs: number, rateUs: Micros): number =>
  Math.min(MAX_STEP_MS, Math.max(MIN_STEP_MS, (spanUs / rateUs) * 1_000));

/** Share of the memory that one frame replaces: about half a second at 60 frames a second. */
const DECAY_FACTOR = 0.97;
/** Below this the lag is rounding, not slowness. */
const MIN_REPORTED_SLOWDOWN = 1.05;

/** How far the simulation falls behind the speed asked for, over the last moments. */
export class SlowdownMeter {
  #requestedUs = 0;
  #achievedUs = 0;

  add(requestedUs: number, achievedUs: number): void {
    this.#requestedUs = this.#requestedUs * DECAY_FACTOR + requestedUs;
    this.#achievedUs = this.#achievedUs * DECAY_FACTOR + achievedUs;
  }

  reset(): void {
    this.#requestedUs = 0;
    this.#achievedUs = 0;
  }

  /** 1 when it keeps up, 38 when it runs 38 times slower than asked. */
  slowBy(): number {
    if (this.#requestedUs === 0) return 1;
    // Not one microsecond gained yet: as slow as what was asked.
    const ratio = this.#requestedUs / Math.max(this.#achievedUs, 1);
    return ratio < MIN_REPORTED_SLOWDOWN ? 1 : ratio;
  }
}
