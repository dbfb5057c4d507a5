/**
 * Derives the status line from a `ClusterView`: a headline, a detail, whether writes are blocked,
 * and a suggested action (`ClusterStatus`).
 *
 * Each `describe-` file covers one area, such as the writer, storage or undo, and
 * `describeClusterStatus` picks the most important result. `reachability.ts` computes how far each
 * protection group is from a quorum. `remedy.ts`, `repair.ts` and `suggested-actions.ts` choose the
 * action that would restore it.
 */
import type { FailureDetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { findLeastHealthyGroup } from '../components/groups.ts';
import { classifyWriter } from './classify.ts';
import { describeClientReconnect } from './describe-clients.ts';
import { describeFailoverReadiness } from './describe-failover-readiness.ts';
import { describeInjectedFault } from './describe-injected-fault.ts';
import { describePatchStatus } from './describe-patch.ts';
import { describeStorageStatus } from './describe-storage.ts';
import { describeUndoStall } from './describe-undo.ts';
import { describeWriterStatus } from './describe-writer.ts';
import { findBlockedGroup } from './status-group.ts';
import type { ClusterStatus } from './status-types.ts';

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
  const context = { view, detection, writer, group, quorumShortfall: blocked?.shortfall ?? 0 };
  const simulated = describeInjectedFault(context);
  if (simulated?.blocksWrites) return simulated;
  const status =
    describeWriterStatus(context) ??
    describeUndoStall(context) ??
    simulated ??
    describeStorageStatus(context) ??
    describeFailoverReadiness(view);
  if (status?.blocksWrites) return status;
  const headline = view.application?.problem;
  if (headline) {
    const detail = 'Select the client to see where its connections lead.';
    return { action: null, isWaiting: false, ...status, headline, detail, blocksWrites: false };
  }
  // A current problem takes priority over the notice of a completed patch.
  const patch = status && writer?.patch?.phase === 'done' ? null : describePatchStatus(writer);
  return describeClientReconnect(view) ?? patch ?? status;
}
