import { isNodeReachable } from '../components/machines.ts';
import type { ClusterStatus, StatusContext } from './contract.ts';

const AT_LIMIT: ClusterStatus = {
  headline: 'Writes fail: undo has reached its size limit.',
  why: 'An open transaction holds back purge. End it with COMMIT or ROLLBACK.',
  action: null,
  isHalted: true,
  awaits: false,
};

/** Undo is at its limit or, before engine 7, full while purge waits for a silent replica; null otherwise. */
export function describeUndoStall({ view, asker, lack }: StatusContext): ClusterStatus | null {
  if (lack === 0 && asker?.undoOverflow?.isAtLimit) return AT_LIMIT;
  const silent = asker?.undoHeldBy?.find((id) =>
    view.instances.some((each) => each.id === id && (!isNodeReachable(each) || each.simulated)),
  );
  if (lack > 0 || silent === undefined) return null;
  return {
    headline: 'Writes are waiting for undo space.',
    why: `${silent} is not responding and may still need old row versions. The writer will detach it shortly.`,
    action: null,
    isHalted: true,
    awaits: true,
  };
}
