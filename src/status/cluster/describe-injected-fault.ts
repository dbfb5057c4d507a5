import { INJECTED_FAULT_LABELS } from '../components/injected-faults.ts';
import { describeAvailableSegments } from './describe-storage.ts';
import type { ClusterStatus, StatusContext } from './status-types.ts';
import { suggestSegmentRestore } from './suggested-actions.ts';

/**
 * Describes a temporary fault injected with ALTER SYSTEM SIMULATE. Returns null if there is none,
 * or if a different problem is blocking writes.
 */
export function describeInjectedFault({
  view,
  writer,
  group,
  quorumShortfall,
  isVolumeBlocked,
}: StatusContext): ClusterStatus | null {
  const all = view.simulated ?? [];
  const fault =
    all.find(({ is }) => is === 'disk-failure') ?? (quorumShortfall === 0 ? all[0] : undefined);
  if (!fault) return null;
  const seconds = Math.ceil((fault.untilUs - view.timeUs) / 1_000_000);
  const segmentsText = group.healthy < group.copies ? `${describeAvailableSegments(group)} ` : '';
  const blockedText = isVolumeBlocked ? 'are blocked' : `to PG ${group.id} are blocked`;
  return {
    id: quorumShortfall > 0 ? 'status.injected-outage' : 'status.injected-fault',
    headline: `Writes ${quorumShortfall > 0 ? blockedText : 'continue'}. A query injected ${INJECTED_FAULT_LABELS[fault.is]}.`,
    detail: `${segmentsText}The fault ends within ${seconds} s.`,
    claim: { injectedFault: fault.is },
    action: suggestSegmentRestore(view, writer),
    blocksWrites: isVolumeBlocked,
    isWaiting: true,
  };
}
