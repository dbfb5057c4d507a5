import { arm, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type {
  RecordTruncationRequest,
  RecordTruncationResponse,
  TruncateRequest,
  TruncateResponse,
} from '../messages/recovery-messages.ts';
import { hasMutation } from '../settings/mutations.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import { CONTROL_PLANE_ID, type SegmentId } from '../volume/topology.ts';
import {
  armRecoveryRetry,
  everyGroupSatisfies,
  recountsQuorumsOnRetry,
  requireRecoveredPoints,
  requireRecoveryState,
} from '../writer/recovery.ts';
import type { GroupRecoveryPoll } from '../writer/recovery-state.ts';
import type { WriterRule } from '../writer/writer.ts';
import { cloneWriter, cloneWriterGroup, type Writer, type WriterGroup } from '../writer/writer.ts';

/**
 * Records the truncation range with the control plane before any segment receives it. This
 * guarantees that a later recovery finds every range that a segment may have applied (protocol
 * choice).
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
  effects.push(send(CONTROL_PLANE_ID, message), armRecoveryRetry());
}

/** Sends the truncation range to the segments once the control plane has recorded it. */
export const onTruncationRecorded: WriterRule<RecordTruncationResponse> = (writer, { message }) => {
  if (message.epoch !== writer.epoch) return [writer, []];
  const recovery = requireRecoveryState(writer);
  const range = message.ranges.find(({ epoch }) => epoch === writer.epoch) ?? recovery.range;
  const next = cloneWriter(writer);
  next.ranges = message.ranges;
  next.recovery = { ...recovery, range, isRangeRecorded: true };
  const effects: Effect[] = [];
  sendTruncateRequests(next, effects);
  return [next, effects];
};

function sendTruncateRequests(writer: Writer, effects: Effect[]): void {
  const { polls } = requireRecoveryState(writer);
  [...polls].forEach(({ truncated }, id) => {
    const group = writer.groups.at(id);
    if (group === undefined) return;
    const { epochs, members } = group;
    const message: TruncateRequest = { type: 'TRUNCATE', group: id, epochs, ranges: writer.ranges };
    for (const member of members)
      if (!truncated.includes(member)) effects.push(send(member, message));
  });
  effects.push(armRecoveryRetry());
}

/**
 * Retries the segments that have not confirmed the truncation. If a membership change has turned
 * the existing confirmations into a write quorum, it ends the phase instead.
 */
export const retryTruncation: WriterRule<Signal<'RECOVERY_AGAIN'>> = (writer) => {
  if (recountsQuorumsOnRetry(writer) && isTruncatedOnQuorum(writer))
    return [writer, [signalTruncationDone()]];
  const effects: Effect[] = [];
  const next = cloneWriter(writer);
  if (requireRecoveryState(writer).isRangeRecorded) sendTruncateRequests(next, effects);
  else persistTruncationRange(next, effects);
  return [next, effects];
};

/**
 * Handles a segment's confirmation that it recorded the new epoch and the truncation range. Once a
 * write quorum of every group has confirmed, an older writer cannot make anything durable, no
 * matter which segments responded to the recovery read (SIGMOD'18 §2.4).
 */
export const onTruncateResponse: WriterRule<TruncateResponse> = (writer, delivery) => {
  const next = applyTruncateResponse(writer, delivery.message);
  if (next === null) return [writer, []];
  return [next, isTruncatedOnQuorum(next) ? [signalTruncationDone()] : []];
};

const signalTruncationDone = (): Effect => arm('phase', 0, signal('TRUNCATION_DONE'));

const isTruncatedOnQuorum = (writer: Writer): boolean =>
  everyGroupSatisfies(
    writer,
    requireRecoveryState(writer).polls,
    ({ quorum, members }, { truncated }) =>
      satisfiesQuorum(quorum, (index) => truncated.some((member) => member === members[index])),
  );

/**
 * Returns the writer with the segment's confirmation and SCL recorded, or null if the response is
 * from another epoch.
 */
export function applyTruncateResponse(
  writer: Writer,
  { segment, group: id, epochs, scl }: TruncateResponse,
): Writer | null {
  const recovery = requireRecoveryState(writer);
  const group = writer.groups.at(id);
  const before = recovery.polls.at(id);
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

/** Returns the group with the segment's SCL raised to `scl`. A lower value is ignored. */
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
