import type { AvailabilityChange } from '../../analysis/health/availability-history.ts';
import type { PlotContext } from '../../graphics/scene/metrics/plots.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { countGroupCopies, worstCount } from '../../status/cluster/group-copies.ts';

/**
 * Returns the current values that the charts need: the quorum sizes of the least healthy protection
 * group and its health so far, and the pending commits.
 */
export function plotContextOf(
  view: ClusterView | null,
  nowUs: number,
  availability: readonly AvailabilityChange[] = [],
): PlotContext {
  const worst = view && worstCount(countGroupCopies(view), view.groups.length);
  const quorums = { write: worst?.writeQuorum ?? 0, read: worst?.readQuorum ?? 0 };
  const pendingCommits = view?.instances.flatMap(({ waitingCommits }) => waitingCommits) ?? [];
  const segmentHealth = availability.flatMap(({ worst, fromUs }, i) => {
    const before = availability[i - 1]?.worst;
    const isSame = before?.healthy === worst?.healthy && before?.copies === worst?.copies;
    return worst && !isSame ? { ...worst, at: endOfInstant(fromUs) } : [];
  });
  return { nowUs, quorums, pendingCommits, segmentHealth };
}
