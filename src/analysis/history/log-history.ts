import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn, PageNo, TxnId } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** How a record came to a copy: from the writer, from a peer, or as part of base pages. */
export type RecordDeliveryPath = 'write' | 'gossip' | 'base page';

/** One record of the log, and what has become of it so far. */
export interface RedoRecordHistory {
  readonly lsn: Lsn;
  readonly group: GroupId;
  /** The record before it in its group. */
  readonly prevSegmentLsn: Lsn;
  readonly mtr: number;
  readonly txn: TxnId;
  readonly page: PageNo;
  readonly kind: LogRecord['kind'];
  /** The last record of its mini-transaction. */
  readonly cpl: boolean;
  readonly issuedUs: Micros;
  /** When it left for the segments; null while it waits in the boxcar. */
  readonly sentUs: Micros | null;
  readonly stored: ReadonlyMap<
    SegmentId,
    { readonly atUs: Micros; readonly via: RecordDeliveryPath }
  >;
  readonly acked: ReadonlyMap<SegmentId, Micros>;
  /** Copies that have folded it into a page version. */
  readonly coalesced: ReadonlySet<SegmentId>;
  /** When a write quorum of its group had it. */
  readonly durableUs: Micros | null;
  /** When everything before it was durable in every group, too. */
  readonly volumeDurableUs: Micros | null;
  /** Cancelled by a recovery. */
  readonly annulled: boolean;
}

type MutableEntry = {
  -readonly [K in keyof RedoRecordHistory]: RedoRecordHistory[K] extends ReadonlyMap<
    infer A,
    infer B
  >
    ? Map<A, B>
    : RedoRecordHistory[K] extends ReadonlySet<infer A>
      ? Set<A>
      : RedoRecordHistory[K];
};

/** Older ones are let go of. */
const MAX_ENTRIES = 2_000;

/** The newest records of the log and what happened to each: who has it, since when, and how it came there. */
export class LogHistory {
  #entries: MutableEntry[] = [];

  /** Oldest first. */
  get entries(): readonly RedoRecordHistory[] {
    return this.#entries;
  }

  read({ timeUs, notes }: AuroraEvent): void {
    for (const note of notes) this.#onNote(note, timeUs);
  }

  #onNote(note: AuroraNote, atUs: Micros): void {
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
        this.#onStored(note, note.byBlocks ? 'base page' : 'gossip', atUs);
        break;
      case 'acked':
        this.#onAcked(note, atUs);
        break;
      case 'pgcl':
        for (const entry of this.#entriesInGroup(note.group, note.from + 1, note.to))
          entry.durableUs ??= atUs;
        break;
      case 'vdl':
        for (const entry of this.#entriesInRange(note.from + 1, note.to))
          entry.volumeDurableUs ??= atUs;
        break;
      case 'coalesced':
        this.#onCoalesced(note);
        break;
      case 'range-recorded':
        for (const entry of this.#entriesInRange(note.above + 1, note.upTo)) entry.annulled = true;
    }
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
        acked: new Map(),
        coalesced: new Set(),
        durableUs: null,
        volumeDurableUs: null,
        annulled: false,
      });
    if (this.#entries.length > 2 * MAX_ENTRIES) this.#entries = this.#entries.slice(-MAX_ENTRIES);
  }

  #onStored(
    { segment, first, last }: NoteOf<'persisted'> | NoteOf<'gossip-filled'>,
    via: RecordDeliveryPath,
    atUs: Micros,
  ): void {
    for (const { stored } of this.#entriesInGroup(parseSegmentId(segment).group, first, last))
      if (!stored.has(segment)) stored.set(segment, { atUs, via });
  }

  #onAcked({ segment, scl }: NoteOf<'acked'>, atUs: Micros): void {
    const { group } = parseSegmentId(segment);
    for (let i = this.#lowerBound(scl + 1) - 1; i >= 0; i--) {
      const entry = this.#entries[i];
      if (entry === undefined || entry.group !== group) continue;
      // SCL is without gaps: whatever lies below was acknowledged before.
      if (entry.acked.has(segment)) return;
      entry.acked.set(segment, atUs);
    }
  }

  #onCoalesced({ segment, page, from, to }: NoteOf<'coalesced'>): void {
    for (const entry of this.#entriesInGroup(parseSegmentId(segment).group, from + 1, to))
      if (entry.page === page) entry.coalesced.add(segment);
  }

  #entriesInGroup(group: GroupId, first: Lsn, last: Lsn): readonly MutableEntry[] {
    return this.#entriesInRange(first, last).filter((entry) => entry.group === group);
  }

  #entriesInRange(first: Lsn, last: Lsn): readonly MutableEntry[] {
    return this.#entries.slice(this.#lowerBound(first), this.#lowerBound(last + 1));
  }

  /** The index of the first entry at or above an LSN. */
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
