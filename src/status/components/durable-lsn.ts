/** The one VDL that every part of the workbench shows, and the annulled LSNs that it skips. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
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

/** Explains the gap that the latest recovery left in the LSNs. Returns '' if there is none. */
export function describeAnnulledLsns(view: ClusterView): string {
  const range = view.volume.ranges.at(-1);
  if (!range) return '';
  const kept = lastRecordUpTo(view, range.upTo);
  return `Recovery kept the log up to LSN ${kept}. It annulled ${kept + 1}–${range.upTo}, which an old writer might have used, so the VDL skips them.`;
}
