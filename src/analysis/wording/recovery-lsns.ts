import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { lastRecordUpTo, type MergedReplies } from '../../status/components/durable-lsn.ts';

/** Explains the gap that the latest recovery left in the LSNs. Returns '' if there is none. */
export function describeAnnulledLsns(view: ClusterView): string {
  const range = view.volume.ranges.at(-1);
  if (!range) return '';
  const kept = lastRecordUpTo(view, range.upTo);
  return `Recovery kept the log up to LSN ${kept}. It annulled ${kept + 1}–${range.upTo}, which an old writer might have used, so the VDL skips them.`;
}

export const describeMergedReplies = ({ highestScl, keptLsn }: MergedReplies): string =>
  `The highest SCL among the replies is ${highestScl}, but merging their records keeps the log up to ${keptLsn}.`;
