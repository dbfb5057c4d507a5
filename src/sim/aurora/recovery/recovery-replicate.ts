import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { WriteAckMessage, WriteBatchMessage } from '../messages/messages.ts';
import type { TruncateResponse } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import {
  isWriteQuorum,
  RECOVERY_RETRY_US,
  recountsQuorumsOnRetry,
  requireRecoveredPoints,
} from '../writer/recovery.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { advanceMemberScl, applyTruncateResponse } from './recovery-truncate.ts';

/**
 * What survived may be on a single segment: shown to somebody and then lost with the next crash, it
 * would make the volume go back. So it is brought to a write quorum of its group before anybody is
 * served (protocol choice; the 2018 paper rebuilds segments when a group has no write quorum, §2.4).
 */
export function startReReplication(
  writer: Writer,
  _: Delivery<Signal<'TRUNCATION_DONE'>>,
): RuleResult<Writer> {
  const { id, epoch } = writer;
  const effects: Effect[] = [note({ type: 'recovery', instance: id, phase: 'completing', epoch })];
  if (isReplicatedToQuorum(writer)) effects.push(signalCompleted());
  else sendSurvivingRecords(writer, effects);
  return [writer, effects];
}

const signalCompleted = (): Effect => arm('phase', 0, signal('COMPLETED'));

const isReplicatedToQuorum = (writer: Writer): boolean =>
  hasMutation(writer.settings.mutations, 'no-completion-before-opening') ||
  [...writer.groups].every((group) =>
    isWriteQuorum(
      group,
      (memberIndex) => (group.points.scl[memberIndex] ?? 0) >= group.points.tail,
    ),
  );

/** Sends what survived to whoever is not known to have it; what is older, gossip brings. */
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
  effects.push(arm('recovery', RECOVERY_RETRY_US, signal('RECOVERY_AGAIN')));
}

/** Who is not known to be complete is sent it again. */
export function retryReReplication(
  writer: Writer,
  _: Delivery<Signal<'RECOVERY_AGAIN'>>,
): RuleResult<Writer> {
  if (recountsQuorumsOnRetry(writer) && isReplicatedToQuorum(writer))
    return [writer, [signalCompleted()]];
  const effects: Effect[] = [];
  sendSurvivingRecords(writer, effects);
  return [writer, effects];
}

/** A segment says how far it is complete now. */
export function onReReplicationAck(
  writer: Writer,
  { message }: Delivery<WriteAckMessage>,
): RuleResult<Writer> {
  const group = writer.groups.at(message.group);
  if (group === undefined || message.epochs.volume !== writer.epoch) return [writer, []];
  const next = cloneWriter(writer);
  next.groups = writer.groups.with(
    message.group,
    advanceMemberScl(group, message.segment, message.scl),
  );
  return [next, isReplicatedToQuorum(next) ? [signalCompleted()] : []];
}

/** A segment that confirms the truncation late says as well how far it is complete. */
export function onLateTruncateResponse(
  writer: Writer,
  { message }: Delivery<TruncateResponse>,
): RuleResult<Writer> {
  const next = applyTruncateResponse(writer, message);
  return next === null
    ? [writer, []]
    : [next, isReplicatedToQuorum(next) ? [signalCompleted()] : []];
}
