import type { AuroraEnvelope } from '../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import { engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, type Invariant } from './invariant.ts';

/**
 * I29, I30 and I32: new segments catch up before they count, replaced segments are not erased
 * early, and protection groups are only appended.
 */
export const MEMBERSHIP_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I29',
    title: 'New segments catch up before they count',
    says: 'A new segment counts toward a read quorum only after it catches up to the PGCL as of the time it joined. It replaces the old segment only after it has every record that became durable without it.',
    checks: {
      notes: {
        hydrated: ({ segment }, ledger) =>
          checkMemberHydrated(ledger, segment, 'counted toward a read quorum'),
        membership: ({ step, subject }, ledger) =>
          step === 'forward' && subject !== null
            ? checkMemberHydrated(ledger, subject, 'replaced the old segment')
            : null,
      },
    },
  },
  {
    id: 'I30',
    title: 'Replaced segments are not erased early',
    says: 'A replaced segment is erased only after a write quorum has recorded the new membership.',
    checks: { arrived: { ERASE: checkEraseIsSafe } },
  },
  {
    id: 'I32',
    title: 'Protection groups are only appended',
    says: 'A page never moves to another protection group, and new groups are added at the end. The geometry epoch increases by one for each added group or change of quorum model.',
    checks: {
      issued({ record }, { cluster }) {
        const { group, page, lsn } = record;
        if (group === Math.floor(page / cluster.config.pagesPerGroup)) return null;
        return createBreach(
          `Redo record ${lsn} for page ${page} went to the wrong protection group, PG ${group}.`,
          {
            lsns: [lsn],
            pages: [page],
          },
        );
      },
      notes: {
        'group-founded': ({ group, epoch }, { membershipHistory }) =>
          group === membershipHistory.groupCount
            ? checkGeometryEpochStep(membershipHistory.geometryEpoch, epoch)
            : createBreach(
                `Protection group ${group} was added out of order: the next should be PG ${membershipHistory.groupCount}.`,
              ),
        geometry: ({ epoch }, { membershipHistory }) =>
          checkGeometryEpochStep(membershipHistory.geometryEpoch, epoch),
      },
      segment({ id, group, epochs }, _, { membershipHistory }) {
        if (
          epochs.geometry <= membershipHistory.geometryEpoch ||
          group >= membershipHistory.groupCount
        )
          return null;
        return createBreach(
          `${id} is at geometry epoch ${epochs.geometry}, but the volume is only at ${membershipHistory.geometryEpoch}.`,
          {
            segments: [id],
          },
        );
      },
      writer({ id, groups }, _, { membershipHistory }) {
        if (groups.length <= membershipHistory.groupCount) return null;
        return createBreach(
          `${id} writes to ${groups.length} protection groups, but the volume has only ${membershipHistory.groupCount}.`,
          {
            instances: [id],
          },
        );
      },
    },
  },
];

/**
 * A healthy segment can rightly be suspected if messages are lost or late. This rule therefore
 * judges whether the writer asked, and not whether the segment was running.
 */
export const SUSPICION_INVARIANT: Invariant = {
  id: 'I45',
  title: 'An idle segment is not taken for a failed one',
  says: 'From engine 11, the writer suspects a segment only if it has asked that segment for an ack in the second half of the detection timeout.',
  checks: {
    sent: {
      SUSPECT({ from, sentUs, message: { segment } }, { cluster, ackRequestedUs }) {
        const { engine, detection } = cluster.config;
        const askedUs = ackRequestedUs.get(segment);
        const wasAsked = askedUs !== undefined && sentUs - askedUs <= detection.segmentUs / 2;
        if (wasAsked || !engineHasRule(engine, 'suspects are asked first')) return null;
        return createBreach(`${from} suspected ${segment} without asking it for an ack.`, {
          segments: [segment],
          instances: [from],
        });
      },
    },
  },
};

/**
 * Checks that a new segment has every record that was durable when it joined its protection group.
 */
function checkMemberHydrated(
  ledger: Ledger,
  segment: SegmentId,
  actionText: string,
): Breach | null {
  const durable = ledger.membershipHistory.durableLsnAtJoin(segment);
  if (durable === undefined) return null;
  const requiredLsn: Lsn = ledger.timeline.lastGroupLsnUpTo(parseSegmentId(segment).group, durable);
  const { scl, sclBeforeWipe } = ledger.disk(segment);
  // The segment may have reported that it was hydrated before it lost its disk, so also accept its
  // SCL from before the wipe.
  if (Math.max(scl, sclBeforeWipe) >= requiredLsn) return null;
  return createBreach(
    `${segment} ${actionText} with an SCL of only ${scl}, but LSN ${requiredLsn} was already durable when it joined.`,
    {
      segments: [segment],
      lsns: [scl, requiredLsn],
    },
  );
}

function checkEraseIsSafe({ to }: AuroraEnvelope, { membershipHistory }: Ledger): Breach | null {
  if (!isSegment(to) || membershipHistory.canErase(to)) return null;
  return createBreach(`${to} was erased before a write quorum had recorded the new membership.`, {
    segments: [to],
  });
}

const checkGeometryEpochStep = (from: number, to: number): Breach | null =>
  to === from + 1
    ? null
    : createBreach(`The geometry epoch jumped from ${from} to ${to} instead of increasing by one.`);
