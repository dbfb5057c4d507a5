import { messageDisplayName } from '../../../text/message-names.ts';
import type { AuroraEnvelope, AuroraEvent } from '../aurora-event.ts';
import { isSegment } from '../cluster/cluster.ts';
import type { LsnRange } from '../volume/record.ts';
import { CONTROL_PLANE_ID, RESTORED_INSTANCE_ID } from '../volume/topology.ts';
import { actorDisplayName } from './actor-name.ts';
import { formatLsnRange, MAX_SENTENCE_LENGTH, toTruncatedLine } from './format.ts';
import type { NarrationLevel } from './key-events.ts';
import type { NarrationLine, NarrationLookups, NarrationRefs } from './narration-line.ts';
import { expandNarrationRefs } from './refs.ts';
import { PUBLISHED_RULES, type PublishedRule } from './rules.ts';

/**
 * The published rule for each message type that the papers describe. All other messages are the
 * simulator's own design.
 */
const RULE_BY_MESSAGE_TYPE: Readonly<Record<string, PublishedRule>> = {
  WRITE: PUBLISHED_RULES.redoOnly,
  ACK: PUBLISHED_RULES.groupDurable,
  READ_PAGE: PUBLISHED_RULES.oneSegment,
  PAGE: PUBLISHED_RULES.readPoint,
  GOSSIP: PUBLISHED_RULES.gossip,
  GOSSIP_FILL: PUBLISHED_RULES.gossip,
  STREAM: PUBLISHED_RULES.streamToReplicas,
  FEEDBACK: PUBLISHED_RULES.collect,
  HEARTBEAT: PUBLISHED_RULES.failover,
};

/**
 * Returns an actor's display name, shortened to fit a sentence. A segment is named after its
 * storage node.
 */
const shortActorName = (actor: string, { hostOf, writer }: NarrationLookups): string =>
  actor === CONTROL_PLANE_ID
    ? 'Control plane'
    : toTruncatedLine(isSegment(actor) ? hostOf(actor) : actorDisplayName(actor, writer), 12);

/**
 * Narrates the delivery of the event's message: dropped, ignored, or received with no notable
 * effect. Returns null if the event's notes already describe what happened.
 */
export function narrateMessage(
  event: AuroraEvent,
  lookups: NarrationLookups,
): NarrationLine | null {
  const line = (level: NarrationLevel, sentence: string, why: string) =>
    messageLine(event.envelope, lookups, level, sentence, why);
  const { envelope, accepted, notes } = event;
  const label = toTruncatedLine(messageLabel(envelope), 38);
  const from = shortActorName(envelope.from, lookups);
  const to = shortActorName(envelope.to, lookups);
  if (envelope.lost !== null) {
    const why = `It never arrives: ${envelope.lost}.`;
    return line('beat', `Network drops the ${label} from ${from} to ${to}`, why);
  }
  if (!accepted && envelope.timer === null && envelope.from !== 'outside') {
    const why = `${to} does not accept this message in its current state.`;
    return line('event', `${to} ignores the ${label} from ${from}`, why);
  }
  if (notes.length > 0) return null;
  if (envelope.type === 'INTERVENTION')
    return envelope.message.intervention.act.op === 'reserve-row'
      ? line('trace', 'The simulator reserves a row', 'The workload must not overwrite the word.')
      : line('trace', 'The user acts on the cluster', 'The next events show the effects.');
  const isTimer = envelope.timer !== null;
  const arrivalText =
    envelope.from === 'outside'
      ? `${to} receives a command: ${label}`
      : `${to} receives the ${label} from ${from}`;
  const sentence = isTimer ? `Timer fires on ${to}: ${label}` : arrivalText;
  const why = isTimer ? 'It set this timer earlier.' : 'The message causes no notable change.';
  return line('trace', toTruncatedLine(sentence, MAX_SENTENCE_LENGTH), why);
}

/**
 * Returns a message's display name and the LSNs that it carries, such as "redo batch (LSNs
 * 1040–1042)".
 */
function messageLabel(envelope: AuroraEnvelope): string {
  // The `RESTORE` type has two uses: restarting a node, and carrying backup data to a restored
  // volume.
  const isBackup = envelope.type === 'RESTORE' && envelope.to === RESTORED_INSTANCE_ID;
  const name = isBackup ? 'backup data' : messageDisplayName(envelope.type);
  const [records] = lsnRangesOf(envelope);
  return records === undefined ? name : `${name} (${formatLsnRange(records.first, records.last)})`;
}

function lsnRangesOf({ message }: AuroraEnvelope): readonly LsnRange[] {
  const records = 'records' in message ? message.records : undefined;
  const first = records?.[0]?.lsn;
  const last = records?.[records.length - 1]?.lsn;
  return first === undefined || last === undefined ? [] : [{ first, last }];
}

function refsOf(envelope: AuroraEnvelope): Partial<NarrationRefs> {
  const actors = [envelope.from, envelope.to];
  return {
    segments: actors.filter(isSegment),
    hosts: actors.filter((actor) => /^[ABC]\d+$/.test(actor)),
    instances: actors.filter((actor) => /^[WR]\d*$/.test(actor)),
    lsns: lsnRangesOf(envelope),
  };
}

function messageLine(
  envelope: AuroraEnvelope,
  lookups: NarrationLookups,
  level: NarrationLevel,
  sentence: string,
  why: string,
): NarrationLine {
  const published =
    envelope.lost === null ? RULE_BY_MESSAGE_TYPE[envelope.type] : PUBLISHED_RULES.messages;
  const { text, source } = published ?? PUBLISHED_RULES.simulatorDesign;
  return {
    beat: level === 'beat' ? 'lost' : null,
    level,
    minor: false,
    glyph: level === 'trace' ? 'node' : 'fail',
    sentence,
    why,
    rule: text,
    source,
    refs: expandNarrationRefs(refsOf(envelope), lookups),
  };
}
