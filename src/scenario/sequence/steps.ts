import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { isInstanceId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { type Arrow, arrowKindOf, spanText } from './arrows.ts';
import type { Traces } from './ownership.ts';

/** One piece of the diagram, in the order of time. */
export type DiagramStep = { readonly atUs: Micros } & (
  | { readonly kind: 'arrow'; readonly arrow: Arrow }
  /** One batch on its way to all copies at once. */
  | { readonly kind: 'fan'; readonly group: GroupId; readonly arrows: readonly Arrow[] }
  | { readonly kind: 'note'; readonly over: string; readonly text: string }
  | { readonly kind: 'durable'; readonly over: string; readonly vdl: Lsn }
  | { readonly kind: 'wait'; readonly over: string; readonly on: boolean }
);

/** Which part of what happened is to be drawn. */
export interface DiagramPart {
  readonly traces: Traces | null;
  /** Orders of the messages wanted; null for all. */
  readonly owned: ReadonlySet<number> | null;
  /** Kinds of messages that are left out, unless they were lost. */
  readonly without: ReadonlySet<FlightKind>;
}

const UNHEARD = 'not accepted by the receiver';
type PlaceOf = (id: string) => string;

/** Arrows between machines, as they are chosen. */
class Chooser {
  readonly #choice: DiagramPart;
  readonly #placeOf: PlaceOf;
  readonly #unheard: ReadonlySet<number>;
  #shed = 0;

  constructor(choice: DiagramPart, placeOf: PlaceOf, events: readonly AuroraEvent[]) {
    this.#choice = choice;
    this.#placeOf = placeOf;
    const refused = events.filter(({ accepted }) => !accepted);
    this.#unheard = new Set(refused.map(({ envelope }) => envelope.order));
  }

  /** Messages of the kinds that are left out. */
  get shed(): number {
    return this.#shed;
  }

  /** The arrow of a message, if it is wanted, with what its receiver made of it. */
  arrowOf(envelope: AuroraEnvelope, notes: readonly AuroraNote[] = []): Arrow | null {
    const { owned, without } = this.#choice;
    if (envelope.timer !== null || envelope.from === 'outside') return null;
    const kind = arrowKindOf(envelope);
    if (kind === null || (owned !== null && !owned.has(envelope.order))) return null;
    const from = this.#placeOf(envelope.from);
    const to = this.#placeOf(envelope.to);
    if (from === to) return null;
    const lost = envelope.lost ?? (this.#unheard.has(envelope.order) ? UNHEARD : null);
    if (lost === null && without.has(kind)) {
      this.#shed += 1;
      return null;
    }
    const acked = notes.find((note) => note.type === 'acked') ?? null;
    return { envelope, from, to, kind, lost, acked };
  }
}

/** What is drawn of a run, and how many messages are not because of their kind. */
export interface Steps {
  readonly steps: readonly DiagramStep[];
  readonly shed: number;
}

/**
 * The steps of a diagram. Redo stands where it is sent, because it leaves for all copies at once;
 * everything else stands where it arrives, so that a quorum is complete when its last arrow is drawn.
 */
export function stepsOf(
  events: readonly AuroraEvent[],
  choice: DiagramPart,
  placeOf: PlaceOf,
): Steps {
  const chooser = new Chooser(choice, placeOf, events);
  const { traces } = choice;
  const steps: DiagramStep[] = [];
  for (const event of events) {
    const { timeUs: atUs, envelope, notes } = event;
    const arrow = envelope.type === 'WRITE' ? null : chooser.arrowOf(envelope, notes);
    if (arrow !== null) steps.push({ kind: 'arrow', atUs, arrow });
    const over = placeOf(envelope.to);
    for (const note of notes) {
      const step = noteStep(note, traces, atUs, over);
      if (step !== null) steps.push(step);
    }
    steps.push(...fans(event, chooser, atUs));
  }
  return { steps, shed: chooser.shed };
}

function noteStep(
  note: AuroraNote,
  traces: Traces | null,
  atUs: Micros,
  over: string,
): DiagramStep | null {
  if (note.type === 'vdl')
    return isCrossed(note, traces) ? { kind: 'durable', atUs, over, vdl: note.to } : null;
  return traces === null ? faultStep(note, atUs) : transactionStep(note, traces, atUs, over);
}

const isCrossed = ({ from, to }: NoteOf<'vdl'>, traces: Traces | null): boolean =>
  traces === null || (from < traces.commitLsn && traces.commitLsn <= to);

/** Redo for one group goes to its members together. */
function fans({ sent }: AuroraEvent, chooser: Chooser, atUs: Micros): readonly DiagramStep[] {
  const groups = new Map<GroupId, Arrow[]>();
  for (const envelope of sent) {
    if (envelope.type !== 'WRITE') continue;
    const arrow = chooser.arrowOf(envelope);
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
  traces: Traces,
  atUs: Micros,
  over: string,
): DiagramStep | null {
  if (!('txn' in note) || note.txn !== traces.txn) return null;
  switch (note.type) {
    case 'mtr-closed': {
      const text = `logs redo ${spanText(note.records.map(({ lsn }) => lsn))}`;
      return note.records.length === 0 ? null : { kind: 'note', atUs, over, text };
    }
    case 'commit-queued':
      return traces.replyEvent === null ? null : { kind: 'wait', atUs, over, on: true };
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
