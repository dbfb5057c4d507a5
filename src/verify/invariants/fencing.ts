import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { DiskDoneMessage, GossipFillMessage } from '../../sim/aurora/messages/messages.ts';
import type { Segment } from '../../sim/aurora/storage/segment.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import { isAnnulled } from '../ledger/annulled.ts';
import type { WriterIncarnation } from '../ledger/incarnation.ts';
import type { Ledger } from '../ledger/ledger.ts';
import type { ShadowSegmentDisk } from '../ledger/shadow-disk.ts';
import { type Breach, createBreach } from './invariant.ts';

/**
 * Checks that a segment does not acknowledge a write from an older volume epoch after it has
 * accepted a newer one.
 */
export function checkStaleWriteRejected(
  { to, message }: Envelope<DiskDoneMessage>,
  ledger: Ledger,
): Breach | null {
  const { job } = message;
  if (job.kind !== 'write' || !isSegment(to)) return null;
  const acceptedEpoch = ledger.disk(to).epochs.volume;
  const { epochs, records } = job.write;
  const acknowledges = ledger.event?.sent.some(({ type }) => type === 'ACK');
  if (epochs.volume >= acceptedEpoch || !acknowledges) return null;
  return createBreach(
    `${to} had accepted epoch ${acceptedEpoch}, but stored a write from epoch ${epochs.volume}.`,
    {
      segments: [to],
      lsns: records.map(({ lsn }) => lsn),
    },
  );
}

/**
 * Checks that a replaced writer does not advance its VDL to an LSN that its successor truncated.
 */
export function checkOldWriterVdl(ledger: Ledger): Breach | null {
  const incarnation = ledger.activeIncarnation(ledger.event?.envelope.to ?? '');
  if (incarnation === undefined || incarnation.timeline === ledger.timeline) return null;
  const { vdl, instance, epoch } = incarnation;
  if (vdl <= ledger.cluster.firstLsn || ledger.timeline.isConsistencyPoint(vdl)) return null;
  return createBreach(
    `${instance} (epoch ${epoch}) advanced its VDL to LSN ${vdl}, which recovery had truncated.`,
    {
      instances: [instance],
      lsns: [vdl],
    },
  );
}

/** Checks that no two instances are the writer in the same volume epoch (SIGMOD'18 §2.4). */
export function checkOneWriterPerEpoch(
  { instance, epoch }: WriterIncarnation,
  ledger: Ledger,
): Breach | null {
  const other = ledger.incarnations.find(
    (each) => each.epoch === epoch && each.instance !== instance,
  );
  if (other === undefined) return null;
  return createBreach(`${instance} and ${other.instance} are both writers in epoch ${epoch}.`, {
    instances: [instance, other.instance],
  });
}

/**
 * Checks that a segment holds no annulled records. Only the records above the first gap and the
 * last contiguous record are examined, because I5 covers the rest.
 */
export function checkAnnulledRecordsDiscarded(
  { id, ranges, log, aboveGap }: Segment,
  { timeline }: ShadowSegmentDisk,
): Breach | null {
  if (ranges.length === 0) return null;
  const annulled =
    aboveGap.find((record) => isAnnulled(ranges, record)) ??
    (log.last && timeline.record(log.last.lsn) === undefined ? log.last : undefined);
  if (annulled === undefined) return null;
  return createBreach(
    `${id} still holds redo record ${annulled.lsn} from epoch ${annulled.epoch}, which recovery truncated.`,
    {
      segments: [id],
      lsns: [annulled.lsn],
    },
  );
}

/**
 * Checks that a segment does not gossip a record that lies in one of its own truncation ranges
 * (SIGMOD'17 §4.3).
 */
export function checkAnnulledRecordsNotGossiped(
  { from, message }: Envelope<GossipFillMessage>,
  ledger: Ledger,
): Breach | null {
  const { records } = message;
  if (!isSegment(from)) return null;
  const ranges = ledger.segmentState(from)?.ranges ?? [];
  const annulled = ranges.length > 0 && records.find((record) => isAnnulled(ranges, record));
  if (!annulled) return null;
  return createBreach(`${from} sent redo record ${annulled.lsn}, which recovery had truncated.`, {
    segments: [from],
    lsns: [annulled.lsn],
  });
}
