import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { formatList } from '../../text/format.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach } from './invariant.ts';
import { expectedReadQuorum } from './quorums.ts';

/**
 * The first live record in (above, upTo] that some read quorum would not find: the members that lack it
 * form one. Looked at from the newest record of each group down, because whoever is complete to it holds
 * all others.
 */
export function checkReadQuorumCoverage(ledger: Ledger, above: Lsn, upTo: Lsn): Breach | null {
  const writer = ledger.writerState(ledger.latestIncarnation.instance);
  if (writer === null) return null;
  for (const group of writer.groups) {
    const found = checkGroupCoverage(ledger, group, above, upTo);
    if (found !== null) return found;
  }
  return null;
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

/** Whether those who could answer and do not hold something are too few to be a read quorum. */
const isInEveryReadQuorum = (
  ledger: Ledger,
  group: WriterGroup,
  holds: (segment: SegmentId) => boolean,
): boolean =>
  !satisfiesQuorum(
    expectedReadQuorum(group),
    (segment) => !ledger.disk(segment).isWiped && !holds(segment),
  );
