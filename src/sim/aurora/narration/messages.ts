import { messageName } from '../../../text/message-names.ts';
import type { AuroraEnvelope, AuroraEvent } from '../aurora-happening.ts';
import type { LsnRange } from '../volume/record.ts';
import { CONTROL, RESTORED, type SegmentId } from '../volume/topology.ts';
import type { Level } from './beats.ts';
import { nameIn } from './name-in.ts';
import { completeRefs } from './refs.ts';
import { type PublishedRule, RULES } from './rules.ts';
import type { Lookups, NarrationLine, Refs } from './told.ts';
import { clip, LONGEST, lsnRange } from './words.ts';

/** Messages that a paper describes. How all others came about is this program's own. */
const PUBLISHED: Readonly<Record<string, PublishedRule>> = {
  WRITE: RULES.onlyLog,
  ACK: RULES.groupDurable,
  READ_PAGE: RULES.oneSegment,
  PAGE: RULES.readPoint,
  GOSSIP: RULES.gossip,
  GOSSIP_FILL: RULES.gossip,
  STREAM: RULES.streamToReplicas,
  FEEDBACK: RULES.collect,
  HEARTBEAT: RULES.failover,
};

const isSegment = (actor: string): actor is SegmentId => actor.includes('/');

/** An actor by its name on screen: a segment's messages travel to and from its host. */
const nameOf = (actor: string, { hostOf, writer }: Lookups): string =>
  actor === CONTROL
    ? 'Control plane'
    : clip(isSegment(actor) ? hostOf(actor) : nameIn(actor, writer), 12);

/**
 * What became of the message itself: lost, refused, or arrived with nothing to report. Null when the
 * notes of the event say it all.
 */
export function narrateMessage(event: AuroraEvent, lookups: Lookups): NarrationLine | null {
  const { envelope, accepted, notes } = event;
  const what = clip(whatOf(envelope), 38);
  const from = nameOf(envelope.from, lookups);
  const to = nameOf(envelope.to, lookups);
  if (envelope.lost !== null) {
    const why = `It never arrives: ${envelope.lost}.`;
    return messageLine(
      envelope,
      lookups,
      'beat',
      `Network drops the ${what} from ${from} to ${to}`,
      why,
    );
  }
  if (!accepted && envelope.timer === null && envelope.from !== 'outside') {
    const why = `${to} does not accept this message in its current state.`;
    return messageLine(envelope, lookups, 'event', `${to} ignores the ${what} from ${from}`, why);
  }
  if (notes.length > 0) return null;
  if (envelope.type === 'INTERVENTION')
    return messageLine(
      envelope,
      lookups,
      'trace',
      'The user acts on the cluster',
      'The next events show the effects.',
    );
  const isTimer = envelope.timer !== null;
  const arrives =
    envelope.from === 'outside'
      ? `${to} receives a command: ${what}`
      : `${to} receives the ${what} from ${from}`;
  const sentence = isTimer ? `Timer fires on ${to}: ${what}` : arrives;
  const why = isTimer ? 'It set this timer earlier.' : 'The message causes no notable change.';
  return messageLine(envelope, lookups, 'trace', clip(sentence, LONGEST), why);
}

/** A message's name, with the records it carries: "redo batch (LSNs 1040–1042)". */
function whatOf(envelope: AuroraEnvelope): string {
  // RESTORE restarts a node, but it also carries the backup to a restored volume.
  const isBackup = envelope.type === 'RESTORE' && envelope.to === RESTORED;
  const name = isBackup ? 'backup data' : messageName(envelope.type);
  const [records] = recordsIn(envelope);
  return records === undefined ? name : `${name} (${lsnRange(records.first, records.last)})`;
}

function recordsIn({ message }: AuroraEnvelope): readonly LsnRange[] {
  const records = 'records' in message ? message.records : undefined;
  const first = records?.[0]?.lsn;
  const last = records?.[records.length - 1]?.lsn;
  return first === undefined || last === undefined ? [] : [{ first, last }];
}

function refsOf(envelope: AuroraEnvelope): Partial<Refs> {
  const actors = [envelope.from, envelope.to];
  return {
    segments: actors.filter(isSegment),
    hosts: actors.filter((actor) => /^[ABC]\d+$/.test(actor)),
    instances: actors.filter((actor) => /^[WR]\d*$/.test(actor)),
    lsns: recordsIn(envelope),
  };
}

function messageLine(
  envelope: AuroraEnvelope,
  at: Lookups,
  level: Level,
  sentence: string,
  why: string,
): NarrationLine {
  const published = envelope.lost === null ? PUBLISHED[envelope.type] : RULES.messages;
  const { text, source } = published ?? RULES.ownWay;
  return {
    beat: level === 'beat' ? 'lost' : null,
    level,
    minor: false,
    glyph: level === 'trace' ? 'node' : 'fail',
    sentence,
    why,
    rule: text,
    source,
    refs: completeRefs(refsOf(envelope), at),
  };
}
