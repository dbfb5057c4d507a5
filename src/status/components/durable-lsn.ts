/** The one VDL that every part of the workbench shows, and the annulled LSNs that it skips. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { lastWrittenGroupId } from './groups.ts';
import { currentWriter, findRecoveringInstance, isUp } from './nodes.ts';

/**
 * Returns the writer's VDL, or the one that a recovery has computed. Returns null if no instance
 * knows it, because it was only in the failed writer's memory.
 */
export function knownVdl(view: ClusterView): number | null {
  const recovery = findRecoveringInstance(view)?.recovery;
  if (recovery) return recovery.vdl;
  const writer = currentWriter(view);
  return writer && writer.role !== 'replica' && isUp(writer) ? view.volume.vdl : null;
}

/** Returns `lsn`, or the last record before it if `lsn` ends one or more annulled ranges. */
export const lastRecordUpTo = ({ volume }: ClusterView, lsn: number): number =>
  volume.ranges.reduceRight((at, { above, upTo }) => (at === upTo ? above : at), lsn);

/** Returns the LSN of a group's record that holds back the VDL, once writes have moved to another group. */
export const findHeldBackLsn = (view: ClusterView, groupId: number): number | null => {
  const { blockingRecord } = view.volume;
  const isHeldBack = blockingRecord?.group === groupId && groupId !== lastWrittenGroupId(view);
  return isHeldBack ? blockingRecord.lsn : null;
};

export interface MergedReplies {
  /** The highest SCL among the replies of the first protection group in which merging kept more. */
  readonly highestScl: number;
  /** That group's last record that recovery kept. */
  readonly keptLsn: number;
}
