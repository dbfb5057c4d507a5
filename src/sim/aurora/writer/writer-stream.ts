import type { Lsn } from '../../database/ids.ts';
import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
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
import { retainStreamPart, tryResumeStream } from './stream-resume.ts';
import { cloneWriter, type ReplicaLink, type Writer } from './writer.ts';
import { onReadViewClosed } from './writer-wake.ts';

/** A replica that leaves the stream unanswered this long no longer holds back collection (protocol choice). */
const REPLICA_DETACH_TIMEOUT_US = 2_000_000;
/** Between two looks at replicas that have not said that they have everything (protocol choice). */
const PROBE_INTERVAL_US = 1_000_000;
/** Feedback comes every 100 ms while there is something to tell: so long a silence is odd. */
const FEEDBACK_TIMEOUT_US = 500_000;

/** Asks for the network's next turn, if there is anybody to tell (SIGMOD'18 §3.2). */
export function scheduleStreamSend(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.streamArmed || writer.replicas.length === 0) return;
  effects.push(arm('stream', { table: 'build' }, signal('SEND_STREAM')));
  writer.streamArmed = true;
}

/** Whole mini-transactions and the VDL go to every replica; nobody waits for them (SIGMOD'18 §3.3). */
export function sendStream(
  writer: Writer,
  { atUs }: Delivery<Signal<'SEND_STREAM'>>,
): RuleResult<Writer> {
  const replicas = writer.replicas.map((link) =>
    hasTimedOut(link, atUs) ? detachLink(link) : link,
  );
  const recipients = replicas.filter(({ attached }) => attached);
  const next = cloneWriter(writer);
  next.replicas = replicas;
  next.streamArmed = false;
  return sendStreamPart(next, recipients, atUs);
}

/** The next part of the stream, empty or not, to the replicas named. */
function sendStreamPart(
  writer: Mutable<Writer>,
  recipients: readonly ReplicaLink[],
  atUs: Micros,
): RuleResult<Writer> {
  const { outbox, volume, vdlAtUs, epoch } = writer;
  const sequence = writer.sequence + 1;
  const stream: RedoStreamMessage = {
    type: 'STREAM',
    epoch,
    sequence,
    records: outbox,
    vdl: volume.vdl,
    vdlAtUs,
    geometry: writer.geometryChanged ? geometryOf(writer) : null,
  };
  const effects: Effect[] = recipients.map(({ id }) => send(id, stream));
  effects.push(
    note({
      type: 'stream-sent',
      replicas: recipients.length,
      records: outbox.length,
      first: outbox[0]?.lsn ?? null,
      last: outbox[outbox.length - 1]?.lsn ?? null,
      vdl: volume.vdl,
    }),
  );
  if (!writer.probeArmed) effects.push(arm('probe', PROBE_INTERVAL_US, signal('PROBE')));
  writer.replicas = writer.replicas.map((link) =>
    link.silentSinceUs === null ? updateLink(link, link.readPoint, atUs) : link,
  );
  retainStreamPart(writer, stream, atUs);
  writer.outbox = [];
  writer.geometryChanged = false;
  writer.sequence = sequence;
  writer.probeArmed = true;
  return [writer, effects];
}

/** Arranges a look at the replicas, if none is due. */
export function scheduleReplicaProbe(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.probeArmed || writer.replicas.length === 0) return;
  effects.push(arm('probe', PROBE_INTERVAL_US, signal('PROBE')));
  writer.probeArmed = true;
}

/** A part of the stream to everybody, as a new writer's first is: who followed another attaches anew. */
export function streamToAllReplicas(
  writer: Mutable<Writer>,
  atUs: Micros,
  effects: readonly Effect[],
): RuleResult<Writer> {
  const [next, sent] = sendStreamPart(writer, writer.replicas, atUs);
  return [next, [...effects, ...sent]];
}

const hasTimedOut = ({ silentSinceUs }: ReplicaLink, atUs: Micros): boolean =>
  silentSinceUs !== null && atUs - silentSinceUs >= REPLICA_DETACH_TIMEOUT_US;

/** The link after word from its replica, or none. Written out, because this goes on all the time. */
const updateLink = (
  { id, sequence, attached, feedback }: ReplicaLink,
  readPoint: Lsn,
  silentSinceUs: Micros | null,
): ReplicaLink => ({ id, readPoint, sequence, silentSinceUs, attached, feedback });

const detachLink = (link: ReplicaLink): ReplicaLink => ({ ...link, attached: false });

/**
 * A replica that has not said for a while that it has everything may have lost the end of the stream:
 * one more part, sent to all and even to those given up, lets it see the gap (protocol choice).
 */
export function probeReplicas(
  writer: Writer,
  { atUs }: Delivery<Signal<'PROBE'>>,
): RuleResult<Writer> {
  const replicas = writer.replicas.map((link) =>
    hasTimedOut(link, atUs) ? detachLink(link) : link,
  );
  const next = cloneWriter(writer);
  next.probeArmed = false;
  next.replicas = replicas;
  // Who waits for undo to be emptied may wait for a read view on a replica that is gone: ask.
  const waiting = writer.db.waiting.length > 0;
  if (!waiting && replicas.every(({ silentSinceUs }) => silentSinceUs === null)) return [next, []];
  const isSilent = replicas.some(({ silentSinceUs }) =>
    silentSinceUs === null ? waiting : atUs - silentSinceUs >= FEEDBACK_TIMEOUT_US,
  );
  if (isSilent) {
    const [after, effects] = sendStreamPart(next, replicas, atUs);
    const allEffects: Effect[] = [...effects];
    onReadViewClosed(next, allEffects);
    return [after, allEffects];
  }
  next.probeArmed = true;
  return [next, [arm('probe', PROBE_INTERVAL_US, signal('PROBE'))]];
}

/** Since when a replica has lacked part of the stream, after it has said that it has this much. */
function nextSilentSinceUs(
  writer: Writer,
  link: ReplicaLink,
  sequence: number,
  atUs: Micros,
): Micros | null {
  if (sequence >= writer.sequence) return null;
  // One with an old read view goes on telling of that, also when it has missed the end of the stream.
  const isStuck =
    sequence <= link.sequence &&
    engineHasRule(writer.settings.engine, 'repeated feedback is silence');
  return isStuck ? (link.silentSinceUs ?? atUs) : atUs;
}

/** A replica says how old a version its reads may still need (SIGMOD'17 §4.2.3). */
export function onReplicaFeedback(
  writer: Writer,
  { message, atUs }: Delivery<ReplicaFeedbackMessage>,
): RuleResult<Writer> {
  const { replica, readPoint, sequence, lagUs } = message;
  const next = cloneWriter(writer);
  const feedback = { lagUs, sequence, atUs };
  next.replicas = writer.replicas.map((link) => {
    if (link.id !== replica) return link;
    // A detached replica's read point no longer counts, but its feedback still shows that it is alive.
    if (!link.attached)
      return engineHasRule(writer.settings.engine, 'replica status is probed')
        ? { ...link, feedback }
        : link;
    return {
      ...updateLink(
        link,
        Math.max(link.readPoint, readPoint),
        nextSilentSinceUs(writer, link, sequence, atUs),
      ),
      sequence: Math.max(link.sequence, sequence),
      feedback,
    };
  });
  const effects: Effect[] = [];
  onReadViewClosed(next, effects);
  return message.asks ? streamToAllReplicas(next, atUs, effects) : [next, effects];
}

/** A replica that missed part of the stream goes on where it was, if it can; otherwise it joins anew. */
export const onReplicaAttach = (
  writer: Writer,
  delivery: Delivery<ReplicaAttachRequest>,
): RuleResult<Writer> => tryResumeStream(writer, delivery) ?? attachAtVdl(writer, delivery);

/**
 * A replica joins at VDL: no data are copied (protocol choice of order: its read point is registered
 * before it learns VDL, so that nothing it may ask for is collected).
 */
function attachAtVdl(
  writer: Writer,
  { message }: Delivery<ReplicaAttachRequest>,
): RuleResult<Writer> {
  const { volume, groups, vdlAtUs, sequence, db, outbox, epoch, ranges } = writer;
  const link: ReplicaLink = {
    id: message.replica,
    readPoint: volume.vdl,
    sequence,
    silentSinceUs: null,
    attached: true,
  };
  const firstUnsentLsn = outbox[0]?.lsn ?? Number.MAX_SAFE_INTEGER;
  const sent = volume.pending.slice(0).filter(({ lsn }) => lsn < firstUnsentLsn);
  const includesDurable = engineHasRule(writer.settings.engine, 'caches outlive the writer');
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
}

/** What the writer still has of the log up to VDL, for caches that were current before. */
function retainedDurableRecords({
  recoveredRecords,
  streamParts,
  volume,
}: Writer): readonly LogRecord[] {
  const streamed = streamParts.slice(0).flatMap(({ records }) => records);
  return [...recoveredRecords, ...streamed.filter(({ lsn }) => lsn <= volume.vdl)];
}

/** The groups that the volume has got by growing, as replicas have to know them (SIGMOD'18 §4.1). */
function geometryOf({ groups, settings }: Writer): GeometryMessage {
  const { initialGroups, initialLsn: lsn } = settings;
  const appended: NewGroupSpec[] = [];
  for (let id = initialGroups; id < groups.length; id++) {
    const membership = groups.at(id)?.membership;
    if (membership !== undefined) appended.push({ membership, lsn });
  }
  return { type: 'GEOMETRY', epoch: groups.at(0)?.epochs.geometry ?? 1, groups: appended };
}
