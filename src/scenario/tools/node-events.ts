import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { narrateEvent } from '../../sim/aurora/narration/narrate.ts';
import type { NarrationLine, NarrationLookups } from '../../sim/aurora/narration/narration-line.ts';
import { findNewWriter } from '../../sim/aurora/narration/writer-change.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { hostOfSegment, INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import { groupOf } from '../../sim/database/pages/layout.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { Scenario } from '../run.ts';
import { nodeOfActor } from '../sequence/participants.ts';

/** Where messages end that the network lost, or that their receiver did not take. */
const DROPPED_PSEUDO_NODE = 'dropped';

/** A fact as the event list tells it. */
export interface EventDescription {
  readonly sentence: string;
  readonly why: string;
  /** How long it took, up to now; 0 for what takes no time. */
  readonly tookUs: Micros;
}

/** One event of the run, as the machine would log it that it happened on. */
export interface NodeEvent {
  readonly event: AuroraEvent;
  readonly node: string;
  readonly lines: readonly EventDescription[];
  /** The message from another machine that arrived with it; null when none did. */
  readonly received: AuroraEnvelope | null;
  /** Messages to other machines that left in consequence, those that get lost included. */
  readonly sent: readonly AuroraEnvelope[];
}

/**
 * What there is to tell of a run to somebody who watches its machines, from a time on: every report of a rule,
 * and every message between two of them. `writer` is who writes as the first of the events begins.
 */
export function* toNodeEvents(
  events: Iterable<AuroraEvent>,
  { config }: Scenario,
  fromUs: Micros = 0,
  writer: ActorId = INITIAL_WRITER_ID,
): Generator<NodeEvent> {
  const nodeOf = (id: ActorId): string => nodeOfActor(config.hostsPerZone, id);
  const crossesNetwork = ({ from, to }: AuroraEnvelope): boolean =>
    from !== OUTSIDE && nodeOf(from) !== nodeOf(to);
  const lookups: Omit<NarrationLookups, 'writer'> = {
    hostOf: (segment) => hostOfSegment(config.hostsPerZone, segment),
    groupOf: (page) => groupOf(config, page),
  };
  let currentWriter = writer;
  for (const event of events) {
    const { timeUs, envelope, accepted, notes } = event;
    const received = crossesNetwork(envelope) ? envelope : null;
    const sent = event.sent.filter(crossesNetwork);
    if (timeUs >= fromUs && (received !== null || sent.length > 0 || notes.length > 0)) {
      const node = received !== null && !accepted ? DROPPED_PSEUDO_NODE : nodeOf(envelope.to);
      const descriptions = narrateEvent(event, { ...lookups, writer: currentWriter });
      yield { event, node, lines: withDurations(descriptions, notes), received, sent };
    }
    currentWriter = findNewWriter(event) ?? currentWriter;
  }
}

/** Whoever intervenes; what is done from there has no sender among the machines. */
const OUTSIDE = 'outside';

/** Each note has its sentence, in order; before them there may be one about the message. */
function withDurations(
  descriptions: readonly NarrationLine[],
  notes: AuroraEvent['notes'],
): readonly EventDescription[] {
  const offset = descriptions.length - notes.length;
  return descriptions.map(({ sentence, why }, i) => {
    const note = notes[i - offset];
    return { sentence, why, tookUs: note === undefined ? 0 : noteDurationUs(note) };
  });
}

function noteDurationUs(note: AuroraNote): Micros {
  if ('waitedUs' in note) return note.waitedUs;
  if ('tookUs' in note) return note.tookUs;
  return 'diskUs' in note ? note.diskUs : 0;
}
