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

/**
 * The pseudo-node that receives messages that were lost in the network or rejected by their
 * receiver.
 */
const DROPPED_PSEUDO_NODE = 'dropped';

/** One line of an event's description, worded as in the app's event list. */
export interface EventDescription {
  readonly sentence: string;
  readonly why: string;
  /** The duration of the operation that ended at this event, or 0 if it was instantaneous. */
  readonly tookUs: Micros;
}

/** A simulation event, attributed to the node on which it occurred. */
export interface NodeEvent {
  readonly event: AuroraEvent;
  readonly node: string;
  readonly lines: readonly EventDescription[];
  /** The message from another node that triggered the event, or null if there was none. */
  readonly received: AuroraEnvelope | null;
  /** The messages that the event sent to other nodes, including any that are later lost. */
  readonly sent: readonly AuroraEnvelope[];
}

/**
 * Yields the events from `fromUs` onward that belong in a per-node trace: those that emit a note,
 * or that send or receive a message between nodes. `writer` is the instance that is the writer at
 * the first of `events`.
 */
export function* toNodeEvents(
  events: Iterable<AuroraEvent>,
  { config }: Scenario,
  fromUs: Micros = 0,
  writer: ActorId = INITIAL_WRITER_ID,
): Generator<NodeEvent> {
  const nodeOf = (id: ActorId): string => nodeOfActor(config, id);
  const crossesNetwork = ({ from, to }: AuroraEnvelope): boolean =>
    from !== OUTSIDE && nodeOf(from) !== nodeOf(to);
  const lookups: Omit<NarrationLookups, 'writer'> = {
    hostOf: (segment) => hostOfSegment(config, segment),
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

/** The sender of the user's interventions. It is not a node. */
const OUTSIDE = 'outside';

/**
 * Adds each note's duration to its description. `descriptions` has one entry per note, in order,
 * and may start with an extra entry that describes the message's delivery.
 */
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
