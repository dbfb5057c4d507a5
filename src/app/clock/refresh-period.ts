/** During playback, the tools' text and controls are refreshed once in each period of this length. */
export const REFRESH_PERIOD_MS = 100;

/**
 * Periods start at multiples of their length, so all displays refresh in the same frame. They then
 * share one view of the cluster, and one layout of the page.
 */
export const isSamePeriod = (aMs: number, bMs: number, periodMs = REFRESH_PERIOD_MS): boolean =>
  Math.floor(aMs / periodMs) === Math.floor(bMs / periodMs);
