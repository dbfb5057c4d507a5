/**
 * Derives the cluster's status from a `ClusterView`: a headline, a detail, whether writes are
 * blocked, and a suggested action (`ClusterStatus`).
 *
 * Each `describe-` file covers one area, such as the writer, storage or undo, and
 * `describeClusterStatus` picks the most important result. `reachability.ts` computes how far each
 * protection group is from a quorum. `remedy.ts`, `repair.ts` and `suggested-actions.ts` choose the
 * action that would restore it.
 */

import type { FailureDetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { findLeastHealthyGroup } from '../components/groups.ts';
import { classifyWriter, isCommitting } from './classify.ts';
import { describeClientReconnect } from './describe-clients.ts';
import { describeFailoverReadiness } from './describe-failover-readiness.ts';
import { describeInjectedFault } from './describe-injected-fault.ts';
import { describePatchStatus } from './describe-patch.ts';
import { describeStorageStatus } from './describe-storage.ts';
import { describeUndoStall } from './describe-undo.ts';
import { describeWaitingWrites } from './describe-waiting-writes.ts';
import { describeWriterStatus } from './describe-writer.ts';
import { canOtherGroupsCommit, findBlockedGroup } from './status-group.ts';
import type { ClusterStatus, StatusContext } from './status-types.ts';
import { suggestReconnectLinks } from './suggested-actions.ts';

/**
 * Returns the cluster's most important current status, giving priority to anything that blocks
 * writes. Returns null if there is nothing to report.
 */
export function describeClusterStatus(
  view: ClusterView,
  detection: FailureDetectionConfig,
  selectedGroup: GroupView | null = null,
): ClusterStatus | null {
  const writer = classifyWriter(view).instance;
  const blocked = findBlockedGroup(view);
  const group = blocked?.group ?? selectedGroup ?? findLeastHealthyGroup(view);
  if (!group) return null;
  const waiting = describeWaitingWrites(view);
  const quorumShortfall = blocked?.shortfall ?? 0;
  const isVolumeBlocked =
    blocked !== null && (waiting?.blocksWrites || !canOtherGroupsCommit(view));
  const context = { view, detection, writer, group, quorumShortfall, isVolumeBlocked };
  const simulated = describeInjectedFault(context);
  if (simulated?.blocksWrites) return simulated;
  const status =
    describeWriterStatus(context) ??
    describeUndoStall(context) ??
    simulated ??
    describeStorageStatus(context) ??
    describeFailoverReadiness(view);
  if (status?.blocksWrites) return allowForOldWriter(view, status);
  if (waiting && !blocked && !describeClientReconnect(view))
    return withRemedy(context, waiting, status);
  return describeWritableCluster(context, status);
}

/** A writer that is being replaced keeps committing until storage fences it. */
function allowForOldWriter(view: ClusterView, status: ClusterStatus): ClusterStatus {
  const old = view.instances.find(
    (each) => each.role === 'zombie' && !each.isolated && isCommitting(view, each),
  );
  if (!old) return status;
  const detail = `The old writer, ${old.id}, can commit only until storage fences it.`;
  return { ...status, detail, blocksWrites: false };
}

/**
 * Adds a suggestion to undo the fault that may be keeping writes waiting. If there is no such
 * fault, the writer's retries will end the wait.
 */
function withRemedy(
  { view, writer }: StatusContext,
  waiting: ClusterStatus,
  fault: ClusterStatus | null,
): ClusterStatus {
  if (writer?.blockingLock) return waiting;
  const hasCutLink = [...view.hosts, ...view.instances].some(({ cutFrom }) => cutFrom.length > 0);
  const action = hasCutLink ? suggestReconnectLinks(view) : (fault?.action ?? null);
  return { ...waiting, action, isWaiting: action === null };
}

/** Gives the clients' problems and a patch priority over a `status` that does not block writes. */
function describeWritableCluster(
  { view, writer }: StatusContext,
  status: ClusterStatus | null,
): ClusterStatus | null {
  const headline = view.application?.problem;
  const reconnect = describeClientReconnect(view);
  if (headline) {
    const detail = 'Select the client to see where its connections lead.';
    const blocksWrites = reconnect?.blocksWrites ?? false;
    return {
      action: null,
      isWaiting: false,
      ...status,
      id: 'status.application-failing',
      headline,
      detail,
      claim: { hasApplicationProblem: true },
      blocksWrites,
    };
  }
  // A current problem takes priority over the notice of a completed patch.
  const patch = status && writer?.patch?.phase === 'done' ? null : describePatchStatus(writer);
  return reconnect ?? patch ?? status;
}
