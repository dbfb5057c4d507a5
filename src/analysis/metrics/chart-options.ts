/** The charts and time ranges that Metrics offers. Links hold these values, so they never change. */

export const CHART_IDS = ['late-acks', 'latency', 'lsn-progress', 'lag', 'traffic'] as const;

export type ChartId = (typeof CHART_IDS)[number];

export const RANGE_LENGTHS_US = [
  20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000,
] as const;

/**
 * The length of a time range, in microseconds. `auto` picks a length at which individual commits
 * are distinguishable, and `all` covers the whole run.
 */
export type TimeRangeLength = number | 'auto' | 'all';
