/** Explains where the log's durable part ends, for the captions and for the Log view. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { spellCount } from '../../text/format.ts';

/** Says which record the VDL is waiting for, and why. Returns null if none holds it back. */
export function describeBlockingRecord({ volume, groups }: ClusterView): string | null {
  const { blockingRecord } = volume;
  if (!blockingRecord) return null;
  const { lsn, group, acked } = blockingRecord;
  const record = `LSN ${lsn}${groups.length > 1 ? ` in group ${group}` : ''}`;
  const acks = acked === 0 ? 'no acks' : `only ${spellCount(acked, 'ack')}`;
  return `${record} has ${acks}, so the VCL stays at ${volume.vcl}`;
}

/** Says how far the VDL can advance, given the VCL. It follows `describeBlockingRecord`. */
export const describeHeldVdl = ({ volume: { vcl, vdl } }: ClusterView): string =>
  vcl === vdl
    ? 'The durable LSN (VDL) cannot pass it.'
    : `The VDL is ${vdl}, where the last whole mini-transaction ends.`;
