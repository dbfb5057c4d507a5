import { createBreach, type Invariant } from './invariant.ts';

/** I1 to I4: how the writer allocates and links log records. */
export const LOG_ORDER_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I1',
    title: 'LSNs are unique and increase',
    says: 'Each LSN is allocated only once. A writer allocates LSNs in increasing order, above those of all earlier epochs.',
    checks: {
      issued({ record, writer }, ledger) {
        const { lsn } = record;
        if (lsn <= writer.timeline.lastLsn)
          return createBreach(
            `LSN ${lsn} was allocated out of order, after LSN ${writer.timeline.lastLsn}.`,
            { lsns: [lsn] },
          );
        const other = ledger.incarnations.find(
          (each) => each.epoch !== writer.epoch && each.timeline.record(lsn)?.epoch === each.epoch,
        );
        if (other === undefined) return null;
        return createBreach(
          `LSN ${lsn} was allocated twice, in epochs ${other.epoch} and ${writer.epoch}.`,
          {
            lsns: [lsn],
          },
        );
      },
      writer({ prevVolumeLsn }, { timeline, instance }) {
        if (prevVolumeLsn === timeline.lastLsn || timeline.declaredPoints.includes(prevVolumeLsn))
          return null;
        return createBreach(
          `${instance} continues from LSN ${prevVolumeLsn}, but its log ends at LSN ${timeline.lastLsn}.`,
          {
            lsns: [prevVolumeLsn],
            instances: [instance],
          },
        );
      },
    },
  },
  {
    id: 'I2',
    title: 'LSNs stay within the allocation limit',
    says: 'The writer never allocates an LSN above the VDL plus the LSN allocation limit.',
    checks: {
      issued({ record, writer }, { cluster }) {
        const { allocationLimit } = cluster.config;
        if (record.lsn <= writer.vdl + allocationLimit) return null;
        return createBreach(
          `LSN ${record.lsn} was allocated while the VDL was ${writer.vdl}, exceeding the allocation limit of ${allocationLimit}.`,
          { lsns: [record.lsn] },
        );
      },
    },
  },
  {
    id: 'I3',
    title: 'Back-pointers form chains',
    says: 'Each redo record points to the previous record of its volume, protection group, and page. A mini-transaction has contiguous LSNs, and only its last record is a consistency point.',
    checks: {
      issued({ record, isLastInMtr, mtr, writer: { timeline } }) {
        const { lsn, group, page, cpl } = record;
        const brokenChain =
          (record.prevVolumeLsn !== timeline.lastLsn && 'the volume') ||
          (record.prevSegmentLsn !== timeline.chain(group).lastLsn &&
            `protection group ${group}`) ||
          (record.prevBlockLsn !== timeline.pageLsn(page) && `page ${page}`) ||
          ((cpl !== isLastInMtr || record.mtr !== mtr) && 'its mini-transaction');
        if (brokenChain === false) return null;
        return createBreach(`Redo record ${lsn} is linked incorrectly within ${brokenChain}.`, {
          lsns: [lsn],
          pages: [page],
        });
      },
    },
  },
  {
    id: 'I4',
    title: 'New LSNs start above the truncation range',
    says: 'Every new redo record has an LSN above the truncation ranges of its own volume epoch and all earlier ones.',
    checks: {
      issued({ record, writer: { timeline } }) {
        const end = Math.max(...timeline.declaredPoints);
        if (record.lsn > end) return null;
        return createBreach(
          `LSN ${record.lsn} was allocated inside a truncation range that ends at LSN ${end}.`,
          {
            lsns: [record.lsn],
          },
        );
      },
    },
  },
];
