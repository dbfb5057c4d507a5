import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type {
  GossipFillMessage,
  RedoStreamMessage,
  WriteAckMessage,
  WriteBatchMessage,
} from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, SessionId, TxnId } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/happening.ts';

/** What a transaction left behind in a run. */
export interface Traces {
  readonly txn: TxnId;
  readonly lsns: ReadonlySet<Lsn>;
  /** The newest record of the transaction in each protection group that it touches. */
  readonly tails: ReadonlyMap<GroupId, Lsn>;
  /** What has to be durable before it may be answered. */
  readonly commitLsn: Lsn;
  readonly session: SessionId | null;
  /** Numbers of the events it begins and is answered with; null while it is not answered. */
  readonly firstCount: number;
  readonly replyEvent: number | null;
}

/** A note about one transaction, and the number of the event that it was made in. */
type NumberedNote = { readonly count: number; readonly note: AuroraNote };

/** The traces of a transaction; null when it wrote nothing in these events. */
export function tracesOf(txn: TxnId, events: readonly AuroraEvent[]): Traces | null {
  const txnNotes = events.flatMap(({ count, notes }): readonly NumberedNote[] =>
    notes.filter((note) => 'txn' in note && note.txn === txn).map((note) => ({ count, note })),
  );
  const first = txnNotes.find(({ note }) => BEGINNINGS.includes(note.type));
  const records = txnNotes.flatMap(({ note }): readonly LogRecord[] =>
    note.type === 'mtr-closed' ? note.records : [],
  );
  const newest = records.at(-1)?.lsn;
  if (first === undefined || newest === undefined) return null;
  const queued = txnNotes.map(({ note }) => note).find((note) => note.type === 'commit-queued');
  const returned = txnNotes.find(({ note }) => note.type === 'commit-returned');
  return {
    txn,
    lsns: new Set(records.map(({ lsn }) => lsn)),
    tails: new Map(records.map(({ group, lsn }) => [group, lsn])),
    commitLsn: queued?.lsn ?? newest,
    session: 'session' in first.note ? first.note.session : null,
    firstCount: first.count,
    replyEvent: returned?.count ?? null,
  };
}

const BEGINNINGS: readonly string[] = ['transaction-begun', 'mtr-closed'];

/** The orders of the messages that a transaction's way consists of. */
export function messagesOf(traces: Traces, events: readonly AuroraEvent[]): ReadonlySet<number> {
  const owner = new Owner(traces);
  for (const event of events) owner.read(event);
  return owner.owned;
}

/** Reads the events of a run in order and keeps the messages of one transaction. */
class Owner {
  readonly owned = new Set<number>();
  readonly #traces: Traces;
  readonly #complete = new Set<string>();
  readonly #notifiedReplicas = new Set<string>();
  /** The newest statement on the connection: only the next event says whether it begins something. */
  #requestIds: readonly number[] = [];

  constructor(traces: Traces) {
    this.#traces = traces;
  }

  read({ count, envelope, sent }: AuroraEvent): void {
    const { firstCount, replyEvent } = this.#traces;
    const isOpen = count >= firstCount && count <= (replyEvent ?? count);
    this.#trackRequest(envelope, isOpen);
    if (count === firstCount) this.#begin(envelope);
    for (const each of sent) {
      const replied = isOpen && this.#isReply(each);
      if (replied || this.#isPart(each, envelope)) this.owned.add(each.order);
      // Whoever told how far it is complete was answered with what it lacked.
      if (each.type === 'GOSSIP_FILL' && this.owned.has(each.order)) this.owned.add(envelope.order);
    }
  }

  #trackRequest({ type, message, order }: AuroraEnvelope, isOpen: boolean): void {
    const { session } = this.#traces;
    if ((type !== 'QUERY' && type !== 'FORWARD') || session === null || message.session !== session)
      return;
    this.#requestIds = type === 'QUERY' ? [order] : [...this.#requestIds, order];
    if (isOpen) this.owned.add(order);
  }

  #begin({ type, order }: AuroraEnvelope): void {
    if (type === 'RAW') this.owned.add(order);
    for (const requestId of this.#requestIds) this.owned.add(requestId);
  }

  #isReply({ type, message }: AuroraEnvelope): boolean {
    if (type === 'FORWARDED') return message.session === this.#traces.session;
    if (type !== 'REPLY') return false;
    const { session, txn } = this.#traces;
    return message.commit?.txn === txn || (session !== null && message.session === session);
  }

  #isPart(envelope: AuroraEnvelope, cause: AuroraEnvelope): boolean {
    switch (envelope.type) {
      case 'WRITE':
      case 'GOSSIP_FILL':
        return this.#carries(envelope);
      case 'STREAM':
        // Both, when one message carries the records and tells that they are durable.
        return [this.#carries(envelope), this.#announcesDurability(envelope)].includes(true);
      case 'ACK':
        return this.#acknowledges(envelope);
      case 'REPLY':
        return cause.type === 'FORWARDED' && this.owned.has(cause.order);
      case 'REFUSED':
        return this.owned.has(cause.order);
      default:
        return false;
    }
  }

  #carries({
    message,
  }: Envelope<WriteBatchMessage | RedoStreamMessage | GossipFillMessage>): boolean {
    return message.records.some(({ lsn }) => this.#traces.lsns.has(lsn));
  }

  /** The first message to a replica that makes the transaction visible there. */
  #announcesDurability({ message, to, lost }: Envelope<RedoStreamMessage>): boolean {
    if (message.vdl < this.#traces.commitLsn || this.#notifiedReplicas.has(to)) return false;
    if (lost === null) this.#notifiedReplicas.add(to);
    return true;
  }

  /** Whether it says something new about the transaction's records. */
  #acknowledges({ message, lost }: Envelope<WriteAckMessage>): boolean {
    const { group, segment, scl, got } = message;
    const tail = this.#traces.tails.get(group);
    if (tail === undefined) return false;
    const covers = scl >= tail && !this.#complete.has(segment);
    // One that is lost tells nobody: the next one is still news.
    if (covers && lost === null) this.#complete.add(segment);
    return covers || got.some((lsn) => this.#traces.lsns.has(lsn));
  }
}
