import type { ClusterView, GroupView, QuorumMeterView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { capitalize, spellCount, spellNumber } from '../../text/format.ts';
import { describeBlockingRecord, findHeldBackLsn } from '../components/blocking-record.ts';
import { lastWrittenGroupId } from '../components/groups.ts';
import { spellOrdinal } from '../components/ordinals.ts';
import { statusGroupId } from './status-group.ts';

/**
 * The storage node that the user has selected, and the position of its ack among the acks for the
 * latest write (1 for the first).
 */
export interface SelectedNodeAck {
  readonly host: string;
  readonly ackRank: number;
}

/** Describes the selected node's ack or, if no node is selected, the number of acks so far. */
const describeAcks = (acked: number, selected: SelectedNodeAck | null): string =>
  selected
    ? `${selected.host} sent the ${spellOrdinal(selected.ackRank)} ack.`
    : `${capitalize(spellCount(acked, 'ack'))} received.`;

function describePendingWrite(
  { acked, needed }: QuorumMeterView,
  selected: SelectedNodeAck | null,
): string {
  // The record may not be traveling to every node, because a message can be lost or a node down.
  if (acked === 0) return 'The latest redo record has no acks yet.';
  const missing = needed - acked;
  // During a membership change, a write needs a quorum in both the old and the new membership.
  if (missing <= 0)
    return `${describeAcks(acked, selected)} The new membership also needs a quorum.`;
  const shortfallText = `The write quorum needs ${spellNumber(missing)} more.`;
  return `${describeAcks(acked, selected)} ${shortfallText}`;
}

function describeDurableWrite(
  { acked, needed }: QuorumMeterView,
  copies: number,
  selected: SelectedNodeAck | null,
): string {
  if (selected) {
    const quorumText =
      selected.ackRank === needed
        ? 'That made the write durable.'
        : `The write quorum is ${spellNumber(needed)}.`;
    return `${describeAcks(acked, selected)} ${quorumText}`;
  }
  if (acked === copies) return `All ${spellCount(copies, 'segment')} have the latest redo record.`;
  return acked === needed
    ? `The ${spellOrdinal(needed)} ack made the write durable.`
    : `${describeAcks(acked, null)} The write quorum is ${spellNumber(needed)}.`;
}

/**
 * Describes the progress of the latest write to a protection group. That must be the group in the
 * picture, whose count of acks stands above this text.
 */
export function describeLatestWrite(
  view: ClusterView,
  selected: SelectedNodeAck | null = null,
  groupId: GroupId = statusGroupId(view),
): string {
  const group: GroupView | undefined = view.groups[groupId];
  const latestId = lastWrittenGroupId(view);
  if (!group?.meter)
    return `Nothing has been written ${latestId === null ? '' : `to PG ${groupId} `}yet.`;
  const { meter, copies } = group;
  if (findHeldBackLsn(view, groupId) !== null) return `${describeBlockingRecord(view)}.`;
  if (!meter.durable) return describePendingWrite(meter, selected);
  // `meter` counts the last record that was sent, but a newer one can be waiting in its batch.
  if (group.tail > meter.lsn) return describePendingWrite({ ...meter, acked: 0 }, null);
  // The VCL can still be behind if an earlier record in another protection group has not reached
  // its quorum.
  return view.volume.vcl < meter.lsn
    ? 'The latest redo record has its quorum, but an earlier one does not.'
    : describeDurableWrite(meter, copies, selected);
}
