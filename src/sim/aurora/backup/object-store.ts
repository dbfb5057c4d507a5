/**
 * Continuous backup and point-in-time restore (SIGMOD'17 §3.3, §5).
 *
 * Segments upload redo and pages to the object store in the background, without involving any
 * instance. `ObjectStore` keeps a snapshot, the log after it and older snapshots, and
 * `object-store-chart.ts` is its state machine. `object-store-restore.ts` chooses a restore point,
 * from which `restored-chart.ts` builds a read-only `RestoredVolume`.
 */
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

/** One protection group's backed-up redo since the latest snapshot. */
interface StoredLog {
  readonly group: GroupId;
  /** Every record of the group up to this LSN is backed up. */
  readonly upTo: Lsn;
  readonly log: AppendLog<LogRecord>;
}

/** The contents of every page that has been written, as of one VDL. */
interface Snapshot {
  readonly mark: VdlTimestamp;
  readonly pages: SortedMap<PageNo, Page>;
}

/**
 * The volume's backup: the latest snapshot, the log after it, and older snapshots. Records and
 * pages are shared by reference with the segments that uploaded them.
 */
export interface ObjectStore {
  readonly id: ActorId;
  readonly groups: SortedMap<GroupId, StoredLog>;
  readonly snapshot: Snapshot;
  /** Earlier snapshots that can still be restored, oldest first. */
  readonly olderSnapshots: readonly Snapshot[];
  /** The number of log records after the latest snapshot. */
  readonly records: number;
  /**
   * The VDLs reached since the latest snapshot, with their times. These are the candidate restore
   * points.
   */
  readonly marks: AppendLog<VdlTimestamp>;
  /** The volume's log is backed up without gaps up to this LSN. */
  readonly completeLsn: Lsn;
  /**
   * Maps `prevVolumeLsn` to LSN for the records above `completeLsn`, which are waiting for a gap in
   * the volume's log to be filled.
   */
  readonly nextLsnByPrev: SortedMap<Lsn, Lsn>;
  /** The newest uploaded version of each page, used to build the next snapshot. */
  readonly blocks: SortedMap<PageNo, Page>;
  readonly initialPages: ReadonlyMap<PageNo, Page>;
  readonly pagesPerGroup: number;
}

export interface ObjectStoreInput
  extends Pick<ObjectStore, 'id' | 'pagesPerGroup' | 'initialPages'> {
  readonly lsn: Lsn;
}

/** Creates an object store in which the volume's initial contents are already backed up. */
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
 * The number of records retained after the latest snapshot. The volume can be restored to any point
 * in this log. Earlier times can be restored only from snapshots, which get sparser with age
 * (protocol choice: the real service keeps both the log and the snapshots for days).
 */
const RETAINED_RECORDS = 512;
const COMPACTION_BATCH_RECORDS = 256;
const MIN_SNAPSHOT_INTERVAL_US = seconds(1);
const SNAPSHOT_DENSITY = 3;

/** Returns the LSN up to which a protection group's log is backed up. */
export const backedUpLsn = (store: ObjectStore, group: GroupId): Lsn =>
  get(store.groups, group)?.upTo ?? store.snapshot.mark.vdl;

/**
 * Adds a segment's upload to the store. Skips records that another segment of the group has already
 * uploaded, and records whose predecessor in the group is missing.
 */
export function ingestBackup(store: ObjectStore, stage: BackupUploadRequest): Mutable<ObjectStore> {
  const next = cloneStore(store);
  const stored = get(store.groups, stage.group);
  let upTo = stored?.upTo ?? 0;
  let log = stored?.log ?? AppendLog.empty<LogRecord>();
  const added: LogRecord[] = [];
  for (const record of stage.records) {
    if (record.lsn <= upTo || (stored !== undefined && record.prevSegmentLsn > upTo)) continue;
    upTo = record.lsn;
    log = log.push(record);
    next.records++;
    added.push(record);
  }
  linkRecords(next, added);
  next.groups = put(store.groups, stage.group, { group: stage.group, upTo, log });
  for (const block of stage.blocks)
    if ((get(next.blocks, block.no)?.lsn ?? 0) < block.lsn)
      next.blocks = put(next.blocks, block.no, block);
  advanceCompleteLsn(next);
  for (const mark of stage.marks) appendMark(next, mark);
  compactLogIfLong(next);
  return next;
}

/** Indexes records by their backlinks, unless they simply continue the complete part of the log. */
function linkRecords(store: Mutable<ObjectStore>, records: readonly LogRecord[]): void {
  const isContinuation = records.every(
    ({ prevVolumeLsn }, i) => prevVolumeLsn === (records[i - 1]?.lsn ?? store.completeLsn),
  );
  if (isContinuation && store.nextLsnByPrev === null) {
    store.completeLsn = records.at(-1)?.lsn ?? store.completeLsn;
    return;
  }
  for (const { prevVolumeLsn, lsn } of records)
    store.nextLsnByPrev = put(store.nextLsnByPrev, prevVolumeLsn, lsn);
}

/**
 * Advances `completeLsn` along the volume's log chain until the first missing record. The backup
 * covers every protection group only up to that LSN.
 */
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

/** Compacts old redo into a new snapshot, to bound the size of the store. */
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

/**
 * Drops snapshots so that the remaining ones get sparser with age. The minimum spacing is one
 * second or a third of the snapshot's age, whichever is longer. Always keeps the oldest and the
 * newest.
 */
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

/**
 * Rolls the latest snapshot's pages forward to `vdl`, using uploaded page versions where possible
 * and applying redo otherwise.
 */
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

/**
 * Applies a record to a page. If the uploaded version `block` already includes the record and
 * nothing above `vdl`, returns that instead.
 */
function rollPageForward(page: Page, block: Page | undefined, record: LogRecord, vdl: Lsn): Page {
  if (page.lsn >= record.lsn) return page;
  if (block !== undefined && block.lsn >= record.lsn && block.lsn <= vdl) return block;
  return applyDelta(page, record.page, record.lsn, record.delta);
}

/**
 * Returns the latest restorable point: the newest recorded VDL up to which every group is backed
 * up.
 */
export function latestRestorePoint({ marks, completeLsn, snapshot }: ObjectStore): VdlTimestamp {
  return marks.at(marks.firstIndex(({ vdl }) => vdl > completeLsn) - 1) ?? snapshot.mark;
}
