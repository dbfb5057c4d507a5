import { arm, type Effect, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { WriteAckMessage, WriteBatchMessage } from '../messages/messages.ts';
import type { TruncateResponse } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import {
  armRecoveryRetry,
  recountsQuorumsOnRetry,
  requireRecoveredPoints,
} from '../writer/recovery.ts';
import type { WriterRule } from '../writer/writer.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { advanceMemberScl, applyTruncateResponse } from './recovery-truncate.ts';

/**
 * Copies the surviving records to a write quorum of their group before the writer serves queries. A
 * surviving record may exist on only one segment, so a client could otherwise see it and then lose
 * it in the next failure (protocol choice; the 2018 paper rebuilds segments when a group has no
 * write quorum, §2.4).
 */
export const startReReplication: WriterRule<Signal<'TRUNCATION_DONE'>> = (writer) => {
  const { id, epoch } = writer;
  const effects: Effect[] = [note({ type: 'recovery', instance: id, phase: 'completing', epoch })];
  if (isReplicatedToQuorum(writer)) effects.push(signalCompleted());
  else sendSurvivingRecords(writer, effects);
  return [writer, effects];
};

const signalCompleted = (): Effect => arm('phase', 0, signal('COMPLETED'));

const isReplicatedToQuorum = (writer: Writer): boolean =>
  hasMutation(writer.settings.mutations, 'no-completion-before-opening') ||
  [...writer.groups].every(({ quorum, points }) =>
    satisfiesQuorum(quorum, (member) => (points.scl[member] ?? 0) >= points.tail),
  );

/**
 * Sends the surviving records to every segment that is not known to have them. Gossip fills in any
 * older records.
 */
function sendSurvivingRecords(writer: Writer, effects: Effect[]): void {
  const recovered = requireRecoveredPoints(writer);
  for (const { id, members, epochs, points } of writer.groups) {
    const write: WriteBatchMessage = {
      type: 'WRITE',
      group: id,
      batch: 0,
      records: recovered.groups[id]?.surviving ?? [],
      epochs,
      ranges: writer.ranges,
      vdl: recovered.floor,
      vdlAtUs: 0,
      pgmrpl: 0,
      allCompleteTo: 0,
    };
    members.forEach((member, memberIndex) => {
      if ((points.scl[memberIndex] ?? 0) < points.tail) effects.push(send(member, write));
    });
  }
  effects.push(armRecoveryRetry());
}

/** Resends the surviving records to the segments that are not yet known to be complete. */
export const retryReReplication: WriterRule<Signal<'RECOVERY_AGAIN'>> = (writer) => {
  if (recountsQuorumsOnRetry(writer) && isReplicatedToQuorum(writer))
    return [writer, [signalCompleted()]];
  const effects: Effect[] = [];
  sendSurvivingRecords(writer, effects);
  return [writer, effects];
};

/**
 * Updates a segment's SCL from its ack, and ends the phase once every group is complete on a write
 * quorum.
 */
export const onReReplicationAck: WriterRule<WriteAckMessage> = (writer, { message }) => {
  const group = writer.groups.at(message.group);
  if (group === undefined || message.epochs.volume !== writer.epoch) return [writer, []];
  const next = cloneWriter(writer);
  next.groups = writer.groups.with(
    message.group,
    advanceMemberScl(group, message.segment, message.scl),
  );
  return [next, isReplicatedToQuorum(next) ? [signalCompleted()] : []];
};

/**
 * Handles a truncation response that arrives during re-replication. Like an ack, it reports the
 * segment's SCL.
 */
export const onLateTruncateResponse: WriterRule<TruncateResponse> = (writer, { message }) => {
  const next = applyTruncateResponse(writer, message);
  return next === null
    ? [writer, []]
    : [next, isReplicatedToQuorum(next) ? [signalCompleted()] : []];
};
