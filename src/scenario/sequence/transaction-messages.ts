import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type {
  GossipFillMessage,
  RedoStreamMessage,
  WriteAckMessage,
  WriteBatchMessage,
} from '../../sim/aurora/messages/messages.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, SessionId, TxnId } from '../../sim/database/ids.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';

/** The redo records, session and event range of one transaction in a run. */
export interface TransactionFootprint {
  readonly txn: TxnId;
  readonly lsns: ReadonlySet<Lsn>;
  /** The transaction's highest LSN in each protection group that it wrote to. */
  readonly lastLsnByGroup: ReadonlyMap<GroupId, Lsn>;
  /** The LSN that must be durable before the commit is acknowledged. */
  readonly commitLsn: Lsn;
  readonly session: SessionId | null;
  /**
   * The sequence number of the event that starts the transaction.
   *
   * `replyEvent` is the sequence number of the event that acknowledges the commit, or null if there
   * is none yet.
   */
  readonly firstEvent: number;
  readonly replyEvent: number | null;
}

/** Returns a transaction's footprint, or null if it wrote no redo in these events. */
export function findTransactionFootprint(
  txn: TxnId,
  events: readonly AuroraEvent[],
): TransactionFootprint | null {
  const txnNotes = events.flatMap(({ count, notes }) =>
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

/** Returns the `order` values of all envelopes that belong to a transaction. */
export function transactionMessageIds(
  footprint: TransactionFootprint,
  events: readonly AuroraEvent[],
): ReadonlySet<number> {
  const collector = new MessageCollector(footprint);
  for (const event of events) collector.read(event);
  return collector.messageIds;
}

/** Scans a run's events in order and collects the messages of one transaction. */
class MessageCollector {
  readonly messageIds = new Set<number>();
  readonly #footprint: TransactionFootprint;
  readonly #completeSegments = new Set<string>();
  readonly #notifiedReplicas = new Set<string>();
  /**
   * The messages of the session's latest statement. They are buffered because only a later event
   * shows whether the statement starts the transaction.
   */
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
      // Also include the gossip message that this fill responds to.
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
        // Call both checks without short-circuiting, because `announcesDurability` also records
        // that the replica was notified.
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

  /**
   * True if this redo stream message is the first to give its replica a VDL at or above the
   * transaction's commit LSN, which makes the transaction visible on that replica.
   */
  #announcesDurability({ message, to, lost }: Envelope<RedoStreamMessage>): boolean {
    if (message.vdl < this.#footprint.commitLsn || this.#notifiedReplicas.has(to)) return false;
    if (lost === null) this.#notifiedReplicas.add(to);
    return true;
  }

  /**
   * True if the ack lists one of the transaction's records, or is the segment's first ack whose SCL
   * covers them all.
   */
  #acknowledges({ message, lost }: Envelope<WriteAckMessage>): boolean {
    const { group, segment, scl, got } = message;
    const tail = this.#footprint.lastLsnByGroup.get(group);
    if (tail === undefined) return false;
    const covers = scl >= tail && !this.#completeSegments.has(segment);
    // A lost ack never reaches the writer, so the segment's next ack must be drawn too.
    if (covers && lost === null) this.#completeSegments.add(segment);
    return covers || got.some((lsn) => this.#footprint.lsns.has(lsn));
  }
}
