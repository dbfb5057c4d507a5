import type { PlotContext } from '../../graphics/scene/metrics/plots.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { findLeastHealthyGroup } from '../../status/components/groups.ts';

/**
 * Returns the current values that the charts need: the quorum sizes of the least healthy protection
 * group, and the pending commits.
 */
export function plotContextOf(view: ClusterView | null, nowUs: number): PlotContext {
  const worst = view && findLeastHealthyGroup(view);
  const quorums = {
    write: worst ? minQuorumSize(worst.write) : 0,
    read: worst ? minQuorumSize(worst.read) : 0,
  };
  const pendingCommits = view?.instances.flatMap(({ waitingCommits }) => waitingCommits) ?? [];
  return { nowUs, quorums, pendingCommits };
}
