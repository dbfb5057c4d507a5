/** Tracks each recent redo record, the user's and the workload's, to each of its copies (SIGMOD'17 §4.1). */

import { bisector } from 'd3-array';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import {
  findAnnulment,
  isKeptByRecovery,
  type Truncation,
} from '../../sim/aurora/view/record-state.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import { type HostId, parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Mutable } from '../../sim/engine/mutable.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import type { MergedReplies } from '../../status/components/durable-lsn.ts';
import { compareWithReplies } from '../recovery/merged-replies.ts';

/**
 * How a record reached a segment: from the writer, from a peer by gossip, or already applied in
 * base pages copied from a peer.
 */
export type RecordDeliveryPath = 'write' | 'gossip' | 'base page';

/** A redo record and its progress so far. */
export interface RedoRecordHistory
  extends Pick<LogRecord, 'lsn' | 'group' | 'prevSegmentLsn' | 'mtr' | 'txn' | 'page' | 'cpl'> {
  readonly issuedUs: Micros;
  /** False while the record is waiting to be batched. */
  readonly isSent: boolean;
  readonly stored: ReadonlyMap<SegmentId, RecordDeliveryPath>;
  /** The segments that got it from the writer just after they had it from a peer. */
  readonly overtaken?: readonly SegmentId[];
  /** True once it has a write quorum in its group. */
  readonly hasQuorum: boolean;
  /** When the VDL reached the record, or null until then. */
  readonly volumeDurableUs: Micros | null;
  readonly annulled: boolean;
  /** Set on the last record that the latest recovery kept, if merging the replies kept more. */
  readonly merge?: MergedReplies | null;
}

interface MutableEntry extends Mutable<RedoRecordHistory> {
  stored: Map<SegmentId, RecordDeliveryPath>;
}

/** The number of records to retain. The oldest are evicted once there are twice as many. */
const MAX_ENTRIES = 2_000;

/** A batch that arrives within this time was not missed, even if a peer's gossip overtook it. */
export const OVERTAKEN_US = millis(50);

const byLsn = bisector(({ lsn }: RedoRecordHistory) => lsn);

export class LogHistory {
  #entries: MutableEntry[] = [];
  /** True if it has every record of the run. Null before the first event. */
  isComplete: boolean | null = null;
  /** True while every record has been sent as a raw one, and none for a connection's SQL. */
  isRaw = true;
  /** The batches that a node has received, but not written to disk. A crash leaves them here. */
  readonly queued: { readonly batch: NoteOf<'received'>; readonly atUs: Micros }[] = [];
  readonly restartedUs = new Map<HostId, Micros>();
  readonly recoveries: (Truncation & { readonly atUs: Micros })[] = [];
  /** The highest SCL that any writer has received from each segment. */
  readonly ackedScls = new Map<SegmentId, Lsn>();
  /** The number of records that each group's segments have fetched, without the overtaken ones. */
  readonly fetchedCounts = new Map<GroupId, number>();
  /** The replies to each instance's latest recovery. */
  readonly #replies = new Map<ActorId, NoteOf<'recovery-answered'>[]>();

  /** The retained records, oldest first. */
  get entries(): readonly RedoRecordHistory[] {
    return this.#entries;
  }

  read(event: AuroraEvent): void {
    this.isComplete ??= event.count === 1;
    for (const note of event.notes) this.#readNote(note, event);
  }

  #readNote(note: AuroraNote, event: AuroraEvent): void {
    switch (note.type) {
      case 'mtr-closed':
        this.#onIssued(note, event.timeUs);
        break;
      case 'batch-sent':
        for (const entry of this.#between(note.first, note.last, note.group)) entry.isSent = true;
        break;
      case 'received':
        this.queued.push({ batch: note, atUs: event.timeUs });
        break;
      case 'persisted':
        this.#onPersisted(note, event);
        break;
      case 'gossip-filled':
        this.#onFetched(note);
        break;
      case 'acked':
        this.ackedScls.set(note.segment, Math.max(note.scl, this.ackedScls.get(note.segment) ?? 0));
        break;
      case 'pgcl':
        for (const entry of this.#between(note.from + 1, note.to, note.group))
          entry.hasQuorum = true;
        break;
      case 'vdl':
        for (const entry of this.#between(note.from + 1, note.to))
          entry.volumeDurableUs ??= event.timeUs;
        break;
      case 'range-recorded':
        this.recoveries.push({ upTo: note.upTo, tails: note.tails, atUs: event.timeUs });
        for (const entry of this.#entries)
          entry.annulled = findAnnulment(this.recoveries, entry.lsn, entry.group) >= 0;
        break;
      default:
        this.#onRestartNote(note, event.timeUs);
    }
  }

  #onRestartNote(note: AuroraNote, atUs: Micros): void {
    if (note.type === 'node' && note.state === 'up') this.restartedUs.set(note.host, atUs);
    if (note.type === 'recovery' && note.phase === 'claiming') this.#replies.set(note.instance, []);
    if (note.type === 'recovery-answered') this.#replies.get(note.instance)?.push(note);
    if (note.type !== 'recovery-points') return;
    const kept = this.#between(0, note.vdl).filter(({ lsn, group }) =>
      isKeptByRecovery(note, lsn, group),
    );
    const last = kept.at(-1);
    if (last) last.merge = compareWithReplies(kept, this.#replies.get(note.instance) ?? []);
  }

  #onIssued({ records, session }: NoteOf<'mtr-closed'>, issuedUs: Micros): void {
    this.isRaw &&= session === null;
    for (const { lsn, group, prevSegmentLsn, mtr, txn, page, cpl } of records)
      this.#entries.push({
        ...{ lsn, group, prevSegmentLsn, mtr, txn, page, cpl, issuedUs, stored: new Map() },
        ...{ isSent: false, hasQuorum: false, volumeDurableUs: null, annulled: false },
      });
    if (this.#entries.length <= 2 * MAX_ENTRIES) return;
    this.#entries = this.#entries.slice(-MAX_ENTRIES);
    this.isComplete = false;
  }

  #onPersisted(note: NoteOf<'persisted'>, { envelope, timeUs }: AuroraEvent): void {
    const { segment, first, last, sclFrom } = note;
    const k = this.queued.findLastIndex(
      ({ batch }) => batch.segment === segment && batch.first === first && batch.last === last,
    );
    if (k >= 0) this.queued.splice(k, 1);
    const entries = this.#between(first, last, parseSegmentId(segment).group);
    // A resent batch can skip records within its range.
    const job = envelope.type === 'DISK_DONE' ? envelope.message.job : null;
    const batch = job?.kind === 'write' ? job.write.records : entries;
    const isInBatch = ({ lsn }: MutableEntry): boolean =>
      batch.length >= entries.length || batch.some((record) => record.lsn === lsn);
    for (const entry of entries) {
      const via = entry.stored.get(segment);
      if (!via && isInBatch(entry)) entry.stored.set(segment, 'write');
      if (via !== 'gossip' || sclFrom < first || timeUs - entry.issuedUs >= OVERTAKEN_US) continue;
      entry.overtaken = [...(entry.overtaken ?? []), segment];
      this.#countFetched(entry.group, -1);
    }
  }

  #onFetched({ segment, first, last, sclFrom, byBlocks, count }: NoteOf<'gossip-filled'>): void {
    const { group } = parseSegmentId(segment);
    this.#countFetched(group, count || 1);
    // A peer's pages also hold the records before those that it has sent.
    for (const { stored } of this.#between(byBlocks ? sclFrom + 1 : first, last, group))
      if (!stored.has(segment)) stored.set(segment, byBlocks ? 'base page' : 'gossip');
  }

  #countFetched(group: GroupId, count: number): void {
    this.fetchedCounts.set(group, (this.fetchedCounts.get(group) ?? 0) + count);
  }

  /** Leaves out annulled records, because later batches and consistency points pass over them. */
  #between(first: Lsn, last: Lsn, group?: GroupId): readonly MutableEntry[] {
    return this.#entries
      .slice(byLsn.left(this.#entries, first), byLsn.right(this.#entries, last))
      .filter((entry) => !entry.annulled && entry.group === (group ?? entry.group));
  }
}
