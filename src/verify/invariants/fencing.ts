import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { DiskDoneMessage, GossipFillMessage } from '../../sim/aurora/messages/messages.ts';
import type { Segment } from '../../sim/aurora/storage/segment.ts';
import type { Envelope } from '../../sim/engine/happening.ts';
import { isAnnulled } from '../ledger/annulled.ts';
import type { Ledger } from '../ledger/books.ts';
import type { SegmentDisk } from '../ledger/copies.ts';
import type { Incarnation } from '../ledger/incarnation.ts';
import { type Breach, breach } from './invariant.ts';

/** A segment acknowledges what an older epoch's writer sent, though it has promised a newer one. */
export function storedForOld(
  { to, message }: Envelope<DiskDoneMessage>,
  ledger: Ledger,
): Breach | null {
  const { job } = message;
  if (job.kind !== 'write' || !isSegment(to)) return null;
  const promised = ledger.disk(to).epochs.volume;
  const { epochs, records } = job.write;
  const acknowledges = ledger.event?.sent.some(({ type }) => type === 'ACK');
  if (epochs.volume >= promised || !acknowledges) return null;
  return breach(
    `${to} had accepted epoch ${promised}, but stored a write from epoch ${epochs.volume}.`,
    {
      segments: [to],
      lsns: records.map(({ lsn }) => lsn),
    },
  );
}

/** A writer that was replaced gets something durable that its successor does not have. */
export function durableForOld(ledger: Ledger): Breach | null {
  const writing = ledger.writing(ledger.event?.envelope.to ?? '');
  if (writing === undefined || writing.line === ledger.line) return null;
  const { vdl, instance, epoch } = writing;
  if (vdl <= ledger.cluster.firstLsn || ledger.line.isPoint(vdl)) return null;
  return breach(
    `${instance} (epoch ${epoch}) advanced its VDL to LSN ${vdl}, which recovery had truncated.`,
    {
      instances: [instance],
      lsns: [vdl],
    },
  );
}

/** Of one epoch there is one writer (SIGMOD'18 §2.4). */
export function secondWriter({ instance, epoch }: Incarnation, ledger: Ledger): Breach | null {
  const other = ledger.incarnations.find(
    (each) => each.epoch === epoch && each.instance !== instance,
  );
  if (other === undefined) return null;
  return breach(`${instance} and ${other.instance} are both writers in epoch ${epoch}.`, {
    instances: [instance, other.instance],
  });
}

/** Looked at when the ranges or the records above the first gap have changed; I5 sees the rest. */
export function keepsAnnulled(
  { id, ranges, log, aboveGap }: Segment,
  { line }: SegmentDisk,
): Breach | null {
  if (ranges.length === 0) return null;
  const annulled =
    aboveGap.find((record) => isAnnulled(ranges, record)) ??
    (log.last && line.record(log.last.lsn) === undefined ? log.last : undefined);
  if (annulled === undefined) return null;
  return breach(
    `${id} still holds redo record ${annulled.lsn} from epoch ${annulled.epoch}, which recovery truncated.`,
    {
      segments: [id],
      lsns: [annulled.lsn],
    },
  );
}

/** What a segment knows to be annulled it gives to no peer (SIGMOD'17 §4.3). */
export function handsOnAnnulled(
  { from, message }: Envelope<GossipFillMessage>,
  ledger: Ledger,
): Breach | null {
  const { records } = message;
  if (!isSegment(from)) return null;
  const ranges = ledger.segmentIn(from)?.ranges ?? [];
  const annulled = ranges.length > 0 && records.find((record) => isAnnulled(ranges, record));
  if (!annulled) return null;
  return breach(`${from} sent redo record ${annulled.lsn}, which recovery had truncated.`, {
    segments: [from],
    lsns: [annulled.lsn],
  });
}
