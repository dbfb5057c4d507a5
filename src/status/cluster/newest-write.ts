import type { ClusterView, GroupView, QuorumMeterView } from '../../sim/aurora/view/view.ts';
import { capitalize, spellCount, spellNumber } from '../../text/format.ts';
import { newestGroup } from '../components/groups.ts';
import { nth } from '../components/words.ts';

/** A copy that somebody looks at, and which it was to answer for the newest change. */
export interface LookedAt {
  readonly host: string;
  readonly place: number;
}

/** The answers so far, or that of the copy which is looked at. */
const describeAcks = (acked: number, looked: LookedAt | null): string =>
  looked
    ? `${looked.host} sent the ${nth(looked.place)} ack.`
    : `${capitalize(spellCount(acked, 'ack'))} received.`;

function unsafe(
  { acked, needed }: QuorumMeterView,
  copies: number,
  looked: LookedAt | null,
): string {
  if (acked === 0)
    return `The latest redo record is on its way to ${spellCount(copies, 'storage node')}.`;
  const missing = needed - acked;
  // While a copy changes, two quorums have to be complete.
  if (missing <= 0) return `${describeAcks(acked, looked)} The new membership also needs a quorum.`;
  const more = `The write quorum needs ${spellNumber(missing)} more.`;
  return `${describeAcks(acked, looked)} ${more}`;
}

function safe({ acked, needed }: QuorumMeterView, copies: number, looked: LookedAt | null): string {
  if (looked) {
    const made =
      looked.place === needed
        ? 'That made the write durable.'
        : `The write quorum is ${spellNumber(needed)}.`;
    return `${describeAcks(acked, looked)} ${made}`;
  }
  if (acked === copies) return `All ${spellCount(copies, 'segment')} have the latest redo record.`;
  return acked === needed
    ? `The ${nth(needed)} ack made the write durable.`
    : `${describeAcks(acked, null)} The write quorum is ${spellNumber(needed)}.`;
}

/** How far the newest write has come. */
export function describeLatestWrite(view: ClusterView, looked: LookedAt | null = null): string {
  const group: GroupView | undefined = view.groups[newestGroup(view) ?? -1];
  if (!group?.meter) return 'Nothing has been written yet.';
  const { meter, copies } = group;
  if (!meter.durable) return unsafe(meter, copies, looked);
  // Another group’s part of the log may lie before it.
  return view.volume.vcl < meter.lsn
    ? 'The latest redo record has its quorum, but an earlier one does not.'
    : safe(meter, copies, looked);
}
