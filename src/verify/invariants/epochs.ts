import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { DiskDoneMessage, GossipFillMessage } from '../../sim/aurora/messages/messages.ts';
import type { Segment } from '../../sim/aurora/storage/segment.ts';
import {
  isFullSegment,
  type Membership,
  membersOf,
  readQuorumOf,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import { type Quorum, satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import { hostOfSegment, type SegmentId, zoneOfHost } from '../../sim/aurora/volume/topology.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { WriterIncarnation } from '../ledger/incarnation.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { isAnnulled, type ShadowSegmentDisk } from '../ledger/shadow-disk.ts';
import { type Breach, createBreach, type Invariant } from './invariant.ts';

/**
 * I26 to I28 and I31: old epochs are fenced, quorums overlap, and segments are spread across nodes
 * and zones.
 */
export const EPOCH_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I26',
    title: 'Old writers are fenced',
    says: 'Once a segment accepts a volume epoch, it rejects writes from older epochs, so an old writer cannot make anything durable. Each epoch has one writer.',
    checks: {
      arrived: { DISK_DONE: checkStaleWriteRejected },
      notes: { vdl: (_, ledger) => checkOldWriterVdl(ledger) },
      opened: checkOneWriterPerEpoch,
    },
  },
  {
    id: 'I27',
    title: 'Truncated records are discarded',
    says: 'Once a segment receives a truncation range, it neither keeps nor sends any redo record in that range that was written in an older epoch.',
    checks: {
      segment: checkAnnulledRecordsDiscarded,
      sent: { GOSSIP_FILL: checkAnnulledRecordsNotGossiped },
    },
  },
  {
    id: 'I28',
    title: 'Quorums overlap',
    says: 'Every write quorum overlaps every read quorum and every other write quorum. Write quorums also overlap across a membership change.',
    checks: {
      membership: ({ before, after }) =>
        checkQuorumsOverlap(after) ?? checkOverlapAcrossChange(before, after),
    },
  },
  {
    id: 'I31',
    title: 'Segments are spread across nodes and AZs',
    says: 'The segments of a protection group are on different storage nodes, two per Availability Zone. With full and tail segments, each AZ has one of each.',
    checks: { membership: ({ after }, ledger) => checkSegmentPlacement(after, ledger) },
  },
];

/**
 * Checks that a segment does not acknowledge a write from an older volume epoch after it has
 * accepted a newer one.
 */
function checkStaleWriteRejected(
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
function checkOldWriterVdl(ledger: Ledger): Breach | null {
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
function checkOneWriterPerEpoch(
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
function checkAnnulledRecordsDiscarded(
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
function checkAnnulledRecordsNotGossiped(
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

type QuorumTest = (quorum: Quorum<SegmentId>) => boolean;

/**
 * Yields every split of `members` into two sets. Each set is given as a function that tests whether
 * it satisfies a quorum.
 */
function* bipartitions(
  members: readonly SegmentId[],
): Generator<readonly [QuorumTest, QuorumTest]> {
  for (let mask = 0; mask < 1 << members.length; mask++) {
    const isIn = (id: SegmentId): boolean => (mask & (1 << members.indexOf(id))) !== 0;
    yield [
      (quorum) => satisfiesQuorum(quorum, isIn),
      (quorum) => satisfiesQuorum(quorum, (id) => !isIn(id)),
    ];
  }
}

function checkQuorumsOverlap(membership: Membership): Breach | null {
  const members = membersOf(membership);
  const write = writeQuorumOf(membership);
  const read = readQuorumOf(membership);
  for (const [leftSatisfies, rightSatisfies] of bipartitions(members)) {
    if (!leftSatisfies(write) || !(rightSatisfies(read) || rightSatisfies(write))) continue;
    const otherQuorum = rightSatisfies(read) ? 'a read quorum' : 'another write quorum';
    return createBreach(
      `Protection group ${membership.group}, membership epoch ${membership.epoch}: a write quorum does not overlap ${otherQuorum}.`,
      { segments: members.filter((id) => leftSatisfies({ k: 1, of: [id] })) },
    );
  }
  return null;
}

function checkOverlapAcrossChange(before: Membership | null, after: Membership): Breach | null {
  // Compare only consecutive membership epochs. A writer that skips several epochs was fenced
  // during the intermediate ones.
  if (before === null || after.epoch > before.epoch + 1) return null;
  const members = [...new Set([...membersOf(before), ...membersOf(after)])];
  const [earlier, later] = [writeQuorumOf(before), writeQuorumOf(after)];
  for (const [leftSatisfies, rightSatisfies] of bipartitions(members))
    if (leftSatisfies(earlier) && rightSatisfies(later))
      return createBreach(
        `Protection group ${after.group}: write quorums of membership epochs ${before.epoch} and ${after.epoch} do not overlap.`,
        { segments: members.filter((id) => leftSatisfies({ k: 1, of: [id] })) },
      );
  return null;
}

function checkSegmentPlacement(membership: Membership, { cluster }: Ledger): Breach | null {
  const hostOf = (id: SegmentId): string => hostOfSegment(cluster.config, id);
  const hosts = membersOf(membership).map(hostOf);
  const zones = new Map<string, boolean[]>();
  for (const { member } of membership.places) {
    const zone = zoneOfHost(hostOf(member));
    zones.set(zone, [...(zones.get(zone) ?? []), isFullSegment(membership, member)]);
  }
  const mixed = membership.places.some(({ kind }) => kind === 'tail');
  const problem =
    (new Set(hosts).size < hosts.length && 'two segments share a storage node') ||
    ([...zones.values()].some((kinds) => kinds.length > 2) &&
      'an Availability Zone has more than two segments') ||
    (mixed &&
      [...zones.values()].some(([a, b]) => a === b) &&
      'an Availability Zone is missing a full or a tail segment');
  if (!problem) return null;
  return createBreach(
    `Protection group ${membership.group}, membership epoch ${membership.epoch}: ${problem}.`,
    {
      segments: membersOf(membership),
    },
  );
}
