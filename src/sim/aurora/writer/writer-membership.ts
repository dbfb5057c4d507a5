import type { Effect } from '../../engine/effect.ts';
import {
  applyMembershipUpdate,
  isNewerMembershipOrGeometry,
  requestMembershipIfStale,
} from '../access/group-routing.ts';
import type { StaleEpochRefusal } from '../messages/messages.ts';
import type { MembershipMessage } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { writeQuorumByIndex } from '../volume/membership.ts';
import { remapGroupPoints } from '../volume/points.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, cloneWriterGroup, type Writer, type WriterGroup } from './writer.ts';
import { advanceDurability } from './writer-acks.ts';
import { requestGeometry } from './writer-growth.ts';
import { requeueRecords } from './writer-issue.ts';
import { sendConsistencyPoints } from './writer-points.ts';

/**
 * Adopts a group's new membership (SIGMOD'18 §4.1). Records that are not yet durable are resent to
 * all members, because the previous members may have rejected them.
 *
 * The writer contacts new members even if it has nothing to write, so that it does not later
 * suspect them for being silent (protocol choice). It ignores a membership from a newer volume
 * epoch, which was decided after this writer was replaced.
 */
export const adoptMembership: WriterRule<MembershipMessage> = (writer, { message, atUs }) => {
  const group = findOutdatedGroup(writer, message);
  if (group === undefined) return [writer, []];
  const effects: Effect[] = [];
  const { membership } = message;
  if (membership.epoch > group.epochs.membership)
    effects.push(
      note({
        type: 'membership-adopted',
        actor: writer.id,
        group: group.id,
        epoch: membership.epoch,
      }),
    );
  const next = cloneWriter(writer);
  const changed = applyMembership(writer, group, message);
  const { pgcl } = changed.points;
  next.groups = writer.groups.with(group.id, changed);
  const newMembers = changed.members.filter((member) => !group.members.includes(member));
  effects.push(...sendConsistencyPoints(newMembers, next, changed));
  const firstQueuedLsn = changed.boxcar[0]?.lsn ?? Number.MAX_SAFE_INTEGER;
  const undurable = writer.volume.pending
    .slice(0)
    .filter(
      (record) => record.group === group.id && record.lsn > pgcl && record.lsn < firstQueuedLsn,
    );
  if (undurable.length > 0) requeueRecords(next, group.id, undurable, atUs, effects);
  if (pgcl === group.points.pgcl) return [next, effects];
  effects.push(note({ type: 'pgcl', group: group.id, from: group.points.pgcl, to: pgcl }));
  advanceDurability(next, atUs, effects);
  return [next, effects];
};

function findOutdatedGroup({ groups, epoch }: Writer, message: MembershipMessage) {
  const group = groups.at(message.membership.group);
  return group && message.volume <= epoch && isNewerMembershipOrGeometry(group, message)
    ? group
    : undefined;
}

function applyMembership(
  { id, settings }: Writer,
  group: WriterGroup,
  message: MembershipMessage,
): WriterGroup {
  const routing = applyMembershipUpdate(group, message, id, settings);
  const quorum = writeQuorumByIndex(routing.membership);
  const oldIndexes = routing.members.map((member) => group.members.indexOf(member));
  const next = cloneWriterGroup(group);
  next.membership = routing.membership;
  next.members = routing.members;
  next.hosts = routing.hosts;
  next.latencyUs = routing.latencyUs;
  next.epochs = routing.epochs;
  next.quorum = quorum;
  next.points = remapGroupPoints(group.points, quorum, settings.pgclRule, oldIndexes);
  next.ackMask = (1 << routing.members.length) - 1;
  return next;
}

/** Adopts a new membership during recovery. The current phase continues with the new members. */
export const adoptMembershipInRecovery: WriterRule<MembershipMessage> = (writer, { message }) => {
  const group = findOutdatedGroup(writer, message);
  if (group === undefined) return [writer, []];
  const next = cloneWriter(writer);
  next.groups = writer.groups.with(group.id, applyMembership(writer, group, message));
  return [next, []];
};

/**
 * Handles a write that a segment rejected for a stale epoch, by requesting the current membership
 * or geometry.
 */
export const onWriteRefused: WriterRule<StaleEpochRefusal> = (writer, { message }) => {
  const group = writer.groups.at(message.group);
  if (group === undefined) return [writer, []];
  const requests = requestMembershipIfStale(group, message.segment, message.epochs);
  if (message.epochs.geometry <= group.epochs.geometry) return [writer, requests];
  // A newer geometry may include groups that this writer lacks, and only the control plane has the
  // full list.
  return [writer, [...requests, requestGeometry(writer, false)]];
};
