import {
  isFullSegment,
  type Membership,
  membersOf,
  readQuorumOf,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import { type Quorum, satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import { hostOfSegment, type SegmentId, zoneOfHost } from '../../sim/aurora/volume/topology.ts';
import type { Ledger } from '../ledger/books.ts';
import {
  durableForOld,
  handsOnAnnulled,
  keepsAnnulled,
  secondWriter,
  storedForOld,
} from './fencing.ts';
import { type Breach, breach, type Invariant } from './invariant.ts';

/** I26 to I28, and I31: old epochs are shut out, quorums meet, copies stand apart. */
export const EPOCH_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I26',
    title: 'Old writers are fenced',
    says: 'Once a segment accepts a volume epoch, it rejects writes from older epochs, so an old writer cannot make anything durable. Each epoch has one writer.',
    checks: {
      arrived: { DISK_DONE: storedForOld },
      notes: { vdl: (_, ledger) => durableForOld(ledger) },
      opened: (writer, ledger) => secondWriter(writer, ledger),
    },
  },
  {
    id: 'I27',
    title: 'Truncated records are discarded',
    says: 'Once a segment receives a truncation range, it neither keeps nor sends any redo record in that range that was written in an older epoch.',
    checks: {
      segment: keepsAnnulled,
      sent: { GOSSIP_FILL: handsOnAnnulled },
    },
  },
  {
    id: 'I28',
    title: 'Quorums overlap',
    says: 'Every write quorum overlaps every read quorum and every other write quorum. Write quorums also overlap across a membership change.',
    checks: { membership: ({ before, after }) => disjoint(after) ?? disjointFrom(before, after) },
  },
  {
    id: 'I31',
    title: 'Segments are spread across nodes and AZs',
    says: 'The segments of a protection group are on different storage nodes, two per Availability Zone. With full and tail segments, each AZ has one of each.',
    checks: { membership: ({ after }, ledger) => misplaced(after, ledger) },
  },
];

type Test = (quorum: Quorum<SegmentId>) => boolean;

/** Every way to part the members into two sides. */
function* partings(members: readonly SegmentId[]): Generator<readonly [Test, Test]> {
  for (let mask = 0; mask < 1 << members.length; mask++) {
    const isIn = (id: SegmentId): boolean => (mask & (1 << members.indexOf(id))) !== 0;
    yield [
      (quorum) => satisfiesQuorum(quorum, isIn),
      (quorum) => satisfiesQuorum(quorum, (id) => !isIn(id)),
    ];
  }
}

function disjoint(membership: Membership): Breach | null {
  const members = membersOf(membership);
  const write = writeQuorumOf(membership);
  const read = readQuorumOf(membership);
  for (const [here, rightSatisfies] of partings(members)) {
    if (!here(write) || !(rightSatisfies(read) || rightSatisfies(write))) continue;
    const what = rightSatisfies(read) ? 'a read quorum' : 'another write quorum';
    return breach(
      `Protection group ${membership.group}, membership epoch ${membership.epoch}: a write quorum does not overlap ${what}.`,
      { segments: members.filter((id) => here({ k: 1, of: [id] })) },
    );
  }
  return null;
}

function disjointFrom(before: Membership | null, after: Membership): Breach | null {
  // Who learns of several steps at once was shut out of all but the last.
  if (before === null || after.epoch > before.epoch + 1) return null;
  const members = [...new Set([...membersOf(before), ...membersOf(after)])];
  const [earlier, later] = [writeQuorumOf(before), writeQuorumOf(after)];
  for (const [here, rightSatisfies] of partings(members))
    if (here(earlier) && rightSatisfies(later))
      return breach(
        `Protection group ${after.group}: write quorums of membership epochs ${before.epoch} and ${after.epoch} do not overlap.`,
        { segments: members.filter((id) => here({ k: 1, of: [id] })) },
      );
  return null;
}

function misplaced(membership: Membership, { cluster }: Ledger): Breach | null {
  const hostOf = (id: SegmentId): string => hostOfSegment(cluster.config.hostsPerZone, id);
  const hosts = membersOf(membership).map(hostOf);
  const zones = new Map<string, boolean[]>();
  for (const { member } of membership.places) {
    const zone = zoneOfHost(hostOf(member));
    zones.set(zone, [...(zones.get(zone) ?? []), isFullSegment(membership, member)]);
  }
  const mixed = membership.places.some(({ kind }) => kind === 'tail');
  const wrong =
    (new Set(hosts).size < hosts.length && 'two segments share a storage node') ||
    ([...zones.values()].some((kinds) => kinds.length > 2) &&
      'an Availability Zone has more than two segments') ||
    (mixed &&
      [...zones.values()].some(([a, b]) => a === b) &&
      'an Availability Zone is missing a full or a tail segment');
  if (!wrong) return null;
  return breach(
    `Protection group ${membership.group}, membership epoch ${membership.epoch}: ${wrong}.`,
    {
      segments: membersOf(membership),
    },
  );
}
