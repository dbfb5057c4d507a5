import type { Lsn, PageNo } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { forEachEntry, get, put, remove, type SortedMap } from '../../database/sorted-map.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Micros, seconds } from '../../engine/time.ts';
import type { BackupUploadRequest, VdlTimestamp } from '../messages/messages-maintenance.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';

/** One group's log in the object store, above the snapshot. */
interface StoredLog {
  readonly group: GroupId;
  /** Everything of the group up to here is in the store. */
  readonly upTo: Lsn;
  readonly log: AppendLog<LogRecord>;
}

/** All pages that were ever written, as of one point. */
interface Snapshot {
  readonly mark: VdlTimestamp;
  readonly pages: SortedMap<PageNo, Page>;
}

/**
 * The object store with the volume's backup (SIGMOD'17 §3.3, §5): a snapshot, the log above it, and older
 * snapshots. Segments fill it; no instance has a part in it. Records and pages are the very objects that
 * the segments hold.
 */
export interface ObjectStore {
  readonly id: ActorId;
  readonly groups: SortedMap<GroupId, StoredLog>;
  readonly snapshot: Snapshot;
  /** Points before the snapshot that can still be restored, the oldest first. */
  readonly olderSnapshots: readonly Snapshot[];
  /** How many records lie above the snapshot. */
  readonly records: number;
  /** When the VDL got where, above the snapshot. */
  readonly marks: AppendLog<VdlTimestamp>;
  /** The volume's log is in the store up to here without a gap. */
  readonly completeLsn: Lsn;
  /** Records whose predecessor in the volume is not in the store yet: their LSNs by the predecessor's. */
  readonly nextLsnByPrev: SortedMap<Lsn, Lsn>;
  /** Newest page version staged, to begin the next snapshot from. */
  readonly blocks: SortedMap<PageNo, Page>;
  readonly initialPages: ReadonlyMap<PageNo, Page>;
  readonly pagesPerGroup: number;
}

export interface ObjectStoreInput {
  readonly id: ActorId;
  readonly pagesPerGroup: number;
  readonly lsn: Lsn;
  readonly initialPages: ReadonlyMap<PageNo, Page>;
}

/** A store that holds the volume's first content: what it begins with is a backup already. */
export const newObjectStore = ({
  id,
  lsn,
  initialPages,
  pagesPerGroup,
}: ObjectStoreInput): ObjectStore => ({
  id,
  groups: null,
  snapshot: { mark: { vdl: lsn, atUs: 0 }, pages: null },
  olderSnapshots: [],
  records: 0,
  marks: AppendLog.empty(),
  completeLsn: lsn,
  nextLsnByPrev: null,
  blocks: null,
  initialPages,
  pagesPerGroup,
});

const cloneStore = (store: ObjectStore): Mutable<ObjectStore> => ({
  id: store.id,
  groups: store.groups,
  snapshot: store.snapshot,
  olderSnapshots: store.olderSnapshots,
  records: store.records,
  marks: store.marks,
  completeLsn: store.completeLsn,
  nextLsnByPrev: store.nextLsnByPrev,
  blocks: store.blocks,
  initialPages: store.initialPages,
  pagesPerGroup: store.pagesPerGroup,
});

/**
 * Log that is kept above the snapshot, in records: within it every moment can be restored. Before that,
 * snapshots, the further apart the older they are (protocol choice: the real service keeps both for days).
 */
const RETAINED_RECORDS = 512;
const COMPACTION_BATCH_RECORDS = 256;
const MIN_SNAPSHOT_INTERVAL_US = seconds(1);
const SNAPSHOT_DENSITY = 3;

/** How far the store has a group's log. */
export const backedUpLsn = (store: ObjectStore, group: GroupId): Lsn =>
  get(store.groups, group)?.upTo ?? store.snapshot.mark.vdl;

/**
 * Takes in what a segment staged. Segments of a group hold the same records, so what another has staged
 * before is not stored twice; a record whose predecessor in the group is missing is not taken.
 */
export function ingestBackup(store: ObjectStore, stage: BackupUploadRequest): Mutable<ObjectStore> {
  const next = cloneStore(store);
  const stored = get(store.groups, stage.group);
  let upTo = stored?.upTo ?? 0;
  let log = stored?.log ?? AppendLog.empty<LogRecord>();
  for (const record of stage.records) {
    if (record.lsn <= upTo || (stored !== undefined && record.prevSegmentLsn > upTo)) continue;
    upTo = record.lsn;
    log = log.push(record);
    next.records++;
    next.nextLsnByPrev = put(next.nextLsnByPrev, record.prevVolumeLsn, record.lsn);
  }
  next.groups = put(store.groups, stage.group, { group: stage.group, upTo, log });
  for (const block of stage.blocks)
    if ((get(next.blocks, block.no)?.lsn ?? 0) < block.lsn)
      next.blocks = put(next.blocks, block.no, block);
  advanceCompleteLsn(next);
  for (const mark of stage.marks) appendMark(next, mark);
  compactLogIfLong(next);
  return next;
}

/** Follows the volume chain as far as the store has it: only that far is every group backed up. */
function advanceCompleteLsn(store: Mutable<ObjectStore>): void {
  for (;;) {
    const lsn = get(store.nextLsnByPrev, store.completeLsn);
    if (lsn === undefined) return;
    store.nextLsnByPrev = remove(store.nextLsnByPrev, store.completeLsn);
    store.completeLsn = lsn;
  }
}

function appendMark(store: Mutable<ObjectStore>, mark: VdlTimestamp): void {
  const last = store.marks.last ?? store.snapshot.mark;
  if (mark.atUs > last.atUs && mark.vdl > last.vdl) store.marks = store.marks.push(mark);
}

/** Old log is folded into a new snapshot, so that the store stays as large as it is. */
function compactLogIfLong(store: Mutable<ObjectStore>): void {
  const { marks, snapshot, records } = store;
  if (records < RETAINED_RECORDS + COMPACTION_BATCH_RECORDS) return;
  const at = marks.firstIndex(({ vdl }) => recordsAbove(store, vdl) <= RETAINED_RECORDS);
  const mark = marks.at(at);
  if (mark === undefined || mark.vdl > store.completeLsn) return;
  store.olderSnapshots = thinSnapshots([...store.olderSnapshots, snapshot], mark.atUs);
  store.snapshot = { mark, pages: pagesAt(store, mark.vdl) };
  store.marks = marks.drop(at + 1);
  store.records = recordsAbove(store, mark.vdl);
  forEachEntry(store.blocks, (no, { lsn }) => {
    if (lsn <= mark.vdl) store.blocks = remove(store.blocks, no);
  });
  forEachEntry(store.groups, (id, { group, upTo, log }) => {
    const remaining = log.drop(log.firstIndex(({ lsn }) => lsn > mark.vdl));
    if (remaining !== log) store.groups = put(store.groups, id, { group, upTo, log: remaining });
  });
}

function recordsAbove({ groups }: ObjectStore, above: Lsn): number {
  let count = 0;
  forEachEntry(groups, (_, { log }) => {
    count += log.length - log.firstIndex(({ lsn }) => lsn > above);
  });
  return count;
}

/** Snapshots lie a second apart, or a third of their age where that is more; the first one stays. */
function thinSnapshots(older: readonly Snapshot[], nowUs: Micros): readonly Snapshot[] {
  const retained: Snapshot[] = [];
  let lastUs = Number.NEGATIVE_INFINITY;
  for (const snapshot of older) {
    const { atUs } = snapshot.mark;
    const intervalUs = Math.max(MIN_SNAPSHOT_INTERVAL_US, (nowUs - atUs) / SNAPSHOT_DENSITY);
    if (atUs - lastUs < intervalUs && snapshot !== older[older.length - 1]) continue;
    retained.push(snapshot);
    lastUs = atUs;
  }
  return retained;
}

/** The snapshot brought forward: from staged versions where they help, else record by record. */
function pagesAt(store: ObjectStore, vdl: Lsn): Snapshot['pages'] {
  let { pages } = store.snapshot;
  forEachEntry(store.groups, (_, { log }) => {
    for (const record of log) {
      if (record.lsn > vdl) break;
      const before =
        get(pages, record.page) ?? store.initialPages.get(record.page) ?? emptyPage(record.page);
      const after = rollPageForward(before, get(store.blocks, record.page), record, vdl);
      if (after !== before) pages = put(pages, record.page, after);
    }
  });
  return pages;
}

/** A page with one more record; a staged version that has it, and nothing above `vdl`, saves the work. */
function rollPageForward(page: Page, block: Page | undefined, record: LogRecord, vdl: Lsn): Page {
  if (page.lsn >= record.lsn) return page;
  if (block !== undefined && block.lsn >= record.lsn && block.lsn <= vdl) return block;
  return applyDelta(page, record.page, record.lsn, record.delta);
}

/** The latest point that every group's backup reaches: what can be restored now. */
export function latestRestorePoint({ marks, completeLsn, snapshot }: ObjectStore): VdlTimestamp {
  return marks.at(marks.firstIndex(({ vdl }) => vdl > completeLsn) - 1) ?? snapshot.mark;
}
