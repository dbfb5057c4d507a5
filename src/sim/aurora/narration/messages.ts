import { messageName } from '../../../text/message-names.ts';
import type { AuroraEvent, AuroraFlight } from '../aurora-happening.ts';
import type { LsnRange } from '../volume/record.ts';
import { CONTROL, RESTORED, type SegmentId } from '../volume/topology.ts';
import type { Level } from './beats.ts';
import { nameIn } from './name-in.ts';
import { completeRefs } from './refs.ts';
import { type PublishedRule, RULES } from './rules.ts';
import type { Lookups, Refs, Told } from './told.ts';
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
export function tellMessage(event: AuroraEvent, lookups: Lookups): Told | null {
  const { flight, accepted, notes } = event;
  const what = clip(whatOf(flight), 38);
  const from = nameOf(flight.from, lookups);
  const to = nameOf(flight.to, lookups);
  if (flight.lost !== null) {
    const why = `It never arrives: ${flight.lost}.`;
    return told(flight, lookups, 'beat', `Network drops the ${what} from ${from} to ${to}`, why);
  }
  if (!accepted && flight.timer === null && flight.from !== 'outside') {
    const why = `${to} does not accept this message in its current state.`;
    return told(flight, lookups, 'event', `${to} ignores the ${what} from ${from}`, why);
  }
  if (notes.length > 0) return null;
  if (flight.type === 'INTERVENTION')
    return told(
      flight,
      lookups,
      'trace',
      'The user acts on the cluster',
      'The next events show the effects.',
    );
  const own = flight.timer !== null;
  const arrives =
    flight.from === 'outside'
      ? `${to} receives a command: ${what}`
      : `${to} receives the ${what} from ${from}`;
  const sentence = own ? `Timer fires on ${to}: ${what}` : arrives;
  const why = own ? 'It set this timer earlier.' : 'The message causes no notable change.';
  return told(flight, lookups, 'trace', clip(sentence, LONGEST), why);
}

/** A message's name, with the records it carries: "redo batch (LSNs 1040–1042)". */
function whatOf(flight: AuroraFlight): string {
  // RESTORE restarts a node, but it also carries the backup to a restored volume.
  const isBackup = flight.type === 'RESTORE' && flight.to === RESTORED;
  const name = isBackup ? 'backup data' : messageName(flight.type);
  const [records] = recordsIn(flight);
  return records === undefined ? name : `${name} (${lsnRange(records.first, records.last)})`;
}

function recordsIn({ message }: AuroraFlight): readonly LsnRange[] {
  const records = 'records' in message ? message.records : undefined;
  const first = records?.[0]?.lsn;
  const last = records?.[records.length - 1]?.lsn;
  return first === undefined || last === undefined ? [] : [{ first, last }];
}

function refsOf(flight: AuroraFlight): Partial<Refs> {
  const actors = [flight.from, flight.to];
  return {
    segments: actors.filter(isSegment),
    hosts: actors.filter((actor) => /^[ABC]\d+$/.test(actor)),
    instances: actors.filter((actor) => /^[WR]\d*$/.test(actor)),
    lsns: recordsIn(flight),
  };
}

function told(
  flight: AuroraFlight,
  at: Lookups,
  level: Level,
  sentence: string,
  why: string,
): Told {
  const published = flight.lost === null ? PUBLISHED[flight.type] : RULES.messages;
  const { says, source } = published ?? RULES.ownWay;
  return {
    beat: level === 'beat' ? 'lost' : null,
    level,
    minor: false,
    glyph: level === 'trace' ? 'node' : 'fail',
    sentence,
    why,
    rule: says,
    source,
    refs: completeRefs(refsOf(flight), at),
  };
}
