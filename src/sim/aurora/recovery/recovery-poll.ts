/**
 * Crash recovery (SIGMOD'17 §4.3, SIGMOD'18 §2.4). After claiming a new volume epoch, the writer
 * goes through four phases:
 * 1. This file polls a read quorum of every protection group and computes the VCL and VDL.
 * 2. `recovery-truncate.ts` annuls all records above the VDL.
 * 3. `recovery-replicate.ts` copies the surviving records to a write quorum.
 * 4. `recovery-open.ts` finds the interrupted transactions and opens the volume.
 * No redo is replayed. `RecoveryState` holds the progress, and `recovery-cache.ts` updates a
 * surviving buffer cache.
 */

import { arm, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { MembershipMessage } from '../messages/messages-membership.ts';
import type { RecoveryReadRequest, RecoveryReadResponse } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import { findSlotAssignment } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import {
  nextTruncationRange,
  recoverPoints,
  withVerifiedHints,
} from '../volume/recovery-points.ts';
import {
  armRecoveryRetry,
  eligibleResponses,
  everyGroupSatisfies,
  hasReadQuorum,
  recountsQuorumsOnRetry,
  requireRecoveryState,
} from '../writer/recovery.ts';
import type { GroupRecoveryPoll, SegmentRecoveryResponse } from '../writer/recovery-state.ts';
import type { WriterRule } from '../writer/writer.ts';
import { cloneWriter, cloneWriterGroup, type Writer, type WriterGroup } from '../writer/writer.ts';
import { adoptMembershipInRecovery } from '../writer/writer-membership.ts';
import { persistTruncationRange } from './recovery-truncate.ts';

/**
 * How long recovery waits for more responses once every group has a read quorum (protocol choice).
 */
const GRACE_PERIOD_US = 50_000;

/**
 * Sends a recovery read to every segment that has not responded yet. The request carries the new
 * epoch, so a segment that responds also rejects older epochs from then on. Otherwise, a record
 * from the old writer could become durable after recovery has read the segment (protocol choice:
 * the 2018 paper raises the epoch after the read).
 */
export function sendRecoveryReads(writer: Writer, effects: Effect[]): void {
  const { polls, warmCache } = requireRecoveryState(writer);
  const { ranges, settings, epoch } = writer;
  const fencesOnRead = !hasMutation(settings.mutations, 'epoch-after-recovery-read');
  [...polls].forEach(({ responses }, id) => {
    const group = writer.groups.at(id);
    if (group === undefined) return;
    const epochs = { ...group.epochs, volume: fencesOnRead ? epoch : epoch - 1 };
    const message: RecoveryReadRequest = {
      type: 'RECOVERY_READ',
      group: id,
      epochs,
      ranges,
      above: warmCache?.vdl ?? null,
    };
    for (const member of group.members)
      if (!responses.some(({ segment }) => segment === member)) effects.push(send(member, message));
  });
  effects.push(armRecoveryRetry());
}

/**
 * Retries the segments that have not responded. It also rechecks the read quorums, because a
 * membership change may have made the existing responses sufficient.
 */
export const retryRecoveryReads: WriterRule<Signal<'RECOVERY_AGAIN'>> = (writer) => {
  const effects: Effect[] = [];
  sendRecoveryReads(writer, effects);
  const recovery = requireRecoveryState(writer);
  if (
    !recountsQuorumsOnRetry(writer) ||
    recovery.hasReadQuorums ||
    !everyGroupSatisfies(writer, recovery.polls, hasReadQuorum)
  )
    return [writer, effects];
  const next = cloneWriter(writer);
  next.recovery = { ...recovery, hasReadQuorums: true };
  return [next, [...effects, arm('grace', GRACE_PERIOD_US, signal('GRACE_OVER'))]];
};

/**
 * Records a segment's response. Once every group has a read quorum, it schedules the computation of
 * the VCL and VDL.
 */
export const onRecoveryReadResponse: WriterRule<RecoveryReadResponse> = (
  writer,
  { message, atUs },
) => {
  const recovery = requireRecoveryState(writer);
  const group = writer.groups.at(message.group);
  const before = recovery.polls.at(message.group);
  const isForThisRecovery =
    message.epochs.volume === writer.epoch || message.epochs.volume === writer.epoch - 1;
  if (group === undefined || before === undefined || !isForThisRecovery) return [writer, []];
  if (recountsQuorumsOnRetry(writer) && !isCurrentResponse(writer, group, message))
    return [writer, []];
  const after = withResponse(before, message);
  const polls = recovery.polls.with(message.group, after);
  const next = cloneWriter(writer);
  const effects: Effect[] = [
    note({
      type: 'recovery-answered',
      instance: writer.id,
      segment: message.segment,
      group: message.group,
      scl: message.scl,
      records: message.records.filter(({ lsn }) => lsn > message.hint).length,
      answers: after.responses.length,
      hasReadQuorum: hasReadQuorum(group, after),
    }),
  ];
  const hasReadQuorums = recovery.hasReadQuorums || everyGroupSatisfies(next, polls, hasReadQuorum);
  const allResponded = everyGroupSatisfies(
    next,
    polls,
    ({ members }, { responses }) => responses.length === members.length,
  );
  // Responses from former members can make the number of responses equal the group size even though
  // they do not form a read quorum.
  const mayDecide =
    hasReadQuorums || !engineHasRule(writer.settings.engine, 'recovery polls new members');
  if (allResponded && mayDecide) effects.push(arm('grace', 0, signal('GRACE_OVER')));
  else if (hasReadQuorums && !recovery.hasReadQuorums)
    effects.push(arm('grace', GRACE_PERIOD_US, signal('GRACE_OVER')));
  next.recovery = { ...recovery, polls, hasReadQuorums };
  next.vdlAtUs = atUs;
  return [next, effects];
};

/**
 * Handles a membership change during recovery. Responses from removed segments no longer count. If
 * the remaining ones are not a read quorum, recovery waits for the new segments to respond.
 */
export const onRecoveryMembershipChange: WriterRule<MembershipMessage> = (writer, delivery) => {
  const [adopted] = adoptMembershipInRecovery(writer, delivery);
  if (adopted === writer || !recountsQuorumsOnRetry(writer)) return pollIfQuorumLost(adopted);
  const [next, effects] = pollIfQuorumLost(
    withoutEarlyReplies(writer, adopted, delivery.message.membership.group),
  );
  return [next, [...effects, arm('recovery', 0, signal('RECOVERY_AGAIN'))]];
};

/**
 * False for a delayed response that was sent under an earlier membership, or before its segment was
 * hydrated.
 */
function isCurrentResponse(
  { settings }: Writer,
  { membership, epochs }: WriterGroup,
  reply: RecoveryReadResponse,
): boolean {
  const replacement = findSlotAssignment(membership, reply.segment)?.replacement;
  if (replacement?.segment !== reply.segment) return reply.epochs.membership === epochs.membership;
  const mustBeFull = replacement.hydrated && !hasMutation(settings.mutations, 'count-empty-member');
  return !mustBeFull || reply.scl >= (replacement.joinedAt ?? 0);
}

/**
 * Discards responses that a replacement segment sent while it was hydrating. It may have been
 * missing durable records, so it must respond again.
 */
function withoutEarlyReplies(before: Writer, after: Writer, id: GroupId): Writer {
  const { recovery } = after;
  const [group, poll] = [before.groups.at(id), recovery?.polls.at(id)];
  if (!recovery || !group || !poll || recovery.points !== null) return after;
  const next = cloneWriter(after);
  next.recovery = {
    ...recovery,
    polls: recovery.polls.with(id, { ...poll, responses: eligibleResponses(group, poll) }),
  };
  return next;
}

function pollIfQuorumLost(adopted: Writer): RuleResult<Writer> {
  const { recovery } = adopted;
  const isLost =
    recovery?.hasReadQuorums &&
    recovery.points === null &&
    engineHasRule(adopted.settings.engine, 'recovery polls new members') &&
    !everyGroupSatisfies(adopted, recovery.polls, hasReadQuorum);
  if (!isLost) return [adopted, []];
  const next = cloneWriter(adopted);
  next.recovery = { ...recovery, hasReadQuorums: false };
  const effects = [disarm('grace')];
  sendRecoveryReads(next, effects);
  return [next, effects];
}

function withResponse(
  { responses, truncated }: GroupRecoveryPoll,
  state: RecoveryReadResponse,
): GroupRecoveryPoll {
  const { segment, scl, hint, tail, records } = state;
  const response: SegmentRecoveryResponse = { segment, scl, hint, tail, records };
  return {
    responses: [...responses.filter((each) => each.segment !== segment), response],
    truncated,
  };
}

/**
 * Raises a response's `hint` (the segment's last known VDL) to its `tail` LSN. A segment that was
 * hydrated after the last writer failed has never received a VDL, but everything in its base pages
 * was already durable.
 */
const withHintFromPages = (response: SegmentRecoveryResponse): SegmentRecoveryResponse =>
  response.tail > response.hint ? { ...response, hint: response.tail } : response;

/**
 * Computes the VCL and VDL from the responses (SIGMOD'17 §4.3), and starts truncating all records
 * above the VDL.
 */
export const computeRecoveryPoints: WriterRule<Signal<'GRACE_OVER'>> = (writer) => {
  const recovery = requireRecoveryState(writer);
  const { epoch, ranges, settings } = writer;
  const { mutations, allocationLimit } = settings;
  const responses = [...writer.groups].map((group, id) => {
    const groupPoll = recovery.polls.at(id);
    const eligible = groupPoll === undefined ? [] : eligibleResponses(group, groupPoll);
    return engineHasRule(settings.engine, 'recovery derives a VDL from base pages')
      ? eligible.map(withHintFromPages)
      : eligible;
  });
  const rule = hasMutation(mutations, 'per-record-with-max-scl') ? 'max-scl' : 'union';
  const points = recoverPoints(
    engineHasRule(settings.engine, 'recovery verifies VDL hints')
      ? withVerifiedHints(responses, ranges, rule)
      : responses,
    rule,
  );
  const range = nextTruncationRange(epoch, points.vdl, ranges, allocationLimit);
  const effects: Effect[] = [
    note({
      type: 'recovery-points',
      instance: writer.id,
      epoch,
      vcl: points.vcl,
      vdl: points.vdl,
      surviving: points.groups.reduce((sum, { surviving }) => sum + surviving.length, 0),
      annulled: points.annulled.length,
      tails: points.groups.map(({ tail }) => tail),
    }),
    note({ type: 'recovery', instance: writer.id, phase: 'truncating', epoch }),
  ];
  const next = cloneWriter(writer);
  let { groups } = writer;
  points.groups.forEach(({ tail }, id) => {
    const group = groups.at(id);
    if (group !== undefined)
      groups = groups.with(id, truncateGroupAt(group, tail, responses[id] ?? []));
  });
  next.groups = groups;
  next.recovery = { ...recovery, points, range };
  persistTruncationRange(next, effects);
  return [next, effects];
};

/**
 * Returns the group with its log ending at `tail`. Each segment's SCL is taken from its recovery
 * response and capped at `tail`.
 */
function truncateGroupAt(
  group: WriterGroup,
  tail: number,
  responses: readonly SegmentRecoveryResponse[],
): WriterGroup {
  const next = cloneWriterGroup(group);
  const sclOf = (member: string): number =>
    responses.find(({ segment }) => segment === member)?.scl ?? 0;
  const scl = group.members.map((member) => Math.min(sclOf(member), tail));
  next.points = { scl, pgcl: tail, tail, recordAcks: [] };
  next.durableTail = tail;
  return next;
}
