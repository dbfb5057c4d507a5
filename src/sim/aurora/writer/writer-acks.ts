import type { Lsn } from '../../database/ids.ts';
import type { WaitingCommit } from '../../database/session.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { Vector } from '../../engine/containers/vector.ts';
import { type Effect, NO_EFFECTS, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { requestMembershipIfStale } from '../access/group-routing.ts';
import type { QueryReply, WriteAckMessage } from '../messages/messages.ts';
import { withTransactionStatus } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { hasMutation, type MutationName } from '../settings/mutations.ts';
import { advanceVolumePoints, applyAck, type VolumePoints } from '../volume/points.ts';
import { minQuorumSize } from '../volume/quorum.ts';
import type { GroupId } from '../volume/record.ts';
import { LOAD_GENERATOR_ID } from '../volume/topology.ts';
import { relayRepliesToReplicas } from './forwarded-sessions.ts';
import { trackStuckGroupAck } from './lost-quorum.ts';
import type { WriterRule } from './writer.ts';
import {
  cloneWriter,
  cloneWriterGroup,
  incrementCounter,
  type Writer,
  type WriterGroup,
} from './writer.ts';
import { scheduleStreamSend } from './writer-stream.ts';
import { reportSuspectRecovered } from './writer-suspects.ts';
import { onVdlAdvanced } from './writer-wake.ts';

/**
 * Handles a segment's ack. Updates the segment's SCL, advances the PGCL, VCL and VDL, and replies
 * to the commits that the new VDL covers. No thread blocks on any of this (SIGMOD'18 §2.3).
 *
 * An ack from another volume epoch is ignored. An ack with a newer membership epoch is not counted;
 * the writer requests that membership instead.
 */
export const onAck: WriterRule<WriteAckMessage> = (writer, { message, atUs }) => {
  const group = writer.groups.at(message.group);
  if (group === undefined || isFromOtherEpoch(writer, message)) return [writer, NO_EFFECTS];
  if (message.epochs.membership > group.epochs.membership)
    return [writer, requestMembershipIfStale(group, message.segment, message.epochs)];
  const memberIndex = group.members.indexOf(message.segment);
  if (memberIndex < 0) return [writer, NO_EFFECTS];
  const points = applyAck(
    group.points,
    group.quorum,
    writer.settings.pgclRule,
    memberIndex,
    message,
  );
  const effects: Effect[] = [ackNote(group, points.scl, message, memberIndex)];
  const acked = cloneWriterGroup(group);
  acked.points = points;
  acked.ackMask |= 1 << memberIndex;
  if (group.members.length > group.membership.places.length)
    effects.push(...reportSuspectRecovered(group, memberIndex, points));
  const next = cloneWriter(writer);
  next.groups = writer.groups.with(group.id, acked);
  trackStuckGroupAck(next, group.id, message.segment);
  if (points.pgcl === group.points.pgcl) return [next, effects];
  effects.push(note({ type: 'pgcl', group: group.id, from: group.points.pgcl, to: points.pgcl }));
  advanceDurability(next, atUs, effects);
  if (hasMutation(writer.settings.mutations, 'commit-at-four-acks'))
    replyToAckedCommits(next, atUs, effects);
  return [next, effects];
};

const isFromOtherEpoch = ({ epoch, settings }: Writer, { epochs }: WriteAckMessage): boolean =>
  epochs.volume !== epoch && !hasMutation(settings.mutations, 'no-volume-epoch-check');

function ackNote(
  group: WriterGroup,
  scl: readonly number[],
  ack: WriteAckMessage,
  memberIndex: number,
): Effect {
  let copies = 0;
  for (const each of scl) if (each >= ack.scl) copies++;
  return note({
    type: 'acked',
    segment: ack.segment,
    host: group.hosts[memberIndex] ?? '',
    lsn: ack.got[ack.got.length - 1] ?? ack.scl,
    scl: ack.scl,
    copies,
    members: scl.length,
    needed: minQuorumSize(group.quorum),
  });
}

/**
 * Advances the VCL and VDL from the groups' PGCLs, and resumes the work that was waiting for the
 * VDL (SIGMOD'18 §2.3).
 */
export function advanceDurability(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void {
  const { groups, volume: before } = writer;
  const volume = applyVdlMutation(
    advanceVolumePoints(before, pgclLookup(writer)),
    writer.settings.mutations,
  );
  if (volume === before) return;
  writer.volume = volume;
  effects.push(note({ type: 'vcl', from: before.vcl, to: volume.vcl }));
  if (volume.vdl === before.vdl) return;
  effects.push(note({ type: 'vdl', from: before.vdl, to: volume.vdl }));
  writer.vdlAtUs = atUs;
  writer.groups = advanceDurableTails(groups, before, volume);
  replyToDurableCommits(writer, atUs, effects);
  scheduleStreamSend(writer, effects);
  onVdlAdvanced(writer, effects);
}

/**
 * Returns a function that looks up a group's PGCL. With the deliberate bug `vcl-is-least-pgcl`,
 * that function returns the minimum PGCL of all groups.
 */
function pgclLookup({ groups, settings }: Writer): (group: GroupId) => Lsn {
  if (!hasMutation(settings.mutations, 'vcl-is-least-pgcl'))
    return (group) => groups.at(group)?.points.pgcl ?? 0;
  const minPgcl = Math.min(...[...groups].map(({ points }) => points.pgcl));
  return () => minPgcl;
}

/** Applies the deliberate bug `vdl-is-vcl`, if enabled, which sets the VDL to the VCL. */
const applyVdlMutation = (
  volume: VolumePoints,
  mutations: readonly MutationName[],
): VolumePoints =>
  hasMutation(mutations, 'vdl-is-vcl') && volume.vdl < volume.vcl
    ? { ...volume, vdl: volume.vcl }
    : volume;

/**
 * Implements the deliberate bug `commit-at-four-acks`: replies to a commit once its own record is
 * durable, without waiting for earlier records in other groups.
 */
function replyToAckedCommits(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void {
  const { commits, groups, volume } = writer;
  const isAcked = ({ lsn }: WaitingCommit): boolean => {
    const record = [...volume.pending].find((each) => each.lsn === lsn);
    return record !== undefined && lsn <= (groups.at(record.group)?.points.pgcl ?? 0);
  };
  const all = [...commits];
  for (const commit of all.filter(isAcked)) effects.push(...commitReplyEffects(commit, atUs));
  writer.commits = AppendLog.of(all.filter((commit) => !isAcked(commit)));
  if (writer.forwarded.length > 0) relayRepliesToReplicas(writer, atUs, effects);
}

/** Sets each group's `durableTail` to its last record at or below the new VDL. */
function advanceDurableTails(
  groups: Vector<WriterGroup>,
  before: VolumePoints,
  { vdl }: VolumePoints,
): Vector<WriterGroup> {
  let next = groups;
  for (let i = 0; ; i++) {
    const record = before.pending.at(i);
    if (record === undefined || record.lsn > vdl) return next;
    // Of consecutive durable records in one group, only the last determines its tail.
    const following = before.pending.at(i + 1);
    if (following?.group === record.group && following.lsn <= vdl) continue;
    const group = next.at(record.group);
    if (group === undefined) continue;
    const updated = cloneWriterGroup(group);
    updated.durableTail = record.lsn;
    next = next.with(group.id, updated);
  }
}

/** Replies to every client whose commit record is at or below the VDL (SIGMOD'17 §4.2.2). */
function replyToDurableCommits(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void {
  const { commits, volume } = writer;
  let replied = 0;
  for (let next = commits.at(0); next !== undefined && next.lsn <= volume.vdl;) {
    effects.push(...commitReplyEffects(next, atUs));
    replied++;
    next = commits.at(replied);
  }
  if (replied === 0) return;
  writer.commits = commits.drop(replied);
  incrementCounter(writer, 'commits', replied, atUs);
  if (writer.forwarded.length > 0) relayRepliesToReplicas(writer, atUs, effects);
}

/**
 * Returns the effects that report a commit: a `commit-returned` note and the reply to the client.
 */
export function commitReplyEffects(commit: WaitingCommit, atUs: Micros): readonly Effect[] {
  const { txn, lsn, session, sinceUs, result } = commit;
  const reply: QueryReply = {
    type: 'REPLY',
    session,
    result,
    problem: null,
    refused: null,
    lost: false,
    commit: { txn, lsn },
  };
  return [
    note({ type: 'commit-returned', txn, lsn, session, waitedUs: atUs - sinceUs }),
    send(
      session === null ? LOAD_GENERATOR_ID : clientOfSession(session),
      withTransactionStatus(reply, commit.endsTransaction),
    ),
  ];
}
