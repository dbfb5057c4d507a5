import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type {
  RecordTruncationRequest,
  RecordTruncationResponse,
  TruncateRequest,
  TruncateResponse,
} from '../messages/recovery-messages.ts';
import { hasMutation } from '../settings/mutations.ts';
import { CONTROL_PLANE_ID, type SegmentId } from '../volume/topology.ts';
import {
  isWriteQuorum,
  RECOVERY_RETRY_US,
  recountsQuorumsOnRetry,
  requireRecoveredPoints,
  requireRecoveryState,
} from '../writer/recovery.ts';
import type { GroupRecoveryPoll } from '../writer/recovery-state.ts';
import { cloneWriter, cloneWriterGroup, type Writer, type WriterGroup } from '../writer/writer.ts';

/**
 * The truncation range goes to the control plane first, then to the segments: a recovery that follows
 * upon this one then knows of every range that any segment may have acted on (protocol choice).
 */
export function persistTruncationRange(writer: Mutable<Writer>, effects: Effect[]): void {
  const { id, boot } = writer;
  const recovery = requireRecoveryState(writer);
  if (recovery.range === null || hasMutation(writer.settings.mutations, 'no-truncation')) {
    writer.recovery = { ...recovery, isRangeRecorded: true };
    sendTruncateRequests(writer, effects);
    return;
  }
  const tails = requireRecoveredPoints(writer).groups.map(({ tail }) => tail);
  const message: RecordTruncationRequest = {
    type: 'RECORD_RANGE',
    instance: id,
    boot,
    range: recovery.range,
    tails,
  };
  effects.push(
    send(CONTROL_PLANE_ID, message),
    arm('recovery', RECOVERY_RETRY_US, signal('RECOVERY_AGAIN')),
  );
}

/** The range is on record: every segment may hear of it. */
export function onTruncationRecorded(
  writer: Writer,
  { message }: Delivery<RecordTruncationResponse>,
): RuleResult<Writer> {
  if (message.epoch !== writer.epoch) return [writer, []];
  const recovery = requireRecoveryState(writer);
  const range = message.ranges.find(({ epoch }) => epoch === writer.epoch) ?? recovery.range;
  const next = cloneWriter(writer);
  next.ranges = message.ranges;
  next.recovery = { ...recovery, range, isRangeRecorded: true };
  const effects: Effect[] = [];
  sendTruncateRequests(next, effects);
  return [next, effects];
}

function sendTruncateRequests(writer: Writer, effects: Effect[]): void {
  const { polls } = requireRecoveryState(writer);
  polls.forEach(({ truncated }, id) => {
    const group = writer.groups.at(id);
    if (group === undefined) return;
    const { epochs, members } = group;
    const message: TruncateRequest = { type: 'TRUNCATE', group: id, epochs, ranges: writer.ranges };
    for (const member of members)
      if (!truncated.includes(member)) effects.push(send(member, message));
  });
  effects.push(arm('recovery', RECOVERY_RETRY_US, signal('RECOVERY_AGAIN')));
}

/** Retries the members that have not confirmed, unless a membership change has made the others a write quorum. */
export function retryTruncation(
  writer: Writer,
  _: Delivery<Signal<'RECOVERY_AGAIN'>>,
): RuleResult<Writer> {
  if (recountsQuorumsOnRetry(writer) && isTruncatedOnQuorum(writer))
    return [writer, [signalTruncationDone()]];
  const effects: Effect[] = [];
  const next = cloneWriter(writer);
  if (requireRecoveryState(writer).isRangeRecorded) sendTruncateRequests(next, effects);
  else persistTruncationRange(next, effects);
  return [next, effects];
}

/**
 * A segment has the new epoch and the range on record. With a write quorum of every group no older
 * writer can make anything durable, whoever answered the recovery read (SIGMOD'18 §2.4).
 */
export function onTruncateResponse(
  writer: Writer,
  delivery: Delivery<TruncateResponse>,
): RuleResult<Writer> {
  const next = applyTruncateResponse(writer, delivery.message);
  if (next === null) return [writer, []];
  return [next, isTruncatedOnQuorum(next) ? [signalTruncationDone()] : []];
}

const signalTruncationDone = (): Effect => arm('phase', 0, signal('TRUNCATION_DONE'));

const isTruncatedOnQuorum = (writer: Writer): boolean =>
  requireRecoveryState(writer).polls.every(({ truncated: members }, id) => {
    const group = writer.groups.at(id);
    return (
      group === undefined ||
      isWriteQuorum(group, (memberIndex) =>
        members.some((member) => member === group.members[memberIndex]),
      )
    );
  });

/** What a segment's word adds to what is known; null when it is of another epoch. */
export function applyTruncateResponse(
  writer: Writer,
  { segment, group: id, epochs, scl }: TruncateResponse,
): Writer | null {
  const recovery = requireRecoveryState(writer);
  const group = writer.groups.at(id);
  const before = recovery.polls[id];
  if (group === undefined || before === undefined || epochs.volume !== writer.epoch) return null;
  const { responses, truncated: confirmed } = before;
  const after: GroupRecoveryPoll = {
    responses,
    truncated: confirmed.includes(segment) ? confirmed : [...confirmed, segment],
  };
  const next = cloneWriter(writer);
  next.groups = writer.groups.with(id, advanceMemberScl(group, segment, scl));
  next.recovery = { ...recovery, polls: recovery.polls.with(id, after) };
  return next;
}

/** The group as known once a member has said how far it is complete. */
export function advanceMemberScl(group: WriterGroup, segment: SegmentId, scl: number): WriterGroup {
  const memberIndex = group.members.indexOf(segment);
  const { points } = group;
  if (memberIndex < 0 || (points.scl[memberIndex] ?? 0) >= scl) return group;
  const next = cloneWriterGroup(group);
  next.points = {
    scl: points.scl.with(memberIndex, scl),
    pgcl: points.pgcl,
    tail: points.tail,
    recordAcks: [],
  };
  return next;
}
