import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type {
  GossipFillMessage,
  RedoStreamMessage,
  WriteAckMessage,
  WriteBatchMessage,
} from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, SessionId, TxnId } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';

/** What a transaction left behind in a run. */
export interface TransactionFootprint {
  readonly txn: TxnId;
  readonly lsns: ReadonlySet<Lsn>;
  /** The newest record of the transaction in each protection group that it touches. */
  readonly lastLsnByGroup: ReadonlyMap<GroupId, Lsn>;
  /** What has to be durable before it may be answered. */
  readonly commitLsn: Lsn;
  readonly session: SessionId | null;
  /** Numbers of the events it begins and is answered with; null while it is not answered. */
  readonly firstEvent: number;
  readonly replyEvent: number | null;
}

/** A note about one transaction, and the number of the event that it was made in. */
type NumberedNote = { readonly count: number; readonly note: AuroraNote };

/** The traces of a transaction; null when it wrote nothing in these events. */
export function findTransactionFootprint(
  txn: TxnId,
  events: readonly AuroraEvent[],
): TransactionFootprint | null {
  const txnNotes = events.flatMap(({ count, notes }): readonly NumberedNote[] =>
    notes.filter((note) => 'txn' in note && note.txn === txn).map((note) => ({ count, note })),
  );
  const first = txnNotes.find(({ note }) => START_NOTE_TYPES.includes(note.type));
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
    lastLsnByGroup: new Map(records.map(({ group, lsn }) => [group, lsn])),
    commitLsn: queued?.lsn ?? newest,
    session: 'session' in first.note ? first.note.session : null,
    firstEvent: first.count,
    replyEvent: returned?.count ?? null,
  };
}

const START_NOTE_TYPES: readonly string[] = ['transaction-begun', 'mtr-closed'];

/** The orders of the messages that a transaction's way consists of. */
export function transactionMessageIds(
  footprint: TransactionFootprint,
  events: readonly AuroraEvent[],
): ReadonlySet<number> {
  const collector = new MessageCollector(footprint);
  for (const event of events) collector.read(event);
  return collector.messageIds;
}

/** Reads the events of a run in order and keeps the messages of one transaction. */
class MessageCollector {
  readonly messageIds = new Set<number>();
  readonly #footprint: TransactionFootprint;
  readonly #completeSegments = new Set<string>();
  readonly #notifiedReplicas = new Set<string>();
  /** The newest statement on the connection: only the next event says whether it begins something. */
  #requestIds: readonly number[] = [];

  constructor(footprint: TransactionFootprint) {
    this.#footprint = footprint;
  }

  read({ count, envelope, sent }: AuroraEvent): void {
    const { firstEvent, replyEvent } = this.#footprint;
    const isOpen = count >= firstEvent && count <= (replyEvent ?? count);
    this.#trackRequest(envelope, isOpen);
    if (count === firstEvent) this.#onTransactionStart(envelope);
    for (const each of sent) {
      const replied = isOpen && this.#isReply(each);
      if (replied || this.#belongsToTransaction(each, envelope)) this.messageIds.add(each.order);
      // Whoever told how far it is complete was answered with what it lacked.
      if (each.type === 'GOSSIP_FILL' && this.messageIds.has(each.order))
        this.messageIds.add(envelope.order);
    }
  }

  #trackRequest({ type, message, order }: AuroraEnvelope, isOpen: boolean): void {
    const { session } = this.#footprint;
    if ((type !== 'QUERY' && type !== 'FORWARD') || session === null || message.session !== session)
      return;
    this.#requestIds = type === 'QUERY' ? [order] : [...this.#requestIds, order];
    if (isOpen) this.messageIds.add(order);
  }

  #onTransactionStart({ type, order }: AuroraEnvelope): void {
    if (type === 'RAW') this.messageIds.add(order);
    for (const requestId of this.#requestIds) this.messageIds.add(requestId);
  }

  #isReply({ type, message }: AuroraEnvelope): boolean {
    if (type === 'FORWARDED') return message.session === this.#footprint.session;
    if (type !== 'REPLY') return false;
    const { session, txn } = this.#footprint;
    return message.commit?.txn === txn || (session !== null && message.session === session);
  }

  #belongsToTransaction(envelope: AuroraEnvelope, cause: AuroraEnvelope): boolean {
    switch (envelope.type) {
      case 'WRITE':
      case 'GOSSIP_FILL':
        return this.#carriesRecords(envelope);
      case 'STREAM':
        // Both, when one message carries the records and tells that they are durable.
        return [this.#carriesRecords(envelope), this.#announcesDurability(envelope)].includes(true);
      case 'ACK':
        return this.#acknowledges(envelope);
      case 'REPLY':
        return cause.type === 'FORWARDED' && this.messageIds.has(cause.order);
      case 'REFUSED':
        return this.messageIds.has(cause.order);
      default:
        return false;
    }
  }

  #carriesRecords({
    message,
  }: Envelope<WriteBatchMessage | RedoStreamMessage | GossipFillMessage>): boolean {
    return message.records.some(({ lsn }) => this.#footprint.lsns.has(lsn));
  }

  /** The first message to a replica that makes the transaction visible there. */
  #announcesDurability({ message, to, lost }: Envelope<RedoStreamMessage>): boolean {
    if (message.vdl < this.#footprint.commitLsn || this.#notifiedReplicas.has(to)) return false;
    if (lost === null) this.#notifiedReplicas.add(to);
    return true;
  }

  /** Whether it says something new about the transaction's records. */
  #acknowledges({ message, lost }: Envelope<WriteAckMessage>): boolean {
    const { group, segment, scl, got } = message;
    const tail = this.#footprint.lastLsnByGroup.get(group);
    if (tail === undefined) return false;
    const covers = scl >= tail && !this.#completeSegments.has(segment);
    // One that is lost tells nobody: the next one is still news.
    if (covers && lost === null) this.#completeSegments.add(segment);
    return covers || got.some((lsn) => this.#footprint.lsns.has(lsn));
  }
}
