/**
 * Keeps one record per write, from a run's events. A transaction with several statements is one write.
 * The index only passes each note to the writes that it may concern, and `write-record.ts` applies it.
 */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { type Act, isWordUpdate } from '../../sim/aurora/intervention.ts';
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import { type Lsn, type SessionId, SYSTEM_TXN, type TxnId } from '../../sim/database/ids.ts';
import { clientOfSession } from '../../sim/database/statements/connections.ts';
import { isDdlStatement } from '../../sim/database/statements/definition.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { AppendLog } from '../../sim/engine/containers/append-log.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { lastSentOf, nothingSent } from '../events/reply-matcher.ts';
import { positionOf } from '../events/step.ts';
import {
  type IndexedWrite,
  isOpen,
  isOwnWrite,
  isUnfinished,
  keptWrites,
} from './indexed-write.ts';
import { LostCommitCounter } from './lost-commit-counter.ts';
import { newWriteProgress } from './write-progress.ts';
import {
  newWriteRecord,
  WRITE_STATEMENT_KINDS,
  type WriteRecord,
  withClientEvent,
  withNote,
} from './write-record.ts';

/** Holds the latest version of a record, so that several lists can share it. */
interface Slot {
  write: IndexedWrite;
}

/** Records are dropped in bulk, at least this many writes apart. */
const MIN_TRIM_COUNT = 16;
/** Stands for all protection groups together. */
const VOLUME = -1;

const lastLsnIn = ({ groups, records }: WriteRecord, group: GroupId): Lsn =>
  (group === VOLUME ? records.at(-1) : groups.find(({ id }) => id === group)?.lastLsn) ?? 0;

function addTo<Key>(lists: Map<Key, Slot[]>, key: Key, slot: Slot): void {
  const list = lists.get(key) ?? [];
  const at = list.lastIndexOf(slot);
  if (at >= 0) list.splice(at, 1);
  list.push(slot);
  lists.set(key, list);
}

export class WriteIndex {
  /** Remembers every confirmed commit of the run, also after its record has been dropped. */
  lostCommits = new LostCommitCounter();
  #changed = new Set<Slot>();
  #slots: Slot[] = [];
  #trimLength = 0;
  #nextId = 0;
  readonly #recentCount: number;
  /** The key has the instance too, because a replaced writer can use the new one's transaction IDs. */
  readonly #byTxn = new Map<string, Slot>();
  /** Each client's unfinished writes. */
  readonly #byClient = new Map<ActorId, Slot[]>();
  /** The writes since the last recovery, in the order of their last records in each group. */
  readonly #byGroup = new Map<GroupId, Slot[]>();
  #word: Statement | undefined;
  #lastAct: Act | undefined;

  /**
   * Of the workload's finished writes, at least the last `recentCount` are kept. If that is 0, only the
   * user's writes are followed to each copy and replica.
   */
  constructor(recentCount = 0) {
    this.#recentCount = recentCount;
  }

  /** The records in the order in which their writes began. */
  get all(): readonly IndexedWrite[] {
    return this.#slots.map(({ write }) => write);
  }

  /** The user's writes, whether typed or words, in the order in which they began. */
  get own(): readonly IndexedWrite[] {
    return this.all.filter(isOwnWrite);
  }

  /** The reader's latest word, once it has reached an instance. */
  get word(): IndexedWrite | undefined {
    return this.#word && this.find(this.#word);
  }

  get changed(): readonly IndexedWrite[] {
    return [...this.#changed].map(({ write }) => write);
  }

  /** Returns the write that a statement began. It has no record until it reaches an instance. */
  find(statement: Statement): IndexedWrite | undefined {
    return this.#slots.findLast(({ write }) => write.statement === statement)?.write;
  }

  findTxn(instance: ActorId, txn: TxnId): IndexedWrite | undefined {
    return this.#byTxn.get(`${instance} ${txn}`)?.write;
  }

  copy(): WriteIndex {
    const copy = new WriteIndex(this.#recentCount);
    copy.lostCommits = this.lostCommits.copy();
    copy.#nextId = this.#nextId;
    copy.#word = this.#word;
    copy.#lastAct = this.#lastAct;
    copy.#reset(keptWrites(this.all, this.#recentCount, this.#word));
    return copy;
  }

  read(event: AuroraEvent): void {
    const { message, from, to } = event.envelope;
    if (this.#changed.size > 0) this.#changed.clear();
    if (message.type === 'INTERVENTION') {
      const { act } = message.intervention;
      if (isWordUpdate(this.#lastAct, act)) this.#word = act.statements[0];
      this.#lastAct = act;
    }
    // A patched writer resends the queries that it has held to itself.
    if (message.type === 'QUERY' && from !== to) this.#readQuery(message, event);
    this.#readClient(event);
    this.lostCommits.read(event);
    for (const note of event.notes) this.#readNote(note, event);
  }

  #reset(writes: readonly IndexedWrite[]): void {
    for (const each of [this.#byTxn, this.#byClient, this.#byGroup]) each.clear();
    this.#slots = [];
    this.#trimLength = 2 * writes.length + MIN_TRIM_COUNT;
    for (const write of writes) {
      const slot = this.#add(write);
      if (write.txn !== null) this.#byTxn.set(`${write.instance} ${write.txn}`, slot);
      if (write.txn !== null && !write.isSuperseded) this.#fileByLsn(slot, write.logged);
    }
    for (const [group, slots] of this.#byGroup)
      slots.sort((a, b) => lastLsnIn(a.write, group) - lastLsnIn(b.write, group));
  }

  #add(write: IndexedWrite): Slot {
    const slot = { write };
    this.#slots.push(slot);
    if (write.session !== null && isUnfinished(write))
      addTo(this.#byClient, clientOfSession(write.session), slot);
    return slot;
  }

  #begin(record: WriteRecord): Slot {
    const empty = AppendLog.empty<never>();
    const id = this.#nextId++;
    return this.#add(
      Object.assign(record, { id, attempts: empty, milestones: empty, repliedAt: null }),
    );
  }

  #update(slot: Slot, write: IndexedWrite): void {
    if (write === slot.write) return;
    slot.write = write;
    this.#changed.add(slot);
  }

  #latestOf(session: SessionId | null): Slot | undefined {
    const slots = session === null ? undefined : this.#byClient.get(clientOfSession(session));
    return slots?.findLast(({ write }) => write.session === session);
  }

  #readQuery(query: QueryMessage, { envelope, timeUs, n, count }: AuroraEvent): void {
    if (this.#slots.length > this.#trimLength)
      this.#reset(keptWrites(this.all, this.#recentCount, this.#word));
    const { session, statement } = query;
    let slot = this.#latestOf(session);
    const isRetry = slot?.write.attempts.last?.query.text === query.text && !slot.write.reply;
    if (!slot || !(isRetry || isOpen(slot.write))) {
      if (!WRITE_STATEMENT_KINDS.includes(statement.kind) && !isDdlStatement(statement)) return;
      slot = this.#begin(newWriteRecord(query, envelope.to, envelope.sentUs));
    }
    const attempts = slot.write.attempts.push({ timeUs, n, count, query, sentUs: envelope.sentUs });
    const lastSent = isRetry ? slot.write.lastSent : lastSentOf(query, envelope.to);
    this.#update(slot, { ...slot.write, attempts, lastSent, reply: null, repliedAt: null });
  }

  #readClient(event: AuroraEvent): void {
    const { message, from, to } = event.envelope;
    if (message.type === 'REPLY' && message.session === null) {
      const slot = this.#byTxn.get(`${from} ${message.commit?.txn}`);
      if (slot) this.#update(slot, { ...slot.write, reply: message, repliedAt: positionOf(event) });
    }
    const slots = this.#byClient.get(to);
    if (!slots?.length) return;
    for (const slot of slots) {
      const write = withClientEvent(slot.write, event);
      if (write !== slot.write)
        this.#update(slot, write.reply ? { ...write, repliedAt: positionOf(event) } : write);
    }
    const unfinished = slots.filter(({ write }) => isUnfinished(write));
    this.#byClient.set(to, unfinished);
  }

  #readNote(note: AuroraNote, event: AuroraEvent): void {
    switch (note.type) {
      case 'mtr-closed':
        if (note.txn !== SYSTEM_TXN) this.#readRecords(note, event);
        break;
      case 'commit-queued':
      case 'commit-returned':
      case 'rolled-back':
        this.#apply(this.#byTxn.get(`${event.envelope.to} ${note.txn}`), note, event);
        break;
      case 'statement':
      case 'transaction-begun':
      case 'lock-wait':
      case 'statement-failed':
        this.#apply(this.#latestOf(note.session), note, event, true);
        break;
      case 'batch-sent':
        this.#applyFrom(note.group, note.first, note, event);
        break;
      case 'persisted':
      case 'gossip-filled': {
        const first = Math.min(note.first, note.sclFrom + 1);
        this.#applyFrom(parseSegmentId(note.segment).group, first, note, event);
        break;
      }
      case 'acked':
        this.#applyFrom(parseSegmentId(note.segment).group, 0, note, event, note.segment);
        break;
      case 'pgcl':
        this.#applyFrom(note.group, note.from + 1, note, event);
        break;
      case 'vdl':
      case 'read-view':
        this.#applyFrom(VOLUME, note.from + 1, note, event);
        break;
      case 'replica-applied':
      case 'replica-skipped':
        this.#applyFrom(VOLUME, note.lsn, note, event);
        break;
      case 'recovery-points':
      case 'instance':
      case 'fenced':
      case 'recovery':
      case 'range-recorded':
      case 'volume-opened':
        if (note.type === 'recovery-points') this.#byGroup.clear();
        for (const slot of this.#slots) this.#apply(slot, note, event);
    }
  }

  #readRecords(note: NoteOf<'mtr-closed'>, event: AuroraEvent): void {
    const { session, txn } = note;
    const instance = event.envelope.to;
    const known = this.#byTxn.get(`${instance} ${txn}`);
    const latest = this.#latestOf(session);
    let slot = known && !known.write.isInterrupted ? known : undefined;
    if (latest?.write.txn === null) slot ??= latest;
    // DDL commits an open transaction and begins another, and one reply answers both.
    slot ??= this.#begin({
      ...newWriteProgress(instance, txn),
      ...{ session, statement: null, text: '', sinceUs: event.timeUs },
      ...{ isAccepted: true, reply: null },
      lastSent: latest?.write.lastSent ?? { ...nothingSent(session ?? -1), instance },
    });
    this.#byTxn.set(`${instance} ${txn}`, slot);
    this.#apply(slot, note, event);
    this.#fileByLsn(slot, note.records);
  }

  #hasDetail({ write }: Slot): boolean {
    return this.#recentCount > 0 || isOwnWrite(write);
  }

  #fileByLsn(slot: Slot, records: WriteRecord['logged']): void {
    addTo(this.#byGroup, VOLUME, slot);
    if (this.#hasDetail(slot)) for (const { group } of records) addTo(this.#byGroup, group, slot);
  }

  /**
   * Applies a note to the writes whose last record in the group is at least `first`. An ack covers
   * all earlier records, so its search ends at a write that the segment has already acknowledged.
   */
  #applyFrom(group: GroupId, first: Lsn, note: AuroraNote, event: AuroraEvent, acker?: SegmentId) {
    const slots = this.#byGroup.get(group) ?? [];
    const hasAck = ({ write }: Slot): boolean =>
      !!acker && write.groups.some(({ acked }) => acked.includes(acker));
    const start = slots.findLastIndex(
      (each) => lastLsnIn(each.write, group) < first || hasAck(each),
    );
    for (const slot of slots.slice(start + 1)) {
      const showsCommit =
        note.type === 'read-view' && note.to >= (slot.write.commitLsn ?? Infinity);
      if (note.type === 'vdl' || this.#hasDetail(slot)) this.#apply(slot, note, event, showsCommit);
    }
  }

  /** A note is a milestone of the write if it changes the record, or if the caller says so. */
  #apply(slot: Slot | undefined, note: AuroraNote, event: AuroraEvent, isMilestone = false): void {
    if (!slot) return;
    const { envelope, timeUs, n, count } = event;
    const write = withNote(slot.write, note, envelope.to);
    if (!this.#hasDetail(slot)) this.#update(slot, write);
    else if (write !== slot.write || isMilestone)
      this.#update(slot, {
        ...write,
        milestones: write.milestones.push({ timeUs, n, count, note }),
      });
  }
}
