import { minReadPoint } from '../../sim/aurora/writer/min-read-point.ts';
import { formatCount } from '../../text/format.ts';
import { createBreach, type Invariant } from './invariant.ts';
import { checkAckedScl, checkPgclHasWriteQuorum, checkPgclMonotonic } from './pgcl-checks.ts';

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
