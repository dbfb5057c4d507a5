import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { type HostId, parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { LogHistory, type RedoRecordHistory } from './log-history.ts';

/** A batch that arrives within this time was not missed, even if a peer's gossip overtook it. */
export const OVERTAKEN_US = millis(50);

/** Adds what only the Log view needs to the recent records. */
export class CopyHistory extends LogHistory {
  /** The batches that a node has received, but not written to disk. A crash leaves them here. */
  readonly queued: { readonly batch: NoteOf<'received'>; readonly atUs: Micros }[] = [];
  /** True while every record has been sent as a raw one, and none for a connection's SQL. */
  isRaw = true;
  readonly restartedUs = new Map<HostId, Micros>();
  readonly recoveries: { readonly upTo: Lsn; readonly atUs: Micros }[] = [];
  /** The segments that got a record from the writer just after they had it from a peer. */
  readonly overtaken = new WeakMap<RedoRecordHistory, readonly SegmentId[]>();
  /** The number of records that each group's segments have fetched, without those. */
  readonly fetchedCounts = new Map<GroupId, number>();

  override readNote(note: AuroraNote, atUs: Micros): void {
    super.readNote(note, atUs);
    if (note.type === 'mtr-closed') this.isRaw &&= note.session === null;
    else if (note.type === 'received') this.queued.push({ batch: note, atUs });
    else if (note.type === 'persisted') this.#onPersisted(note, atUs);
    else if (note.type === 'node' && note.state === 'up') this.restartedUs.set(note.host, atUs);
    else if (note.type === 'range-recorded') this.recoveries.push({ upTo: note.upTo, atUs });
    else if (note.type === 'gossip-filled') this.#countFetched(note.segment, note.count || 1);
  }

  #countFetched(segment: SegmentId, count: number): void {
    const { group } = parseSegmentId(segment);
    this.fetchedCounts.set(group, (this.fetchedCounts.get(group) ?? 0) + count);
  }

  #onPersisted({ segment, first, last, sclFrom }: NoteOf<'persisted'>, atUs: Micros): void {
    const k = this.queued.findLastIndex(
      ({ batch }) => batch.segment === segment && batch.first === first && batch.last === last,
    );
    if (k >= 0) this.queued.splice(k, 1);
    if (sclFrom < first) return;
    const start = this.entries.findLastIndex(({ issuedUs }) => atUs - issuedUs >= OVERTAKEN_US) + 1;
    for (const entry of this.entries.slice(start)) {
      if (entry.lsn < first || entry.lsn > last || entry.stored.get(segment)?.via !== 'gossip')
        continue;
      this.overtaken.set(entry, [...(this.overtaken.get(entry) ?? []), segment]);
      this.#countFetched(segment, -1);
    }
  }
}
