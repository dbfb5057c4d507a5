/**
 * Gives redo replay a cost, so that replica lag grows with the write rate (AWS documentation:
 * Replication). A replica still receives the stream at once, but applies it in order and only after
 * `replayCostUs` for each record.
 */

import type { Lsn } from '../../database/ids.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
import type { ReplicaRule } from '../replica/replica.ts';
import { cloneReplica } from '../replica/replica.ts';
import { applyDurableRedo, onRedoStream, scheduleFeedback } from '../replica/replica-stream.ts';

interface ReplayDoneTimer {
  readonly type: 'REPLAY_DONE';
  readonly epoch: number;
  readonly vdl: Lsn;
  readonly vdlAtUs: Micros;
}

/** Accepts a stream message, but holds back its VDL until its records have been paid for. */
export const onCostlyRedoStream: ReplicaRule<RedoStreamMessage> = (replica, delivery) => {
  const { message, atUs } = delivery;
  const costUs = replica.settings.deployment?.replayCostUs ?? 0;
  if (costUs === 0 || message.epoch < replica.epoch) return onRedoStream(replica, delivery);
  const { epoch, sequence, records, vdl, vdlAtUs } = message;
  const heldBack = { ...message, vdl: replica.writerVdl, vdlAtUs: replica.writerVdlAtUs };
  const [accepted, effects] = onRedoStream(replica, { ...delivery, message: heldBack });
  const next = cloneReplica(accepted);
  // A restart or a new attach empties the queue, and the discarded records take no more time.
  const backlogUs = Math.min(
    Math.max(0, replica.replayFreeUs - atUs),
    replica.queue.length * costUs,
  );
  next.replayFreeUs = atUs + backlogUs + records.length * costUs;
  const timer: ReplayDoneTimer = { type: 'REPLAY_DONE', epoch, vdl, vdlAtUs };
  return [next, [...effects, arm(`replay ${sequence}`, next.replayFreeUs - atUs, timer)]];
};

export const onReplayDone: ReplicaRule<ReplayDoneTimer> = (replica, { message, atUs }) => {
  if (message.epoch !== replica.epoch || message.vdl <= replica.writerVdl) return [replica, []];
  const effects: Effect[] = [];
  const next = cloneReplica(replica);
  next.writerVdl = message.vdl;
  next.writerVdlAtUs = message.vdlAtUs;
  applyDurableRedo(next, atUs, effects);
  scheduleFeedback(next, effects);
  return [next, effects];
};
