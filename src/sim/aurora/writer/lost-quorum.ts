import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { note } from '../notes/note.ts';
import { readSet } from '../volume/membership.ts';
import { satisfies } from '../volume/quorum.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { StuckGroup, Writer, WriterGroup } from './writer.ts';

/** An acknowledgement from a member of a group that is short of its quorum. */
export function trackStuckGroupAck(
  writer: Mutable<Writer>,
  group: GroupId,
  segment: SegmentId,
): void {
  if (writer.stuck.length === 0) return;
  writer.stuck = writer.stuck.map((each) =>
    each.group !== group || each.responders.includes(segment)
      ? each
      : { ...each, responders: [...each.responders, segment] },
  );
}

/**
 * Once a turn: everything overdue was just sent again to all members, and who is there answers. Groups
 * in which too few do have lost their write quorum, or their read quorum too; the writer waits, and
 * nothing is answered that is not durable (SIGMOD'17 §2.1; noticing it so is a protocol choice).
 */
export function watchQuorums(
  writer: Mutable<Writer>,
  overdue: ReadonlySet<GroupId>,
  atUs: Micros,
  effects: Effect[],
): void {
  const still: StuckGroup[] = [];
  for (const each of writer.stuck) {
    const group = writer.groups.at(each.group);
    if (group === undefined) continue;
    if (overdue.has(each.group)) still.push(looked(group, each, effects));
    else effects.push(...regained(each, atUs));
  }
  const tracked = new Set(still.map(({ group }) => group));
  for (const group of overdue)
    if (!tracked.has(group))
      still.push({
        group,
        sinceUs: atUs,
        responders: [],
        writeLossReported: false,
        readLossReported: false,
      });
  if (still.length > 0 || writer.stuck.length > 0) writer.stuck = still;
}

function looked(group: WriterGroup, stuck: StuckGroup, effects: Effect[]): StuckGroup {
  const hasAcked = (id: SegmentId): boolean => stuck.responders.includes(id);
  const writes = satisfies(group.quorum, (at) => hasAcked(group.members[at] ?? '0/a'));
  const reads = satisfies(readSet(group.membership), hasAcked);
  const details = { group: group.id, heard: stuck.responders };
  if (!writes && !stuck.writeLossReported)
    effects.push(note({ type: 'write-quorum-lost', ...details }));
  if (!reads && !stuck.readLossReported)
    effects.push(note({ type: 'read-quorum-lost', ...details }));
  if (reads && stuck.readLossReported)
    effects.push(note({ type: 'read-quorum-regained', ...details }));
  const { group: id, sinceUs, writeLossReported } = stuck;
  return {
    group: id,
    sinceUs,
    responders: [],
    writeLossReported: writeLossReported || !writes,
    readLossReported: !reads,
  };
}

/** Its records have a quorum now. */
function regained(stuck: StuckGroup, atUs: Micros): readonly Effect[] {
  const { group, sinceUs, responders, writeLossReported, readLossReported } = stuck;
  const effects: Effect[] = [];
  if (readLossReported)
    effects.push(note({ type: 'read-quorum-regained', group, heard: responders }));
  if (writeLossReported)
    effects.push(note({ type: 'write-quorum-regained', group, waitedUs: atUs - sinceUs }));
  return effects;
}
