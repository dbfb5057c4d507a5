import { send } from '../../engine/effect.ts';
import type {
  RecoveryReadRequest,
  RecoveryReadResponse,
  TruncateRequest,
  TruncateResponse,
} from '../messages/recovery-messages.ts';
import type { Segment, SegmentRule } from './segment.ts';
import { scheduleBackgroundWork } from './segment-background.ts';
import { withWriterEpochCheck } from './segment-epochs.ts';

/**
 * Replies to a recovering writer with the segment's state. The segment adopts the new epoch before
 * it replies, and rejects older epochs afterward (protocol choice). This ensures that the segment
 * cannot later acknowledge an old writer's record that is missing from the reply.
 */
export const onRecoveryReadRequest: SegmentRule<RecoveryReadRequest> = (segment, delivery) => {
  const { message, from } = delivery;
  return withWriterEpochCheck(segment, delivery, (next, effects) => {
    effects.push(send(from, buildRecoveryResponse(next, message.epochs, message.above)));
    return scheduleBackgroundWork(next, effects);
  });
};

function buildRecoveryResponse(
  segment: Segment,
  epochs: RecoveryReadRequest['epochs'],
  above: RecoveryReadRequest['above'],
): RecoveryReadResponse {
  const { id, group, scl, vdl, log, aboveGap } = segment;
  // The SCL can be below the VDL because of a gap. The records after that gap must be included,
  // because recovery counts them individually.
  const from = Math.min(above ?? vdl, vdl, scl);
  const first = log.firstIndex(({ lsn }) => lsn > from);
  return {
    type: 'RECOVERY_STATE',
    segment: id,
    group,
    epochs,
    scl,
    hint: vdl,
    tail: log.at(first)?.prevSegmentLsn ?? scl,
    records: [...log.slice(first), ...aboveGap.filter(({ lsn }) => lsn > from)],
  };
}

/**
 * Records a recovery's truncation range, drops the annulled records and confirms to the writer
 * (SIGMOD'18 §2.4).
 */
export const onTruncateRequest: SegmentRule<TruncateRequest> = (segment, delivery) => {
  return withWriterEpochCheck(segment, delivery, (next, effects) => {
    const { id, group, scl, epochs } = next;
    const response: TruncateResponse = { type: 'TRUNCATED', segment: id, group, epochs, scl };
    effects.push(send(delivery.from, response));
    return scheduleBackgroundWork(next, effects);
  });
};
