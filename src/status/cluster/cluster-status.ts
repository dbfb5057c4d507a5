import type { FailureDetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { minHealthyGroup } from '../components/groups.ts';
import { classifyWriter } from './classify.ts';
import { describeClientReconnect } from './describe-clients.ts';
import { describeFailoverReadiness } from './describe-failover-readiness.ts';
import { describeInjectedFault } from './describe-injected-fault.ts';
import { describePatchStatus } from './describe-patch.ts';
import { describeStorageStatus } from './describe-storage.ts';
import { describeUndoStall } from './describe-undo.ts';
import { describeWriterStatus } from './describe-writer.ts';
import { groupQuorumShortfall } from './reachability.ts';
import type { ClusterStatus } from './status-types.ts';

/** Of all that is true of a cluster, what everybody waits for; null while nothing is amiss. */
export function describeClusterStatus(
  view: ClusterView,
  detection: FailureDetectionConfig,
  selectedGroup: GroupView | null = null,
): ClusterStatus | null {
  const writer = classifyWriter(view).instance;
  const shortfalls = view.groups.map((each) => groupQuorumShortfall(view, each, writer));
  const maxShortfall = Math.max(...shortfalls);
  const group =
    maxShortfall > 0
      ? view.groups[shortfalls.indexOf(maxShortfall)]
      : (selectedGroup ?? minHealthyGroup(view));
  if (!group) return null;
  const context = { view, detection, writer, group, quorumShortfall: maxShortfall };
  const simulated = describeInjectedFault(context);
  if (simulated?.blocksWrites) return simulated;
  const status =
    describeWriterStatus(context) ??
    describeUndoStall(context) ??
    simulated ??
    describeStorageStatus(context) ??
    describeFailoverReadiness(view);
  if (status?.blocksWrites) return status;
  // What is amiss goes before a patch that is over and done.
  const patch = status && writer?.patch?.phase === 'done' ? null : describePatchStatus(writer);
  return describeClientReconnect(view) ?? patch ?? status;
}
