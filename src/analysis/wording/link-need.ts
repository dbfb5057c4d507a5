import { greatest, rollups } from 'd3-array';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { LINK_SPEED } from '../../text/caveat-wordings.ts';
import { formatSpan } from '../../text/time.ts';

const MINUTE_US = 60e6;

/**
 * The engine gives each copy a link of its own, so it rebuilds many copies on one node impossibly
 * fast. `targets` has the receiving node of each copy that is rebuilt at the same time. Returns a
 * clause with the time that the busiest node's link would need, or null if no node receives two.
 */
export function describeLinkNeed(
  targets: readonly string[],
  { segmentBytes, copyMbps }: Pick<ClusterConfig, 'segmentBytes' | 'copyMbps'>,
): string | null {
  const counts = rollups(targets, ({ length }) => length, String);
  const [node, count = 0] = greatest(counts, (each) => each[1]) ?? [];
  if (count < 2) return null;
  const copyUs = (segmentBytes * 8) / copyMbps;
  const totalUs = count * copyUs;
  const total =
    totalUs < 2 * MINUTE_US
      ? formatSpan(totalUs)
      : `about ${Math.round(totalUs / MINUTE_US)} minutes`;
  return `a real ${copyMbps / 1_000}\u00a0${LINK_SPEED} to ${node} would need ${total} (${count} copies × ${formatSpan(copyUs)}), which is why copies are scattered`;
}
