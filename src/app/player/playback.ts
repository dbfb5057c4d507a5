import { SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** The selectable playback rates, in simulated microseconds per wall-clock second. */
export const PLAYBACK_RATES: readonly Micros[] = [
  100, 500, 1_000, 5_000, 50_000, 1_000_000, 10_000_000, 60_000_000,
];
export const DEFAULT_PLAYBACK_RATE: Micros = 1_000;

/** A reader who plays faster than this is not reading the captions. */
export const MAX_PACED_RATE: Micros = 25_000;

/** False for the rates at which screens open, and for those that a lesson leaves behind. */
export const isUserChosenRate = (rateUs: Micros): boolean =>
  rateUs > MAX_PACED_RATE ||
  (PLAYBACK_RATES.includes(rateUs) &&
    rateUs !== DEFAULT_PLAYBACK_RATE &&
    rateUs !== SANDBOX_SIM_US_PER_SECOND);

/** How long each still frame is shown in reduced-motion mode. */
export const STILL_FRAME_MS = 1_500;

/**
 * Longer frames are treated as stalls and clamped to this duration, so playback does not jump ahead
 * to catch up.
 */
const MAX_FRAME_MS = 100;
const MIN_STEP_MS = 120;
const MAX_STEP_MS = 900;

export const simulatedUsPerFrame = (wallMs: number, rateUs: Micros): number =>
  (Math.min(Math.max(wallMs, 0), MAX_FRAME_MS) * rateUs) / 1_000;

export const stepAnimationMs = (spanUs: number, rateUs: Micros): number =>
  Math.min(MAX_STEP_MS, Math.max(MIN_STEP_MS, (spanUs / rateUs) * 1_000));

/**
 * The per-frame decay of the slowdown average. It gives a window of about half a second at 60
 * frames per second.
 */
const DECAY_FACTOR = 0.97;
/** Slowdown ratios below this are treated as rounding noise. */
const MIN_REPORTED_SLOWDOWN = 1.05;

/**
 * Measures how far the simulation falls behind the requested playback rate, as a moving average.
 */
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

  /**
   * Returns the slowdown factor: 1 if the simulation keeps up, or 38 if it runs 38 times slower
   * than requested.
   */
  slowBy(): number {
    if (this.#requestedUs === 0) return 1;
    // Avoid dividing by zero when the simulation has not advanced yet.
    const ratio = this.#requestedUs / Math.max(this.#achievedUs, 1);
    return ratio < MIN_REPORTED_SLOWDOWN ? 1 : ratio;
  }
}
