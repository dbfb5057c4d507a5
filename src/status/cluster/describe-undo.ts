import { isNodeReachable } from '../components/nodes.ts';
import type { ClusterStatus, StatusContext } from './status-types.ts';

const UNDO_AT_LIMIT_STATUS: ClusterStatus = {
  id: 'status.undo-limit',
  headline: 'Writes fail: undo has reached its size limit.',
  detail: 'An open transaction holds back purge. End it with COMMIT or ROLLBACK.',
  claim: { hasWriter: true },
  action: null,
  blocksWrites: true,
  isWaiting: false,
};

/**
 * Returns a status if writes are waiting for undo space, and null otherwise. This happens when undo
 * reaches its size limit. Before engine version 7, it also happens when purge is waiting for an
 * unresponsive replica.
 */
export function describeUndoStall({
  view,
  writer,
  quorumShortfall,
}: Pick<StatusContext, 'view' | 'writer' | 'quorumShortfall'>): ClusterStatus | null {
  if (quorumShortfall === 0 && writer?.undoOverflow?.isAtLimit) return UNDO_AT_LIMIT_STATUS;
  const unresponsiveId = writer?.undoHeldBy?.find((id) =>
    view.instances.some((each) => each.id === id && (!isNodeReachable(each) || each.simulated)),
  );
  if (quorumShortfall > 0 || unresponsiveId === undefined) return null;
  return {
    id: 'status.undo-full',
    headline: 'Writes are waiting for undo space.',
    detail: `${unresponsiveId} is not responding and may still need old row versions. The writer will detach it shortly.`,
    claim: { isUndoFull: true, unreachable: [unresponsiveId] },
    action: null,
    blocksWrites: true,
    isWaiting: true,
  };
}
