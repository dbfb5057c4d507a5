import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { MembershipMessage } from '../messages/messages-membership.ts';
import type { RecoveryReadRequest, RecoveryReadResponse } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import { findSlotAssignment } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import { nextTruncationRange, recoverPoints } from '../volume/recovery-points.ts';
import {
  eligibleResponses,
  hasReadQuorum,
  RECOVERY_RETRY_US,
  recountsQuorumsOnRetry,
  requireRecoveryState,
} from '../writer/recovery.ts';
import type { GroupRecoveryPoll, SegmentRecoveryResponse } from '../writer/recovery-state.ts';
import { cloneWriter, cloneWriterGroup, type Writer, type WriterGroup } from '../writer/writer.ts';
import { adoptMembershipInRecovery } from '../writer/writer-membership.ts';
import { persistTruncationRange } from './recovery-truncate.ts';

/** With read quorums everywhere, late answers are waited for so long (protocol choice). */
const GRACE_PERIOD_US = 50_000;

/**
 * Asks every member of every group what it holds. The question carries the new epoch, so that a member
 * promises, with its answer, to listen to no older one: else a record could become durable behind
 * recovery's back (protocol choice of order; the 2018 paper tells it after the read).
 */
export function sendRecoveryReads(writer: Writer, effects: Effect[]): void {
  const { polls, warmCache } = requireRecoveryState(writer);
  const { ranges, settings, epoch } = writer;
  const fencesOnRead = !hasMutation(settings.mutations, 'epoch-after-recovery-read');
  polls.forEach(({ responses }, id) => {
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
  effects.push(arm('recovery', RECOVERY_RETRY_US, signal('RECOVERY_AGAIN')));
}

/** Retries the members that have not replied. The others may have become a read quorum by a membership change. */
export function retryRecoveryReads(
  writer: Writer,
  _: Delivery<Signal<'RECOVERY_AGAIN'>>,
): RuleResult<Writer> {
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
}

/** A member's answer. With a read quorum of every group the volume's points can be computed. */
export function onRecoveryReadResponse(
  writer: Writer,
  { message, atUs }: Delivery<RecoveryReadResponse>,
): RuleResult<Writer> {
  const recovery = requireRecoveryState(writer);
  const group = writer.groups.at(message.group);
  const before = recovery.polls[message.group];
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
  // Answers of former members may make the number full.
  const mayDecide =
    hasReadQuorums || !engineHasRule(writer.settings.engine, 'the read quorum is of now');
  if (allResponded && mayDecide) effects.push(arm('grace', 0, signal('GRACE_OVER')));
  else if (hasReadQuorums && !recovery.hasReadQuorums)
    effects.push(arm('grace', GRACE_PERIOD_US, signal('GRACE_OVER')));
  next.recovery = { ...recovery, polls, hasReadQuorums };
  next.vdlAtUs = atUs;
  return [next, effects];
}

/**
 * A group has other members. The answers of those who left count no more: where the rest is no read quorum, nothing
 * may be decided until the new ones have answered.
 */
export function onRecoveryMembershipChange(
  writer: Writer,
  delivery: Delivery<MembershipMessage>,
): RuleResult<Writer> {
  const [adopted] = adoptMembershipInRecovery(writer, delivery);
  if (adopted === writer || !recountsQuorumsOnRetry(writer)) return pollIfQuorumLost(adopted);
  const [next, effects] = pollIfQuorumLost(
    withoutEarlyReplies(writer, adopted, delivery.message.membership.group),
  );
  return [next, [...effects, arm('recovery', 0, signal('RECOVERY_AGAIN'))]];
}

/** False for a reply that was sent before its member was full, or under an earlier membership, and arrives late. */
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

/** A replacement that replied while it was being filled may have lacked durable records, so it has to reply again. */
function withoutEarlyReplies(before: Writer, after: Writer, id: GroupId): Writer {
  const { recovery } = after;
  const [group, poll] = [before.groups.at(id), recovery?.polls[id]];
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
    engineHasRule(adopted.settings.engine, 'the read quorum is of now') &&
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

function everyGroupSatisfies(
  { groups }: Writer,
  polls: readonly GroupRecoveryPoll[],
  predicate: (group: WriterGroup, poll: GroupRecoveryPoll) => boolean,
): boolean {
  return polls.every((each, id) => {
    const group = groups.at(id);
    return group === undefined || predicate(group, each);
  });
}

/**
 * A member that was filled after the last writer had gone was never told a VDL. What is in its pages was durable
 * before they were made.
 */
const withHintFromPages = (response: SegmentRecoveryResponse): SegmentRecoveryResponse =>
  response.tail > response.hint ? { ...response, hint: response.tail } : response;

/**
 * Enough was heard: the points of the volume are what the answers give (SIGMOD'17 §4.3). Everything
 * above the new VDL is to be annulled.
 */
export function computeRecoveryPoints(
  writer: Writer,
  _: Delivery<Signal<'GRACE_OVER'>>,
): RuleResult<Writer> {
  const recovery = requireRecoveryState(writer);
  const { epoch, ranges, settings } = writer;
  const { mutations, allocationLimit } = settings;
  const responses = [...writer.groups].map((group, id) => {
    const groupPoll = recovery.polls[id];
    const eligible = groupPoll === undefined ? [] : eligibleResponses(group, groupPoll);
    return engineHasRule(settings.engine, 'pages tell what is durable')
      ? eligible.map(withHintFromPages)
      : eligible;
  });
  const rule = hasMutation(mutations, 'per-record-with-max-scl') ? 'max-scl' : 'union';
  const points = recoverPoints(responses, rule);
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
}

/** A group that ends where recovery cut it: whoever is complete to there is known by its answer. */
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
