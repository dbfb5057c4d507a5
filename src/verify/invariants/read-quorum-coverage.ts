import { readQuorumOf } from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { formatList } from '../../text/format.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, findFirstBreach } from './invariant.ts';

/**
 * Checks that every read quorum holds each untruncated record in (`above`, `upTo`]. The check fails
 * if the segments that lack a record form a read quorum. As a fast path, each group's newest record
 * is checked first: a segment that is complete up to that record also holds all earlier ones.
 */
export function checkReadQuorumCoverage(ledger: Ledger, above: Lsn, upTo: Lsn): Breach | null {
  const writer = ledger.writerState(ledger.latestIncarnation.instance);
  if (writer === null) return null;
  return findFirstBreach(writer.groups, (group) => checkGroupCoverage(ledger, group, above, upTo));
}

function checkGroupCoverage(
  ledger: Ledger,
  group: WriterGroup,
  above: Lsn,
  upTo: Lsn,
): Breach | null {
  const chain = ledger.timeline.chain(group.id);
  const first = chain.indexAbove(above);
  let last = chain.indexAbove(upTo) - 1;
  if (last < first) return null;
  const newest = chain.at(last)?.lsn ?? 0;
  if (isInEveryReadQuorum(ledger, group, (segment) => ledger.disk(segment).scl >= newest))
    return null;
  for (; last >= first; last--) {
    const lsn = chain.at(last)?.lsn ?? 0;
    if (isInEveryReadQuorum(ledger, group, (segment) => ledger.disk(segment).holds(lsn))) continue;
    const holders = group.members.filter((segment) => ledger.disk(segment).holds(lsn));
    return createBreach(
      `Redo record ${lsn} counts as durable, but a read quorum could miss it: it is held by ${holders.length > 0 ? `only ${formatList(holders)}` : 'no segment'}.`,
      { lsns: [lsn], segments: holders },
    );
  }
  return null;
}

/**
 * True if every read quorum includes a segment for which `holds` is true. Wiped segments are
 * excluded, because they cannot respond.
 */
const isInEveryReadQuorum = (
  ledger: Ledger,
  group: WriterGroup,
  holds: (segment: SegmentId) => boolean,
): boolean =>
  !satisfiesQuorum(
    readQuorumOf(group.membership),
    (segment) => !ledger.disk(segment).isWiped && !holds(segment),
  );
