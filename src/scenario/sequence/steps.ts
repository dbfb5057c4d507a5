import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { isInstanceId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { arrowKindOf, formatLsnSpan, type MessageArrow } from './arrows.ts';
import type { TransactionFootprint } from './transaction-messages.ts';

export type DiagramStep = { readonly atUs: Micros } & (
  | { readonly kind: 'arrow'; readonly arrow: MessageArrow }
  /** One redo batch sent to the segments of a protection group in parallel. */
  | { readonly kind: 'fan'; readonly group: GroupId; readonly arrows: readonly MessageArrow[] }
  | { readonly kind: 'note'; readonly over: string; readonly text: string }
  | { readonly kind: 'durable'; readonly over: string; readonly vdl: Lsn }
  | { readonly kind: 'wait'; readonly over: string; readonly on: boolean }
);

export interface DiagramFilter {
  readonly footprint: TransactionFootprint | null;
  /** The `order` values of the envelopes to draw, or null to draw all of them. */
  readonly messageIds: ReadonlySet<number> | null;
  /** Message kinds to omit. Lost messages are drawn regardless. */
  readonly omittedKinds: readonly FlightKind[];
}

const NOT_ACCEPTED_REASON = 'not accepted by the receiver';
type NodeLookup = (id: string) => string;

/** Converts messages between nodes into arrows, applying a `DiagramFilter`. */
class ArrowSelector {
  readonly #filter: DiagramFilter;
  readonly #nodeOf: NodeLookup;
  /** Why messages had no effect. One that was dropped in flight was not yet lost when it was sent. */
  readonly #lossReasons: ReadonlyMap<number, string>;
  /** The number of messages skipped because their kind is in `omittedKinds`. */
  omittedCount = 0;

  constructor(filter: DiagramFilter, nodeOf: NodeLookup, events: readonly AuroraEvent[]) {
    this.#filter = filter;
    this.#nodeOf = nodeOf;
    const refused = events.filter(({ accepted }) => !accepted);
    this.#lossReasons = new Map(
      refused.map(({ envelope }) => [envelope.order, envelope.lost ?? NOT_ACCEPTED_REASON]),
    );
  }

  /**
   * Returns the arrow for a message, or null if it is filtered out. `notes` are the notes that the
   * receiver emitted while handling it.
   */
  arrowOf(envelope: AuroraEnvelope, notes: readonly AuroraNote[] = []): MessageArrow | null {
    const { messageIds, omittedKinds } = this.#filter;
    if (envelope.timer !== null || envelope.from === 'outside') return null;
    const kind = arrowKindOf(envelope);
    if (kind === null || (messageIds !== null && !messageIds.has(envelope.order))) return null;
    const from = this.#nodeOf(envelope.from);
    const to = this.#nodeOf(envelope.to);
    if (from === to) return null;
    const lossReason = envelope.lost ?? this.#lossReasons.get(envelope.order) ?? null;
    if (lossReason === null && omittedKinds.includes(kind)) {
      this.omittedCount += 1;
      return null;
    }
    const ackNote = notes.find((note) => note.type === 'acked') ?? null;
    return { envelope, from, to, kind, lossReason, ackNote };
  }
}

/** The steps to draw, and the number of messages omitted because of their kind. */
export interface DiagramSteps {
  readonly steps: readonly DiagramStep[];
  readonly omittedCount: number;
}

/**
 * Converts events into diagram steps. Redo is placed at its send time, because it goes to all
 * segments at once. Other messages are placed at their arrival time, so that a quorum is complete
 * exactly when its last ack is drawn.
 */
export function buildDiagramSteps(
  events: readonly AuroraEvent[],
  filter: DiagramFilter,
  nodeOf: NodeLookup,
): DiagramSteps {
  const selector = new ArrowSelector(filter, nodeOf, events);
  const { footprint } = filter;
  const steps: DiagramStep[] = [];
  for (const event of events) {
    const { timeUs: atUs, envelope, notes } = event;
    const arrow = envelope.type === 'WRITE' ? null : selector.arrowOf(envelope, notes);
    if (arrow !== null) steps.push({ kind: 'arrow', atUs, arrow });
    const over = nodeOf(envelope.to);
    for (const note of notes) {
      const step = noteStep(note, footprint, atUs, over);
      if (step !== null) steps.push(step);
    }
    steps.push(...fanOutSteps(event, selector, atUs));
  }
  return { steps, omittedCount: selector.omittedCount };
}

function noteStep(
  note: AuroraNote,
  footprint: TransactionFootprint | null,
  atUs: Micros,
  over: string,
): DiagramStep | null {
  if (note.type === 'vdl')
    return crossesCommitLsn(note, footprint) ? { kind: 'durable', atUs, over, vdl: note.to } : null;
  return footprint === null ? faultStep(note, atUs) : transactionStep(note, footprint, atUs, over);
}

const crossesCommitLsn = (
  { from, to }: NoteOf<'vdl'>,
  footprint: TransactionFootprint | null,
): boolean => footprint === null || (from < footprint.commitLsn && footprint.commitLsn <= to);

/** Groups the redo messages sent by an event into one step per protection group. */
function fanOutSteps(
  { sent }: AuroraEvent,
  selector: ArrowSelector,
  atUs: Micros,
): readonly DiagramStep[] {
  const groups = new Map<GroupId, MessageArrow[]>();
  for (const envelope of sent) {
    if (envelope.type !== 'WRITE') continue;
    const arrow = selector.arrowOf(envelope);
    if (arrow === null) continue;
    const { group } = envelope.message;
    const arrows = groups.get(group) ?? [];
    groups.set(group, [...arrows, arrow]);
  }
  return [...groups].map(([group, arrows]) =>
    arrows[0] && arrows.length === 1
      ? { kind: 'arrow', atUs, arrow: arrows[0] }
      : { kind: 'fan', atUs, group, arrows },
  );
}

/**
 * Returns the step for a transaction's own activity (logging redo or waiting for its commit), or
 * null for any other note.
 */
function transactionStep(
  note: AuroraNote,
  footprint: TransactionFootprint,
  atUs: Micros,
  over: string,
): DiagramStep | null {
  if (!('txn' in note) || note.txn !== footprint.txn) return null;
  switch (note.type) {
    case 'mtr-closed': {
      const text = `logs redo ${formatLsnSpan(note.records.map(({ lsn }) => lsn))}`;
      return note.records.length === 0 ? null : { kind: 'note', atUs, over, text };
    }
    case 'commit-queued':
      return footprint.replyEvent === null ? null : { kind: 'wait', atUs, over, on: true };
    case 'commit-returned':
      return { kind: 'wait', atUs, over, on: false };
    default:
      return null;
  }
}

/** States that are displayed under another name. */
const STATE_LABELS: Partial<Record<NoteOf<'node'>['state'], string>> = {
  lost: 'destroyed',
  isolated: 'partitioned',
  connected: 'reconnected',
};

/**
 * Returns a diagram note for a storage node or instance that changes state, such as by failing or
 * recovering. Used only in time-range diagrams.
 */
function faultStep(note: AuroraNote, atUs: Micros): DiagramStep | null {
  if (note.type === 'node')
    return { kind: 'note', atUs, over: note.host, text: STATE_LABELS[note.state] ?? note.state };
  if (note.type === 'instance' && isInstanceId(note.instance))
    return { kind: 'note', atUs, over: note.instance, text: note.state };
  return null;
}
