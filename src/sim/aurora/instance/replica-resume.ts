import { emptyCache } from '../../database/pages/page-cache.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { arm, type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { FallenBehindMessage, StreamResumedMessage } from '../messages/messages.ts';
import type { PartitionedInstancesMessage } from '../messages/messages-reads.ts';
import { note } from '../notes/note.ts';
import type { ReplicaRule } from '../replica/replica.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { abortReplicaTransactions } from '../replica/replica-abort.ts';
import { announceOpen, replayMissedStream } from '../replica/replica-stream.ts';
import { abortedSessions } from '../replica/replica-transactions.ts';
import type { Instance } from './instance.ts';
import { restartInstance } from './instance-lifecycle.ts';
import { withSurvivingCache } from './surviving-cache.ts';

const FELL_BEHIND_ERROR =
  'The replica fell too far behind the writer and is restarting. Run the statement again.';

/**
 * Replays the missed part of the redo stream, so that the replica keeps its buffer cache. Open
 * transactions are aborted unless the writer has retained what their read views need.
 */
export const onStreamResumed: ReplicaRule<StreamResumedMessage> = (replica, { message, atUs }) => {
  const effects: Effect[] = [disarm('attach')];
  const next = cloneReplica(replica);
  if (!message.held) next.sessions = abortedSessions(replica, 'stream-gap');
  const missed = message.parts.filter(({ sequence }) => sequence > replica.sequence);
  effects.push(
    note({
      type: 'stream-resumed',
      replica: replica.id,
      parts: missed.length,
      records: missed.reduce((sum, { records }) => sum + records.length, 0),
    }),
    ...announceOpen(replica),
  );
  replayMissedStream(next, missed, message, atUs, effects);
  return [next, effects];
};

/** No notice can reach a partitioned replica, so it sets a timer to restart itself (protocol choice). */
export const onReplicaPartitioned: ReplicaRule<PartitionedInstancesMessage> = (
  replica,
  { message },
) => {
  const { id, epoch, settings } = replica;
  if (!message.instances.includes(id)) return [replica, [disarm('cut-off')]];
  const lagUs = settings.replicaBehindUs;
  const notice: FallenBehindMessage = { type: 'FALLEN_BEHIND', epoch, lagUs };
  return [replica, settings.detection.on ? [arm('cut-off', lagUs, notice)] : []];
};

/** Restarts the engine of a replica that has fallen too far behind to catch up. */
export function restartLaggingReplica(
  replica: Replica,
  { message }: Delivery<FallenBehindMessage>,
): RuleResult<Instance> {
  const [stopped, clientEffects] = abortReplicaTransactions(replica, FELL_BEHIND_ERROR);
  const next = cloneReplica(stopped);
  next.cache = emptyCache(replica.cache.capacity);
  next.queue = AppendLog.empty();
  next.arrivals = AppendLog.empty();
  next.outOfOrder = [];
  next.feedbackArmed = false;
  const { lagUs } = message;
  const limitUs = replica.settings.replicaBehindUs;
  const [restarted, bootEffects] = restartInstance(withSurvivingCache(next, replica));
  return [
    restarted,
    [
      disarm('*'),
      note({ type: 'fallen-behind', replica: replica.id, lagUs, limitUs }),
      ...clientEffects,
      ...bootEffects,
    ],
  ];
}
