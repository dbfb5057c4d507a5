/** Tracks each redo record from its creation until it is durable (SIGMOD'17 §4.1), and then into its page. */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { isKeptByRecovery } from '../../sim/aurora/view/record-state.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn, PageNo, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Mutable } from '../../sim/engine/mutable.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { MergedReplies } from '../../status/components/durable-lsn.ts';
import { compareWithReplies } from '../recovery/merged-replies.ts';
import type { RecordAck } from '../writes/commit-timing.ts';

/**
 * How a record reached a segment: from the writer, from a peer by gossip, or already applied in
 * base pages copied from a peer.
 */
export type RecordDeliveryPath = 'write' | 'gossip' | 'base page';

/** A redo record and its progress so far. */
export interface RedoRecordHistory {
  readonly lsn: Lsn;
  readonly group: GroupId;
  /** The LSN of the previous record in the same protection group. */
  readonly prevSegmentLsn: Lsn;
  readonly mtr: number;
  readonly txn: TxnId;
  readonly page: PageNo;
  readonly kind: LogRecord['kind'];
  /** True if this is the last record of its mini-transaction (a CPL). */
  readonly cpl: boolean;
  readonly issuedUs: Micros;
  /** When the record was sent to the segments. Null while it is still waiting to be batched. */
  readonly sentUs: Micros | null;
  readonly stored: ReadonlyMap<
    SegmentId,
    { readonly atUs: Micros; readonly via: RecordDeliveryPath }
  >;
  /** The acks in order of arrival, including those after the quorum. */
  readonly acks: readonly RecordAck[];
  /** The segments that have coalesced the record into a page version. */
  readonly coalesced: ReadonlySet<SegmentId>;
  /** When the record reached a write quorum in its group, or null if it has not yet. */
  readonly durableUs: Micros | null;
  /**
   * When the VDL reached the record, meaning that all earlier records were durable in every group.
   * Null until then.
   */
  readonly volumeDurableUs: Micros | null;
  /** True if a crash recovery annulled the record. */
  readonly annulled: boolean;
  /** Set on the last record that the latest recovery kept, if merging the replies kept more. */
  readonly merge?: MergedReplies | null;
}

interface MutableEntry extends Mutable<RedoRecordHistory> {
  stored: Map<SegmentId, { readonly atUs: Micros; readonly via: RecordDeliveryPath }>;
  coalesced: Set<SegmentId>;
  acks: RecordAck[];
  /**
   * True once every member of the group has acked, or a recovery has ended the record's epoch. The
   * SCL in a later ack covers the record, but is not an answer to it.
   */
  hasAllAcks: boolean;
}

/** The number of records to retain. The oldest are evicted once there are twice as many. */
const MAX_ENTRIES = 2_000;

/**
 * Tracks the most recent redo records: which segments store each one, since when, and how it
 * reached them.
 */
export class LogHistory {
  #entries: MutableEntry[] = [];
  /** True if it has every record of the run. Null before the first event. */
  isComplete: boolean | null = null;
  /** The batch that the current event writes to disk. A resent one can skip records within its range. */
  #batch: readonly LogRecord[] | null = null;
  /** The replies to each instance's latest recovery. */
  readonly #replies = new Map<ActorId, NoteOf<'recovery-answered'>[]>();

  /** The retained records, oldest first. */
  get entries(): readonly RedoRecordHistory[] {
    return this.#entries;
  }

  read({ count, timeUs, notes, envelope }: AuroraEvent): void {
    const job = envelope.type === 'DISK_DONE' ? envelope.message.job : null;
    this.#batch = job?.kind === 'write' ? job.write.records : null;
    this.isComplete ??= count === 1;
    for (const note of notes) this.readNote(note, timeUs);
  }

  readNote(note: AuroraNote, atUs: Micros): void {
    switch (note.type) {
      case 'mtr-closed':
        this.#onIssued(note.records, atUs);
        break;
      case 'batch-sent':
        for (const entry of this.#entriesInGroup(note.group, note.first, note.last))
          entry.sentUs ??= atUs;
        break;
      case 'persisted':
        this.#onStored(note, 'write', atUs);
        break;
      case 'gossip-filled':
        // A peer's pages also hold the records before those that it has sent.
        if (note.byBlocks) this.#onStored({ ...note, first: note.sclFrom + 1 }, 'base page', atUs);
        else this.#onStored(note, 'gossip', atUs);
        break;
      case 'acked':
        this.#onAcked(note, atUs);
        break;
      case 'pgcl':
        this.#onQuorum(note, atUs);
        break;
      case 'vdl':
        for (const entry of this.#entriesInRange(note.from + 1, note.to))
          entry.volumeDurableUs ??= atUs;
        break;
      case 'coalesced':
        this.#onCoalesced(note);
        break;
      case 'range-recorded':
        this.#onRangeRecorded(note);
        break;
      default:
        this.#onRecoveryNote(note);
    }
  }

  #onRangeRecorded(note: NoteOf<'range-recorded'>): void {
    for (const entry of this.#entriesInRange(0, note.upTo)) {
      entry.annulled = !isKeptByRecovery(note, entry.lsn, entry.group);
      entry.hasAllAcks = true;
    }
  }

  #onRecoveryNote(note: AuroraNote): void {
    if (note.type === 'recovery' && note.phase === 'claiming') this.#replies.set(note.instance, []);
    if (note.type === 'recovery-answered') this.#replies.get(note.instance)?.push(note);
    if (note.type !== 'recovery-points') return;
    const kept = this.#entriesInRange(0, note.vdl).filter(({ lsn, group }) =>
      isKeptByRecovery(note, lsn, group),
    );
    const last = kept.at(-1);
    if (last) last.merge = compareWithReplies(kept, this.#replies.get(note.instance) ?? []);
  }

  #onIssued(records: readonly LogRecord[], atUs: Micros): void {
    for (const { lsn, group, prevSegmentLsn, mtr, txn, page, kind, cpl } of records)
      this.#entries.push({
        lsn,
        group,
        prevSegmentLsn,
        mtr,
        txn,
        page,
        kind,
        cpl,
        issuedUs: atUs,
        sentUs: null,
        stored: new Map(),
        acks: [],
        hasAllAcks: false,
        coalesced: new Set(),
        durableUs: null,
        volumeDurableUs: null,
        annulled: false,
      });
    if (this.#entries.length <= 2 * MAX_ENTRIES) return;
    this.#entries = this.#entries.slice(-MAX_ENTRIES);
    this.isComplete = false;
  }

  #onStored(
    { segment, first, last }: NoteOf<'persisted'> | NoteOf<'gossip-filled'>,
    via: RecordDeliveryPath,
    atUs: Micros,
  ): void {
    const entries = this.#entriesInGroup(parseSegmentId(segment).group, first, last);
    const sparse = this.#batch && this.#batch.length < entries.length ? this.#batch : null;
    for (const { lsn, stored } of entries)
      if (!stored.has(segment) && (!sparse || sparse.some((record) => record.lsn === lsn)))
        stored.set(segment, { atUs, via });
  }

  #onAcked({ segment, host, scl, members }: NoteOf<'acked'>, atUs: Micros): void {
    const { group, member } = parseSegmentId(segment);
    const ack = { segment, member, host, atUs, completesQuorum: false };
    for (let i = this.#lowerBound(scl + 1) - 1; i >= 0; i--) {
      const entry = this.#entries[i];
      if (entry === undefined || entry.group !== group || entry.annulled) continue;
      // An SCL covers all earlier records, so this segment has already acknowledged every entry
      // before this one.
      if (entry.hasAllAcks || entry.acks.some((each) => each.segment === segment)) return;
      entry.acks.push(ack);
      entry.hasAllAcks = entry.acks.length >= members && entry.durableUs !== null;
    }
  }

  /** An ack that arrived in the instant in which the PGCL advanced is the one that completed the quorum. */
  #onQuorum({ group, from, to }: NoteOf<'pgcl'>, atUs: Micros): void {
    for (const entry of this.#entriesInGroup(group, from + 1, to)) {
      if (entry.durableUs !== null) continue;
      entry.durableUs = atUs;
      const last = entry.acks.at(-1);
      if (last?.atUs === atUs) entry.acks.splice(-1, 1, { ...last, completesQuorum: true });
    }
  }

  #onCoalesced({ segment, page, from, to }: NoteOf<'coalesced'>): void {
    for (const entry of this.#entriesInGroup(parseSegmentId(segment).group, from + 1, to))
      if (entry.page === page) entry.coalesced.add(segment);
  }

  #entriesInGroup(group: GroupId, first: Lsn, last: Lsn): readonly MutableEntry[] {
    return this.#entriesInRange(first, last).filter((entry) => entry.group === group);
  }

  /** Leaves out annulled records, because later batches and consistency points pass over them. */
  #entriesInRange(first: Lsn, last: Lsn): readonly MutableEntry[] {
    return this.#entries
      .slice(this.#lowerBound(first), this.#lowerBound(last + 1))
      .filter(({ annulled }) => !annulled);
  }

  /** Returns the index of the first entry whose LSN is at least `lsn`. */
  #lowerBound(lsn: Lsn): number {
    let low = 0;
    let high = this.#entries.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#entries[middle]?.lsn ?? 0) < lsn) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
