import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { describeClusterStatus } from '../../status/cluster/cluster-status.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { StatusSummary } from '../store/app-store.ts';

function computeStatus(player: RunPlayer): StatusSummary {
  const status = describeClusterStatus(player.view(), player.run().scenario.config.detection);
  return {
    action: status?.action ?? null,
    isAwaiting: status?.isWaiting ?? false,
    awaited: (status?.blocksWrites && status.action?.target) || null,
  };
}

/** Creates a selector that returns the same object until the view changes. */
export function createStatusSelector(player: RunPlayer): () => StatusSummary {
  let last: { readonly view: ClusterView; readonly status: StatusSummary } | undefined;
  return () => {
    const view = player.view();
    if (last?.view !== view) last = { view, status: computeStatus(player) };
    return last.status;
  };
}
