/** Explains where the log's durable part ends, for the captions and for the Log view. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { lastRecordUpTo, type MergedReplies } from '../../status/components/durable-lsn.ts';
import { spellCount } from '../../text/format.ts';

/** Says which record the VDL is waiting for, and why. Returns null if none holds it back. */
export function describeBlockingRecord({ volume, groups }: ClusterView): string | null {
  const { blockingRecord } = volume;
  if (!blockingRecord) return null;
  const { lsn, group, acked } = blockingRecord;
  const record = `LSN ${lsn}${groups.length > 1 ? ` in PG ${group}` : ''}`;
  const acks = acked === 0 ? 'no acks' : `only ${spellCount(acked, 'ack')}`;
  return `${record} has ${acks}, so the VCL stays at ${volume.vcl}`;
}

/** Says how far the VDL can advance, given the VCL. It follows `describeBlockingRecord`. */
export const describeHeldVdl = ({ volume: { vcl, vdl } }: ClusterView): string =>
  vcl === vdl
    ? 'The durable LSN (VDL) cannot pass it.'
    : `The VDL is ${vdl}, where the last whole mini-transaction ends.`;

/** Explains the gap that the latest recovery left in the LSNs. Returns '' if there is none. */
export function describeAnnulledLsns(view: ClusterView): string {
  const range = view.volume.ranges.at(-1);
  if (!range) return '';
  const kept = lastRecordUpTo(view, range.upTo);
  return `Recovery kept the log up to LSN ${kept}. It annulled ${kept + 1}–${range.upTo}, which an old writer might have used, so the VDL skips them.`;
}

export const describeMergedReplies = ({ highestScl, keptLsn }: MergedReplies): string =>
  `The highest SCL among the replies is ${highestScl}, but merging their records keeps the log up to ${keptLsn}.`;
