import type { PlotContext } from '../../graphics/scene/metrics/plots.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { minHealthyGroup } from '../../status/components/groups.ts';

/** What charts show of a moment: the quorums of the group that is worst off, and the commits that wait. */
export function plotContextOf(view: ClusterView | null, nowUs: number): PlotContext {
  const worst = view && minHealthyGroup(view);
  const quorums = {
    write: worst ? minQuorumSize(worst.write) : 0,
    read: worst ? minQuorumSize(worst.read) : 0,
  };
  const pendingCommits = view?.instances.flatMap(({ waitingCommits }) => waitingCommits) ?? [];
  return { nowUs, quorums, pendingCommits };
}
