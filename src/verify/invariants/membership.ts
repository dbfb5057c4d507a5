import type { AuroraEnvelope } from '../../sim/aurora/aurora-happening.ts';
import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Ledger } from '../ledger/books.ts';
import { type Breach, breach, type Invariant } from './invariant.ts';

/** I29, I30 and I32: members are filled before they count and kept until they do not; groups stay. */
export const MEMBERSHIP_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I29',
    title: 'New segments catch up before they count',
    says: 'A new segment counts toward a read quorum only after it catches up to the PGCL as of the time it joined. It replaces the old segment only after it has every record that became durable without it.',
    checks: {
      notes: {
        hydrated: ({ segment }, ledger) =>
          unfilled(ledger, segment, 'counted toward a read quorum'),
        membership: ({ step, subject }, ledger) =>
          step === 'forward' && subject !== null
            ? unfilled(ledger, subject, 'replaced the old segment')
            : null,
      },
    },
  },
  {
    id: 'I30',
    title: 'Replaced segments are not erased early',
    says: 'A replaced segment is erased only after a write quorum has recorded the new membership.',
    checks: { arrived: { ERASE: erasedEarly } },
  },
  {
    id: 'I32',
    title: 'Protection groups are only appended',
    says: 'A page never moves to another protection group, and new groups are added at the end. The geometry epoch increases by one for each added group or change of quorum model.',
    checks: {
      issued({ record }, { cluster }) {
        const { group, page, lsn } = record;
        if (group === Math.floor(page / cluster.config.pagesPerGroup)) return null;
        return breach(
          `Redo record ${lsn} for page ${page} went to the wrong protection group, PG ${group}.`,
          {
            lsns: [lsn],
            pages: [page],
          },
        );
      },
      notes: {
        'group-founded': ({ group, epoch }, { changes }) =>
          group === changes.groups
            ? skippedEpoch(changes.geometry, epoch)
            : breach(
                `Protection group ${group} was added out of order: the next should be PG ${changes.groups}.`,
              ),
        geometry: ({ epoch }, { changes }) => skippedEpoch(changes.geometry, epoch),
      },
      segment({ id, group, epochs }, _, { changes }) {
        if (epochs.geometry <= changes.geometry || group >= changes.groups) return null;
        return breach(
          `${id} is at geometry epoch ${epochs.geometry}, but the volume is only at ${changes.geometry}.`,
          {
            segments: [id],
          },
        );
      },
      writer({ id, groups }, _, { changes }) {
        if (groups.length <= changes.groups) return null;
        return breach(
          `${id} writes to ${groups.length} protection groups, but the volume has only ${changes.groups}.`,
          {
            instances: [id],
          },
        );
      },
    },
  },
];

/** A member that lacks what was durable before it joined. */
function unfilled(ledger: Ledger, segment: SegmentId, does: string): Breach | null {
  const durable = ledger.changes.durableBefore(segment);
  if (durable === undefined) return null;
  const requiredLsn: Lsn = ledger.line.tail(parseSegmentId(segment).group, durable);
  const { scl, wasCompleteTo } = ledger.disk(segment);
  // Its word may be older than the loss of its disk.
  if (Math.max(scl, wasCompleteTo) >= requiredLsn) return null;
  return breach(
    `${segment} ${does} with an SCL of only ${scl}, but LSN ${requiredLsn} was already durable when it joined.`,
    {
      segments: [segment],
      lsns: [scl, requiredLsn],
    },
  );
}

function erasedEarly({ to }: AuroraEnvelope, { changes }: Ledger): Breach | null {
  if (!isSegment(to) || changes.isDispensable(to)) return null;
  return breach(`${to} was erased before a write quorum had recorded the new membership.`, {
    segments: [to],
  });
}

const skippedEpoch = (from: number, to: number): Breach | null =>
  to === from + 1
    ? null
    : breach(`The geometry epoch jumped from ${from} to ${to} instead of increasing by one.`);
