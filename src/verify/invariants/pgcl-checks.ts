import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { WriterIncarnation } from '../ledger/incarnation.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach } from './invariant.ts';
import { expectedWriteQuorum } from './quorums.ts';

/** An acknowledgement says no more than is true (SIGMOD'18 §2.3: the writer's copies are lower bounds). */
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

/** PGCL has moved to a point that a write quorum is complete to, by what their disks have. */
export function checkPgclHasWriteQuorum(
  { to, message }: Envelope<WriteAckMessage>,
  ledger: Ledger,
): Breach | null {
  const incarnation = ledger.activeIncarnation(to);
  const writer = ledger.writerState(to);
  const group = writer?.groups.at(message.group);
  // What a writer that was replaced believes is judged by what it tells its clients.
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
  !satisfiesQuorum(expectedWriteQuorum(group), has);

function isCompleteTo(ledger: Ledger, segment: SegmentId, lsn: Lsn): boolean {
  const disk = ledger.disk(segment);
  return disk.scl >= lsn || disk.isCompleteTo(lsn) || disk.sclBeforeWipe >= lsn;
}

/** Counting single records: the first one above the old PGCL that too few hold. */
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
    // A member that was erased meanwhile had it when it said so.
    if (lacksWriteQuorum(group, (segment) => ledger.disk(segment).hasHeld(lsn))) return lsn;
  }
}

/** PGCL never goes back while its writer lives. */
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
