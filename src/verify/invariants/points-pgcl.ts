import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/happening.ts';
import type { Ledger } from '../ledger/books.ts';
import type { Incarnation } from '../ledger/incarnation.ts';
import { type Breach, breach } from './invariant.ts';
import { writeSetOf } from './quorums.ts';

/** An acknowledgement says no more than is true (SIGMOD'18 §2.3: the writer's copies are lower bounds). */
export function ackIsTrue({ message }: Envelope<WriteAckMessage>, ledger: Ledger): Breach | null {
  const { segment, scl } = message;
  const disk = ledger.disk(segment);
  if (disk.line !== ledger.line || scl <= disk.scl || disk.isCompleteTo(scl)) return null;
  if (scl <= disk.wasCompleteTo) return null;
  return breach(
    `${segment} reported an SCL of ${scl}, but is complete only up to LSN ${disk.scl}.`,
    {
      segments: [segment],
      lsns: [scl, disk.scl],
    },
  );
}

/** PGCL has moved to a point that a write quorum is complete to, by what their disks have. */
export function pgclIsSound(
  { to, message }: Envelope<WriteAckMessage>,
  ledger: Ledger,
): Breach | null {
  const incarnation = ledger.writing(to);
  const writer = ledger.writerIn(to);
  const group = writer?.groups.at(message.group);
  // What a writer that was replaced believes is judged by what it tells its clients.
  if (writer === null || group === undefined || incarnation?.line !== ledger.line) return null;
  const { pgcl } = group.points;
  const previousPgcl = incarnation.pgcl.get(group.id) ?? 0;
  if (pgcl <= previousPgcl) return null;
  const lacking =
    writer.settings.pgclRule === 'scl'
      ? shortOf(group, (segment) => isCompleteTo(ledger, segment, pgcl)) && pgcl
      : firstShort(group, incarnation, previousPgcl, ledger);
  if (lacking === false || lacking === null) return null;
  return breach(
    `The PGCL of protection group ${group.id} is ${pgcl}, but LSN ${lacking} has not reached a write quorum.`,
    {
      lsns: [lacking],
      segments: group.members,
      instances: [to],
    },
  );
}

type Has = (segment: SegmentId) => boolean;

const shortOf = (group: WriterGroup, has: Has): boolean => !satisfiesQuorum(writeSetOf(group), has);

function isCompleteTo(ledger: Ledger, segment: SegmentId, lsn: Lsn): boolean {
  const disk = ledger.disk(segment);
  return disk.scl >= lsn || disk.isCompleteTo(lsn) || disk.wasCompleteTo >= lsn;
}

/** Counting single records: the first one above the old PGCL that too few hold. */
function firstShort(
  group: WriterGroup,
  { line }: Incarnation,
  previousPgcl: Lsn,
  ledger: Ledger,
): Lsn | null {
  const chain = line.chain(group.id);
  for (let i = chain.indexAbove(previousPgcl); ; i++) {
    const lsn = chain.at(i)?.lsn;
    if (lsn === undefined || lsn > group.points.pgcl) return null;
    // A member that was erased meanwhile had it when it said so.
    if (shortOf(group, (segment) => ledger.disk(segment).hasHeld(lsn))) return lsn;
  }
}

/** PGCL never goes back while its writer lives. */
export function pgclGrows(
  { to, message }: Envelope<WriteAckMessage>,
  ledger: Ledger,
): Breach | null {
  const group = ledger.writerIn(to)?.groups.at(message.group);
  const previousPgcl = group && (ledger.writing(to)?.pgcl.get(group.id) ?? 0);
  if (group === undefined || previousPgcl === undefined || group.points.pgcl >= previousPgcl)
    return null;
  return breach(
    `The PGCL of protection group ${group.id} decreased from ${previousPgcl} to ${group.points.pgcl}.`,
    {
      lsns: [previousPgcl, group.points.pgcl],
      instances: [to],
    },
  );
}
