import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { note } from '../notes/note.ts';
import { readQuorumOf } from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { GroupWithoutQuorum, Writer, WriterGroup } from './writer.ts';

/** Records that a segment has responded, if its group is currently waiting for a write quorum. */
export function trackStuckGroupAck(
  writer: Mutable<Writer>,
  group: GroupId,
  segment: SegmentId,
): void {
  if (writer.stuckGroups.length === 0) return;
  writer.stuckGroups = writer.stuckGroups.map((each) =>
    each.group !== group || each.responders.includes(segment)
      ? each
      : { ...each, responders: [...each.responders, segment] },
  );
}

/**
 * Detects lost and regained quorums, once per resend interval. Overdue records were resent to all
 * members in the previous interval, so every reachable segment should have responded.
 *
 * A group with too few responses has lost its write quorum, and possibly its read quorum. The
 * writer then waits, and acknowledges no commit until it is durable (SIGMOD'17 §2.1; the detection
 * method is a protocol choice).
 */
export function detectQuorumLoss(
  writer: Mutable<Writer>,
  overdue: ReadonlySet<GroupId>,
  atUs: Micros,
  effects: Effect[],
): void {
  const stillStuck: GroupWithoutQuorum[] = [];
  for (const each of writer.stuckGroups) {
    const group = writer.groups.at(each.group);
    if (group === undefined) continue;
    if (overdue.has(each.group)) stillStuck.push(checkStuckGroup(group, each, effects));
    else effects.push(...quorumRegainedNotes(each, atUs));
  }
  const tracked = new Set(stillStuck.map(({ group }) => group));
  for (const group of overdue)
    if (!tracked.has(group))
      stillStuck.push({
        group,
        sinceUs: atUs,
        responders: [],
        writeLossReported: false,
        readLossReported: false,
      });
  if (stillStuck.length > 0 || writer.stuckGroups.length > 0) writer.stuckGroups = stillStuck;
}

function checkStuckGroup(
  group: WriterGroup,
  stuck: GroupWithoutQuorum,
  effects: Effect[],
): GroupWithoutQuorum {
  const hasAcked = (id: SegmentId): boolean => stuck.responders.includes(id);
  const hasWriteQuorum = satisfiesQuorum(group.quorum, (index) =>
    hasAcked(group.members[index] ?? '0/a'),
  );
  const hasReadQuorum = satisfiesQuorum(readQuorumOf(group.membership), hasAcked);
  const details = { group: group.id, heard: stuck.responders };
  if (!hasWriteQuorum && !stuck.writeLossReported)
    effects.push(note({ type: 'write-quorum-lost', ...details }));
  if (!hasReadQuorum && !stuck.readLossReported)
    effects.push(note({ type: 'read-quorum-lost', ...details }));
  if (hasReadQuorum && stuck.readLossReported)
    effects.push(note({ type: 'read-quorum-regained', ...details }));
  const { group: id, sinceUs, writeLossReported } = stuck;
  return {
    group: id,
    sinceUs,
    responders: [],
    writeLossReported: writeLossReported || !hasWriteQuorum,
    readLossReported: !hasReadQuorum,
  };
}

function quorumRegainedNotes(stuck: GroupWithoutQuorum, atUs: Micros): readonly Effect[] {
  const { group, sinceUs, responders, writeLossReported, readLossReported } = stuck;
  const effects: Effect[] = [];
  if (readLossReported)
    effects.push(note({ type: 'read-quorum-regained', group, heard: responders }));
  if (writeLossReported)
    effects.push(note({ type: 'write-quorum-regained', group, waitedUs: atUs - sinceUs }));
  return effects;
}
