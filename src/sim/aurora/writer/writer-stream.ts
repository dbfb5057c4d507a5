import { EMPTY, mapped } from '../../engine/containers/arrays.ts';
import { type ActorId, arm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type {
  RedoStreamMessage,
  ReplicaAttachRequest,
  ReplicaAttachResponse,
  ReplicaFeedbackMessage,
} from '../messages/messages.ts';
import type { GeometryMessage, NewGroupSpec } from '../messages/messages-growth.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { LogRecord } from '../volume/record.ts';
import { compareInstanceIds } from '../volume/topology.ts';
import { attachedLink, retainStreamMessage, tryResumeStream } from './stream-resume.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, type ReplicaLink, type Writer } from './writer.ts';
import { onReadViewClosed } from './writer-wake.ts';

/**
 * A replica that does not acknowledge the redo stream for this long is detached, so that it stops
 * blocking garbage collection (protocol choice).
 */
const REPLICA_DETACH_TIMEOUT_US = 2_000_000;
/**
 * The interval between checks of replicas that have not acknowledged the whole redo stream
 * (protocol choice).
 */
const PROBE_INTERVAL_US = 1_000_000;
/**
 * A replica that is silent for this long is probed. An active replica sends feedback every 100 ms.
 */
const FEEDBACK_TIMEOUT_US = 500_000;

/**
 * Schedules the next redo stream message, unless one is already scheduled or there are no replicas
 * (SIGMOD'18 §3.2).
 */
export function scheduleStreamSend(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.streamArmed || writer.replicas.length === 0) return;
  effects.push(arm('stream', { table: 'build' }, signal('SEND_STREAM')));
  writer.streamArmed = true;
}

/**
 * Sends complete mini-transactions and the VDL to every attached replica. Commits do not wait for
 * the replicas (SIGMOD'18 §3.3).
 */
export const sendStream: WriterRule<Signal<'SEND_STREAM'>> = (writer, { atUs }) => {
  const replicas = detachTimedOutLinks(writer.replicas, atUs);
  const recipients = replicas.filter(({ attached }) => attached);
  const next = cloneWriter(writer);
  next.replicas = replicas;
  next.streamArmed = false;
  return sendStreamMessage(next, recipients, atUs);
};

/** Sends the next redo stream message to `recipients`, even if it contains no records. */
function sendStreamMessage(
  writer: Mutable<Writer>,
  recipients: readonly ReplicaLink[],
  atUs: Micros,
): RuleResult<Writer> {
  const { outbox, volume, vdlAtUs, epoch } = writer;
  const sequence = writer.sequence + 1;
  const stream: Mutable<RedoStreamMessage> = {
    type: 'STREAM',
    epoch,
    sequence,
    records: outbox,
    vdl: volume.vdl,
    vdlAtUs,
    geometry: writer.geometryChanged ? geometryOf(writer) : null,
  };
  const evictor = findEvictor(writer, atUs);
  if (evictor) stream.evictor = evictor;
  const effects: Effect[] = mapped(recipients, ({ id }) => send(id, stream));
  effects.push(
    note({
      type: 'stream-sent',
      replicas: recipients.length,
      records: outbox.length,
      first: outbox[0]?.lsn ?? null,
      last: outbox.at(-1)?.lsn ?? null,
      vdl: volume.vdl,
    }),
  );
  if (!writer.probeArmed) effects.push(arm('probe', PROBE_INTERVAL_US, signal('PROBE')));
  writer.replicas = mapped(writer.replicas, (link) =>
    link.silentSinceUs === null ? markSilent(link, atUs) : link,
  );
  retainStreamMessage(writer, stream, atUs);
  writer.outbox = EMPTY;
  writer.geometryChanged = false;
  writer.sequence = sequence;
  writer.probeArmed = true;
  return [writer, effects];
}

/** Returns the lowest-numbered replica that responds, if several could evict pages on a timer. */
function findEvictor({ replicas, settings }: Writer, atUs: Micros): ActorId | undefined {
  if (replicas.length < 2 || !settings.replicaEvictsAfterUs) return;
  if (!engineHasRule(settings.engine, 'one replica evicts on a timer')) return;
  return replicas
    .filter((link) => link.attached && atUs - (link.silentSinceUs ?? atUs) < FEEDBACK_TIMEOUT_US)
    .map(({ id }) => id)
    .sort(compareInstanceIds)[0];
}

/** Schedules a check for unresponsive replicas, unless one is already scheduled. */
export function scheduleReplicaProbe(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.probeArmed || writer.replicas.length === 0) return;
  effects.push(arm('probe', PROBE_INTERVAL_US, signal('PROBE')));
  writer.probeArmed = true;
}

/**
 * Sends a redo stream message to all replicas, including detached ones. It serves as a liveness
 * probe, and a new writer uses it to make the previous writer's replicas reattach.
 */
export function streamToAllReplicas(
  writer: Mutable<Writer>,
  atUs: Micros,
  effects: readonly Effect[],
): RuleResult<Writer> {
  const [next, sent] = sendStreamMessage(writer, writer.replicas, atUs);
  return [next, [...effects, ...sent]];
}

const hasTimedOut = ({ silentSinceUs }: ReplicaLink, atUs: Micros): boolean =>
  silentSinceUs !== null && atUs - silentSinceUs >= REPLICA_DETACH_TIMEOUT_US;

/**
 * Returns the link with a new `silentSinceUs`. The fields are listed instead of spread because this
 * is a hot path.
 */
const markSilent = (
  { id, readPoint, sequence, attached, feedback }: ReplicaLink,
  silentSinceUs: Micros,
): ReplicaLink => ({ id, readPoint, sequence, silentSinceUs, attached, feedback });

const detachTimedOutLinks = (links: readonly ReplicaLink[], atUs: Micros): readonly ReplicaLink[] =>
  mapped(links, (link) => (hasTimedOut(link, atUs) ? { ...link, attached: false } : link));

/**
 * Probes replicas that have not acknowledged the whole redo stream for a while, because they may
 * have missed its end. One more stream message, sent even to detached replicas, lets them detect
 * the gap (protocol choice).
 */
export const probeReplicas: WriterRule<Signal<'PROBE'>> = (writer, { atUs }) => {
  const replicas = detachTimedOutLinks(writer.replicas, atUs);
  const next = cloneWriter(writer);
  next.probeArmed = false;
  next.replicas = replicas;
  // A session that waits for undo space may be blocked by a read view on a dead replica, so any
  // waiting session triggers a probe.
  const waiting = writer.db.waiting.length > 0;
  if (!waiting && replicas.every(({ silentSinceUs }) => silentSinceUs === null)) return [next, []];
  const isSilent = replicas.some(({ silentSinceUs }) =>
    silentSinceUs === null ? waiting : atUs - silentSinceUs >= FEEDBACK_TIMEOUT_US,
  );
  if (isSilent) {
    const effects = [...sendStreamMessage(next, replicas, atUs)[1]];
    onReadViewClosed(next, effects);
    return [next, effects];
  }
  next.probeArmed = true;
  return [next, [arm('probe', PROBE_INTERVAL_US, signal('PROBE'))]];
};

/**
 * Returns the link's next `silentSinceUs` after the replica acknowledges `sequence`, or null if the
 * replica has caught up.
 */
function nextSilentSinceUs(
  writer: Writer,
  link: ReplicaLink,
  sequence: number,
  atUs: Micros,
): Micros | null {
  if (sequence >= writer.sequence) return null;
  // A replica with an old read view keeps sending feedback even if it missed the end of the stream,
  // so feedback without progress does not reset the timeout.
  const isStuck =
    sequence <= link.sequence &&
    engineHasRule(writer.settings.engine, 'feedback without progress is ignored');
  return isStuck ? (link.silentSinceUs ?? atUs) : atUs;
}

/**
 * Handles a replica's feedback, which reports the oldest read point that the replica still needs
 * (SIGMOD'17 §4.2.3).
 */
export const onReplicaFeedback: WriterRule<ReplicaFeedbackMessage> = (
  writer,
  { message, atUs },
) => {
  const { replica, readPoint, sequence, lagUs, cpu } = message;
  const next = cloneWriter(writer);
  const feedback = { lagUs, cpu, sequence, atUs };
  next.replicas = mapped(writer.replicas, (link) => {
    if (link.id !== replica) return link;
    // A detached replica's read point is ignored, but its feedback still shows that it is alive.
    if (!link.attached)
      return engineHasRule(writer.settings.engine, 'replica status is probed')
        ? { ...link, feedback }
        : link;
    return {
      id: link.id,
      readPoint: Math.max(link.readPoint, readPoint),
      sequence: Math.max(link.sequence, sequence),
      silentSinceUs: nextSilentSinceUs(writer, link, sequence, atUs),
      attached: true,
      feedback,
    };
  });
  const effects: Effect[] = [];
  onReadViewClosed(next, effects);
  return message.asks ? streamToAllReplicas(next, atUs, effects) : [next, effects];
};

/**
 * Handles a replica's attach request. Resumes the redo stream where the replica left off if
 * possible, and otherwise attaches the replica at the VDL.
 */
export const onReplicaAttach: WriterRule<ReplicaAttachRequest> = (writer, delivery) =>
  tryResumeStream(writer, delivery) ?? attachAtVdl(writer, delivery);

/**
 * Attaches a replica at the current VDL, without copying any pages. The writer registers the
 * replica's read point before it sends the VDL, so that no page version the replica may request is
 * garbage collected (the order is a protocol choice).
 */
const attachAtVdl: WriterRule<ReplicaAttachRequest> = (writer, { message }) => {
  const { volume, groups, vdlAtUs, sequence, db, outbox, epoch, ranges } = writer;
  const link = attachedLink(message.replica, volume.vdl, sequence);
  const firstUnsentLsn = outbox[0]?.lsn ?? Number.MAX_SAFE_INTEGER;
  const sent = volume.pending.slice(0).filter(({ lsn }) => lsn < firstUnsentLsn);
  const includesDurable = engineHasRule(
    writer.settings.engine,
    'replica caches survive a failover',
  );
  const attached: ReplicaAttachResponse = {
    type: 'ATTACHED',
    epoch,
    ranges,
    sequence,
    vdl: volume.vdl,
    vdlAtUs,
    tails: [...groups].map(({ durableTail }) => durableTail),
    geometry: geometryOf(writer),
    history: db.history,
    records: includesDurable ? [...retainedDurableRecords(writer), ...sent] : sent,
  };
  const others = writer.replicas.filter(({ id }) => id !== link.id);
  const next = cloneWriter(writer);
  next.replicas = [...others, link];
  return [next, [send(link.id, attached)]];
};

/**
 * Returns the durable records that the writer still holds. A reattaching replica uses them to bring
 * its existing cache up to date.
 */
function retainedDurableRecords({
  recoveredRecords,
  streamParts,
  volume,
}: Writer): readonly LogRecord[] {
  const streamed = streamParts.slice(0).flatMap(({ records }) => records);
  return [...recoveredRecords, ...streamed.filter(({ lsn }) => lsn <= volume.vdl)];
}

/**
 * Builds the message that describes to replicas the groups added by volume growth (SIGMOD'18 §4.1).
 */
function geometryOf({ groups, settings }: Writer): GeometryMessage {
  const { initialGroups, initialLsn: lsn } = settings;
  const appended: NewGroupSpec[] = [];
  for (let id = initialGroups; id < groups.length; id++) {
    const membership = groups.at(id)?.membership;
    if (membership !== undefined) appended.push({ membership, lsn });
  }
  return { type: 'GEOMETRY', epoch: groups.at(0)?.epochs.geometry ?? 1, groups: appended };
}
