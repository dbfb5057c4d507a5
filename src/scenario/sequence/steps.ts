import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { isInstanceId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { arrowKindOf, formatLsnSpan, type MessageArrow } from './arrows.ts';
import type { TransactionFootprint } from './transaction-messages.ts';

/** One piece of the diagram, in the order of time. */
export type DiagramStep = { readonly atUs: Micros } & (
  | { readonly kind: 'arrow'; readonly arrow: MessageArrow }
  /** One batch on its way to all copies at once. */
  | { readonly kind: 'fan'; readonly group: GroupId; readonly arrows: readonly MessageArrow[] }
  | { readonly kind: 'note'; readonly over: string; readonly text: string }
  | { readonly kind: 'durable'; readonly over: string; readonly vdl: Lsn }
  | { readonly kind: 'wait'; readonly over: string; readonly on: boolean }
);

/** Which part of what happened is to be drawn. */
export interface DiagramFilter {
  readonly footprint: TransactionFootprint | null;
  /** Orders of the messages wanted; null for all. */
  readonly messageIds: ReadonlySet<number> | null;
  /** Kinds of messages that are left out, unless they were lost. */
  readonly omittedKinds: ReadonlySet<FlightKind>;
}

const NOT_ACCEPTED_REASON = 'not accepted by the receiver';
type NodeLookup = (id: string) => string;

/** Arrows between machines, as they are chosen. */
class ArrowSelector {
  readonly #filter: DiagramFilter;
  readonly #nodeOf: NodeLookup;
  readonly #rejectedIds: ReadonlySet<number>;
  #omittedCount = 0;

  constructor(filter: DiagramFilter, nodeOf: NodeLookup, events: readonly AuroraEvent[]) {
    this.#filter = filter;
    this.#nodeOf = nodeOf;
    const refused = events.filter(({ accepted }) => !accepted);
    this.#rejectedIds = new Set(refused.map(({ envelope }) => envelope.order));
  }

  /** Messages of the kinds that are left out. */
  get omittedCount(): number {
    return this.#omittedCount;
  }

  /** The arrow of a message, if it is wanted, with what its receiver made of it. */
  arrowOf(envelope: AuroraEnvelope, notes: readonly AuroraNote[] = []): MessageArrow | null {
    const { messageIds, omittedKinds } = this.#filter;
    if (envelope.timer !== null || envelope.from === 'outside') return null;
    const kind = arrowKindOf(envelope);
    if (kind === null || (messageIds !== null && !messageIds.has(envelope.order))) return null;
    const from = this.#nodeOf(envelope.from);
    const to = this.#nodeOf(envelope.to);
    if (from === to) return null;
    const lossReason =
      envelope.lost ?? (this.#rejectedIds.has(envelope.order) ? NOT_ACCEPTED_REASON : null);
    if (lossReason === null && omittedKinds.has(kind)) {
      this.#omittedCount += 1;
      return null;
    }
    const ackNote = notes.find((note) => note.type === 'acked') ?? null;
    return { envelope, from, to, kind, lossReason, ackNote };
  }
}

/** What is drawn of a run, and how many messages are not because of their kind. */
export interface DiagramSteps {
  readonly steps: readonly DiagramStep[];
  readonly omittedCount: number;
}

/**
 * The steps of a diagram. Redo stands where it is sent, because it leaves for all copies at once;
 * everything else stands where it arrives, so that a quorum is complete when its last arrow is drawn.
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

/** Redo for one group goes to its members together. */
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
  return [...groups].flatMap(([group, arrows]): readonly DiagramStep[] => {
    const [arrow] = arrows;
    if (arrow === undefined) return [];
    return arrows.length === 1
      ? [{ kind: 'arrow', atUs, arrow }]
      : [{ kind: 'fan', atUs, group, arrows }];
  });
}

/** What the transaction itself does between its messages. */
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

/** What breaks and mends, in a stretch of time. */
function faultStep(note: AuroraNote, atUs: Micros): DiagramStep | null {
  if (note.type === 'node')
    return { kind: 'note', atUs, over: note.host, text: STATE_LABELS[note.state] ?? note.state };
  if (note.type === 'instance' && isInstanceId(note.instance))
    return { kind: 'note', atUs, over: note.instance, text: note.state };
  return null;
}
