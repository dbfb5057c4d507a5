import type { Lsn } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import { type Delivery, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type {
  FallenBehindMessage,
  RedoStreamMessage,
  ReplicaAttachRequest,
  StreamResumedMessage,
} from '../messages/messages.ts';
import { cloneWriter, type ReplicaLink, type Writer } from './writer.ts';

/**
 * Retains a redo stream message until all replicas have acknowledged it, like a TCP send buffer.
 * Messages are not retained for a replica that has been behind for longer than `replicaBehindUs`,
 * which must restart instead.
 */
export function retainStreamMessage(
  writer: Mutable<Writer>,
  part: RedoStreamMessage,
  atUs: Micros,
): void {
  const parts = writer.streamParts.push(part);
  const confirmed = minConfirmedSequence(writer, part.sequence, atUs);
  writer.streamParts = parts.drop(parts.firstIndex(({ sequence }) => sequence > confirmed));
}

function minConfirmedSequence(
  { replicas, settings }: Writer,
  newest: number,
  atUs: Micros,
): number {
  let lowest = newest;
  for (const link of replicas)
    if (streamLagUs(link, atUs) <= settings.replicaBehindUs)
      lowest = Math.min(lowest, link.sequence);
  return lowest;
}

/** Returns how long the replica has left part of the redo stream unacknowledged. */
const streamLagUs = ({ silentSinceUs }: ReplicaLink, atUs: Micros): Micros =>
  silentSinceUs === null ? 0 : atUs - silentSinceUs;

/** Returns the replicas that have been behind for longer than the limit. */
export const findFallenBehind = ({ replicas, settings }: Writer, atUs: Micros) =>
  replicas
    .map((link) => ({ id: link.id, lagUs: streamLagUs(link, atUs) }))
    .filter(({ lagUs }) => lagUs > settings.replicaBehindUs);

/**
 * Handles a replica's request to resume the redo stream after a gap. The writer resends the missing
 * messages, and the replica keeps its cache. A replica that has been behind for longer than the
 * limit is instructed to restart.
 *
 * Returns null if the replica must attach from scratch: its cache is empty, the missing messages
 * have been discarded, or it was following another writer.
 */
export function tryResumeStream(
  writer: Writer,
  { message, atUs }: Delivery<ReplicaAttachRequest>,
): RuleResult<Writer> | null {
  const { replica: id, sequence, epoch } = message;
  const link = writer.replicas.find((each) => each.id === id);
  if (link === undefined || sequence === null || epoch !== writer.epoch) return null;
  const lagUs = streamLagUs(link, atUs);
  if (lagUs > writer.settings.replicaBehindUs) {
    const behind: FallenBehindMessage = { type: 'FALLEN_BEHIND', epoch: writer.epoch, lagUs };
    return [writer, [send(id, behind)]];
  }
  const [first] = writer.streamParts.slice(0, 1);
  if (sequence < writer.sequence && (first === undefined || first.sequence > sequence + 1))
    return null;
  return resendMissedParts(writer, link, sequence);
}

function resendMissedParts(
  writer: Writer,
  link: ReplicaLink,
  sequence: number,
): RuleResult<Writer> {
  const { streamParts, volume, vdlAtUs } = writer;
  const resumed: StreamResumedMessage = {
    type: 'RESUMED',
    epoch: writer.epoch,
    parts: streamParts.slice(streamParts.firstIndex((part) => part.sequence > sequence)),
    vdl: volume.vdl,
    vdlAtUs,
    held: link.attached,
  };
  const next = cloneWriter(writer);
  // The replica keeps its read point if it stayed attached, and otherwise starts at the VDL.
  const reattached = attachedLink(
    link.id,
    link.attached ? link.readPoint : volume.vdl,
    link.sequence,
  );
  next.replicas = writer.replicas.map((each) => (each === link ? reattached : each));
  return [next, [send(link.id, resumed)]];
}

export const attachedLink = (id: ActorId, readPoint: Lsn, sequence: number): ReplicaLink => ({
  id,
  readPoint,
  sequence,
  silentSinceUs: null,
  attached: true,
});
