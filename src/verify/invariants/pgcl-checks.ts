import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import { writeQuorumOf } from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { WriterIncarnation } from '../ledger/incarnation.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach } from './invariant.ts';

/**
 * Checks that an ack does not overstate the segment's SCL. The writer's view of each SCL must be a
 * lower bound (SIGMOD'18 §2.3).
 */
export function checkAckedScl(
  { message }: Envelope<WriteAckMessage>,
  ledger: Ledger,
): Breach | null {
  const { segment, scl } = message;
  const disk = ledger.disk(segment);
  if (disk.timeline !== ledger.timeline || scl <= disk.scl || disk.isCompleteTo(scl)) return null;
  if (scl <= disk.sclBeforeWipe) return null;
  return createBreach(
    `${segment} reported an SCL of ${scl}, but is complete only up to LSN ${disk.scl}.`,
    {
      segments: [segment],
      lsns: [scl, disk.scl],
    },
  );
}

/** Checks that the PGCL advances only to an LSN that a write quorum actually has on disk. */
export function checkPgclHasWriteQuorum(
  { to, message }: Envelope<WriteAckMessage>,
  ledger: Ledger,
): Breach | null {
  const incarnation = ledger.activeIncarnation(to);
  const writer = ledger.writerState(to);
  const group = writer?.groups.at(message.group);
  // Skip a replaced writer. It is checked only through its replies to clients.
  if (writer === null || group === undefined || incarnation?.timeline !== ledger.timeline)
    return null;
  const { pgcl } = group.points;
  const previousPgcl = incarnation.pgcl.get(group.id) ?? 0;
  if (pgcl <= previousPgcl) return null;
  const lsnWithoutQuorum =
    writer.settings.pgclRule === 'scl'
      ? lacksWriteQuorum(group, (segment) => isCompleteTo(ledger, segment, pgcl)) && pgcl
      : findFirstLsnWithoutQuorum(group, incarnation, previousPgcl, ledger);
  if (lsnWithoutQuorum === false || lsnWithoutQuorum === null) return null;
  return createBreach(
    `The PGCL of protection group ${group.id} is ${pgcl}, but LSN ${lsnWithoutQuorum} has not reached a write quorum.`,
    {
      lsns: [lsnWithoutQuorum],
      segments: group.members,
      instances: [to],
    },
  );
}

type SegmentPredicate = (segment: SegmentId) => boolean;

const lacksWriteQuorum = (group: WriterGroup, has: SegmentPredicate): boolean =>
  !satisfiesQuorum(writeQuorumOf(group.membership), has);

function isCompleteTo(ledger: Ledger, segment: SegmentId, lsn: Lsn): boolean {
  const disk = ledger.disk(segment);
  return disk.scl >= lsn || disk.isCompleteTo(lsn) || disk.sclBeforeWipe >= lsn;
}

/**
 * Returns the first LSN between the previous and the current PGCL that has not reached a write
 * quorum, or null. Used when the writer computes the PGCL per record rather than from SCLs.
 */
function findFirstLsnWithoutQuorum(
  group: WriterGroup,
  { timeline }: WriterIncarnation,
  previousPgcl: Lsn,
  ledger: Ledger,
): Lsn | null {
  const chain = timeline.chain(group.id);
  for (let i = chain.indexAbove(previousPgcl); ; i++) {
    const lsn = chain.at(i)?.lsn;
    if (lsn === undefined || lsn > group.points.pgcl) return null;
    // Count segments that have ever held the record, because a segment may have been erased after
    // it sent its ack.
    if (lacksWriteQuorum(group, (segment) => ledger.disk(segment).hasHeld(lsn))) return lsn;
  }
}

/** Checks that a protection group's PGCL never decreases within one writer incarnation. */
export function checkPgclMonotonic(
  { to, message }: Envelope<WriteAckMessage>,
  ledger: Ledger,
): Breach | null {
  const group = ledger.writerState(to)?.groups.at(message.group);
  const previousPgcl = group && (ledger.activeIncarnation(to)?.pgcl.get(group.id) ?? 0);
  if (group === undefined || previousPgcl === undefined || group.points.pgcl >= previousPgcl)
    return null;
  return createBreach(
    `The PGCL of protection group ${group.id} decreased from ${previousPgcl} to ${group.points.pgcl}.`,
    {
      lsns: [previousPgcl, group.points.pgcl],
      instances: [to],
    },
  );
}
