import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import { writeQuorumOf } from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import { minReadPoint } from '../../sim/aurora/writer/min-read-point.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import { formatCount } from '../../text/format.ts';
import type { WriterIncarnation } from '../ledger/incarnation.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, type Invariant } from './invariant.ts';

/**
 * I5 to I10: the log positions (SCL, PGCL, VCL, VDL and PGMRPL) are correct, ordered and monotonic.
 */
export const LOG_POSITION_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I5',
    title: 'SCL is exact',
    says: 'A segment has no gaps in its redo log between its garbage collection point and its SCL. It does not yet have the first record after its SCL.',
    checks: {
      segment({ id, scl, floor, log, aboveGap }, disk) {
        const problem =
          (!disk.isCompleteTo(scl) &&
            `its SCL is ${scl}, but its disk is complete only up to LSN ${disk.scl}`) ||
          (floor > scl && `it garbage collected up to LSN ${floor}, above its SCL of ${scl}`) ||
          (log.length !== disk.countRecordsAbove(floor) &&
            `it holds ${formatCount(log.length, 'redo record')} instead of ${disk.countRecordsAbove(floor)}`) ||
          (aboveGap[0] !== undefined &&
            aboveGap[0].prevSegmentLsn <= scl &&
            `its SCL should have advanced to LSN ${aboveGap[0].lsn}`);
        return problem ? createBreach(`${id}: ${problem}.`, { segments: [id], lsns: [scl] }) : null;
      },
    },
  },
  {
    id: 'I6',
    title: 'PGCL is backed by a write quorum',
    says: 'The PGCL advances only when a write quorum of the protection group is complete up to it. The writer never overestimates a segment’s SCL.',
    checks: {
      arrived: {
        ACK: (envelope, ledger) =>
          checkAckedScl(envelope, ledger) ?? checkPgclHasWriteQuorum(envelope, ledger),
      },
    },
  },
  {
    id: 'I7',
    title: 'VCL is exact',
    says: 'The VCL is the highest LSN up to which every redo record is at or below the PGCL of its protection group.',
    checks: {
      writer({ volume }, { vcl, instance }) {
        if (volume.vcl === vcl) return null;
        return createBreach(`The VCL of ${instance} is ${volume.vcl}, but should be ${vcl}.`, {
          lsns: [volume.vcl, vcl],
          instances: [instance],
        });
      },
    },
  },
  {
    id: 'I8',
    title: 'VDL is the last consistency point',
    says: 'The VDL is the highest consistency point at or below the VCL or, just after crash recovery, the end of the truncation range.',
    checks: {
      writer({ volume }, { vdl, instance }) {
        if (volume.vdl === vdl && volume.vdl <= volume.vcl) return null;
        return createBreach(`The VDL of ${instance} is ${volume.vdl}, but should be ${vdl}.`, {
          lsns: [volume.vdl, vdl],
          instances: [instance],
        });
      },
    },
  },
  {
    id: 'I9',
    title: 'Log positions stay in order',
    says: 'Garbage collection point ≤ minimum read point (PGMRPL) ≤ every read point in use ≤ VDL ≤ VCL ≤ latest LSN ≤ VDL plus the allocation limit.',
    checks: {
      segment({ id, floor, pgmrpl }, { timeline }, ledger) {
        const writerPgmrpl = ledger.incarnationOfTimeline(timeline)?.pgmrpl ?? pgmrpl;
        if (floor <= pgmrpl && pgmrpl <= writerPgmrpl) return null;
        return createBreach(
          `${id} garbage collected up to LSN ${floor} with a minimum read point (PGMRPL) of ${pgmrpl}, but the writer’s PGMRPL is ${writerPgmrpl}.`,
          {
            segments: [id],
            lsns: [floor, pgmrpl],
          },
        );
      },
      writer(writer, { instance }) {
        const { volume, prevVolumeLsn, settings } = writer;
        const lowest = minReadPoint(writer);
        const issued = Math.max(prevVolumeLsn, volume.vcl);
        const inOrder =
          lowest <= volume.vdl &&
          volume.vdl <= volume.vcl &&
          volume.vcl <= issued &&
          issued <= volume.vdl + settings.allocationLimit;
        if (inOrder) return null;
        return createBreach(
          `The log positions of ${instance} are out of order or too far apart: PGMRPL ${lowest}, VDL ${volume.vdl}, VCL ${volume.vcl}, latest LSN ${issued}.`,
          { instances: [instance], lsns: [lowest, volume.vdl, volume.vcl] },
        );
      },
    },
  },
  {
    id: 'I10',
    title: 'Log positions never decrease',
    says: 'A writer’s PGCL, VCL, VDL, and PGMRPL never decrease, nor does a segment’s garbage collection point. An SCL decreases only when recovery truncates records.',
    checks: {
      arrived: { ACK: checkPgclMonotonic },
      segment({ id, scl, floor, pgmrpl, epochs }, disk) {
        // Skip a segment that is not yet initialized or has lost its disk, because it has no state
        // to preserve.
        if (scl === 0) return null;
        const { volume, membership, geometry } = disk.epochs;
        if (epochs.volume < volume || epochs.membership < membership || epochs.geometry < geometry)
          return createBreach(`${id} went back to an older epoch.`, { segments: [id] });
        if (floor >= disk.floor && pgmrpl >= disk.pgmrpl) return null;
        return createBreach(
          `${id} moved backward, to garbage collection point ${floor} and PGMRPL ${pgmrpl}.`,
          {
            segments: [id],
          },
        );
      },
      writer(writer, { instance, pgmrpl }) {
        const current = minReadPoint(writer);
        if (current >= pgmrpl) return null;
        return createBreach(
          `The minimum read point (PGMRPL) of ${instance} decreased from ${pgmrpl} to ${current}.`,
          {
            instances: [instance],
            lsns: [pgmrpl, current],
          },
        );
      },
    },
  },
];

/**
 * Checks that an ack does not overstate the segment's SCL. The writer's view of each SCL must be a
 * lower bound (SIGMOD'18 §2.3).
 */
function checkAckedScl({ message }: Envelope<WriteAckMessage>, ledger: Ledger): Breach | null {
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
function checkPgclHasWriteQuorum(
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
function checkPgclMonotonic(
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
