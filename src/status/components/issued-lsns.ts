import type { TruncationRangeView } from '../../sim/aurora/volume/control-views.ts';

/**
 * Counts the LSNs in (`from`, `to`] that no recovery has annulled. A plain difference would count
 * a whole truncation range as records.
 */
export function countIssuedLsns(
  ranges: readonly Pick<TruncationRangeView, 'above' | 'upTo'>[],
  from: number,
  to: number,
): number {
  let count = 0;
  let countedTo = from;
  for (const { above, upTo } of ranges.toSorted((a, b) => a.above - b.above)) {
    count += Math.max(0, Math.min(above, to) - countedTo);
    countedTo = Math.max(countedTo, upTo);
  }
  return count + Math.max(0, to - countedTo);
}
