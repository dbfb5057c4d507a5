/** Reads from a write's milestones when its last record in one protection group became durable. */

import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { type HostId, parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { positionOf } from '../events/step.ts';
import type { IndexedWrite, Milestone } from './indexed-write.ts';
import { failedInstanceIn } from './write-progress.ts';

/** A segment's acknowledgment of a redo record, as received by the writer. */
interface RecordAck {
  readonly segment: SegmentId;
  /** The segment's letter within its group. */
  readonly member: string;
  readonly host: HostId;
  readonly at: Position;
  readonly atUs: Micros;
  readonly completesQuorum: boolean;
}

/**
 * A commit is queued until the VDL reaches its commit record, and is then acknowledged to the client
 * (SIGMOD'17 §4.2.2).
 */
export interface CommitTiming {
  readonly txn: TxnId;
  /** The transaction's last record in `group`. In the last group that it wrote to, that is its commit record. */
  readonly lsn: Lsn;
  readonly group: GroupId;
  readonly instance: ActorId;
  readonly closedUs: Micros;
  readonly queuedUs: Micros;
  /** The acks in order of arrival, including those after the quorum. */
  readonly acks: readonly RecordAck[];
  /** When the record reached a write quorum in its group. */
  readonly quorumUs: Micros | null;
  /** When the VDL reached the commit record. */
  readonly durableUs: Micros | null;
  /** When the writer acknowledged the commit to the client. */
  readonly returned: Position | null;
  /** When the writer crashed or was fenced, if that happened before. */
  readonly interruptedUs: Micros | null;
}

function acksOf(later: readonly Milestone[], group: GroupId, quorum: Milestone | undefined) {
  const acks: RecordAck[] = [];
  const quorumCount = quorum?.count ?? Infinity;
  for (const { note, count, timeUs, n } of later) {
    const place = note.type === 'acked' && parseSegmentId(note.segment);
    // The first ack of a replacement covers the record, but is not an answer to it.
    if (!place || place.group !== group || (acks.length >= note.members && count > quorumCount))
      continue;
    const { segment, host } = note;
    const completesQuorum = count === quorumCount;
    const at = { timeUs, n };
    acks.push({ segment, member: place.member, host, at, atUs: timeUs, completesQuorum });
  }
  return acks;
}

/** Returns null if the write has no record in the group, which by default is that of its last record. */
export function timingOf(
  write: IndexedWrite,
  group = write.logged.at(-1)?.group,
): CommitTiming | null {
  const { txn, instance } = write;
  const lsn = write.groups.find(({ id }) => id === group)?.lastLsn;
  const all = write.milestones.slice(0);
  const start = all.findLastIndex(
    ({ note }) => note.type === 'mtr-closed' && note.records.some((each) => each.lsn === lsn),
  );
  const [closed, ...later] = start < 0 ? [] : all.slice(start);
  if (!closed || txn === null || lsn === undefined || group === undefined) return null;
  const first = (type: Milestone['note']['type']) => later.find(({ note }) => note.type === type);
  const quorum = later.find(({ note }) => note.type === 'pgcl' && note.group === group);
  const returned = first('commit-returned');
  const failure = later.find(({ note }) => failedInstanceIn(note) === instance);
  return {
    txn,
    lsn,
    group,
    instance,
    closedUs: closed.timeUs,
    queuedUs: (first('commit-queued') ?? closed).timeUs,
    acks: acksOf(later, group, quorum),
    quorumUs: quorum?.timeUs ?? null,
    durableUs: first('vdl')?.timeUs ?? null,
    returned: returned ? positionOf(returned) : null,
    interruptedUs: returned ? null : (failure?.timeUs ?? null),
  };
}

/** Returns the number of acks that formed the quorum, or that have arrived so far. */
export const countQuorumAcks = ({ acks, quorumUs }: Pick<CommitTiming, 'acks' | 'quorumUs'>) =>
  acks.findIndex(({ completesQuorum }) => completesQuorum) + 1 ||
  acks.filter(({ atUs }) => atUs <= (quorumUs ?? atUs)).length;

/** Records are immutable, and the views ask for the same ones in every frame. */
const timings = new WeakMap<IndexedWrite, CommitTiming | null>();

/** Returns the timing of each write that has a commit record, in the order of those records. */
export const commitsOf = (writes: readonly IndexedWrite[]): readonly CommitTiming[] =>
  writes
    .flatMap((write) => {
      if (!timings.has(write))
        timings.set(write, write.commitLsn === null ? null : timingOf(write));
      return timings.get(write) ?? [];
    })
    .sort((a, b) => a.queuedUs - b.queuedUs || a.lsn - b.lsn);
