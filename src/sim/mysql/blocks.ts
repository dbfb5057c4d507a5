import type { Lsn, PageNo } from '../database/ids.ts';
import type { RecordWithLsn } from '../database/pages/delta.ts';
import { deltaBytes } from '../database/pages/describe-delta.ts';
import { PAGE_BYTES, type Page } from '../database/pages/page.ts';
import { forEachEntry, get, put, type SortedMap } from '../database/sorted-map.ts';
import { AppendLog } from '../engine/containers/append-log.ts';

/** Everything that mirrored MySQL writes (SIGMOD'17 §3.1): the same information several times. */
export type VolumeBlock =
  /** Write-ahead log, on the commit path. */
  | { readonly kind: 'redo'; readonly records: readonly RecordWithLsn[] }
  /** The statements' effects once more, for replication and restore, on the commit path. */
  | { readonly kind: 'binlog'; readonly transactions: number; readonly bytes: number }
  /** Copies of pages about to be written, against torn pages. */
  | { readonly kind: 'double-write'; readonly pages: readonly Page[] }
  | { readonly kind: 'page'; readonly page: Page }
  /** Where recovery will begin. */
  | { readonly kind: 'checkpoint'; readonly lsn: Lsn }
  /** A table's definition file. */
  | { readonly kind: 'metadata'; readonly files: number }
  /** Marks all there is as out of date, before a copy. */
  | { readonly kind: 'erase' }
  /** A whole volume, for a standby that has missed writes. */
  | { readonly kind: 'copy'; readonly store: VolumeContents };

export type BlockKind = VolumeBlock['kind'];

/** What is on a volume. Blocks share structure with the instance that wrote them. */
export interface VolumeContents {
  readonly pages: SortedMap<PageNo, Page>;
  /** Redo above the checkpoint. */
  readonly log: AppendLog<RecordWithLsn>;
  readonly checkpoint: Lsn;
}

/** A volume that holds nothing above its first checkpoint. */
export const emptyVolumeContents = (checkpoint: Lsn): VolumeContents => ({
  pages: null,
  log: AppendLog.empty(),
  checkpoint,
});

/** The log is written in sectors of this size. */
const SECTOR_BYTES = 512;
/** A definition file takes two pages of a file system. */
const METADATA_BYTES = 8_192;
/** A larger request counts, and takes, as several (what a block volume calls one I/O). */
const MAX_IO_BYTES = 262_144;

const roundUpToSectors = (bytes: number): number => Math.ceil(bytes / SECTOR_BYTES) * SECTOR_BYTES;

/** Nominal bytes of a block on its way to a volume. */
export function blockBytes(block: VolumeBlock): number {
  switch (block.kind) {
    case 'redo':
      return roundUpToSectors(block.records.reduce((sum, { delta }) => sum + deltaBytes(delta), 0));
    case 'binlog':
      return roundUpToSectors(block.bytes);
    case 'double-write':
      return block.pages.length * PAGE_BYTES;
    case 'page':
      return PAGE_BYTES;
    case 'checkpoint':
    case 'erase':
      return SECTOR_BYTES;
    case 'metadata':
      return block.files * METADATA_BYTES;
    case 'copy':
      return storedPageCount(block.store) * PAGE_BYTES;
  }
}

/** How many I/Os a volume counts for so many bytes. */
export const ioCountForBytes = (bytes: number): number =>
  Math.max(1, Math.ceil(bytes / MAX_IO_BYTES));

/** The store after one write. Writing a block again changes nothing, so it may be repeated. */
export function applyBlockWrite(store: VolumeContents, block: VolumeBlock): VolumeContents {
  switch (block.kind) {
    case 'redo':
      return appendRedo(store, block.records);
    case 'page':
      return withPage(store, block.page);
    case 'checkpoint':
      return applyCheckpoint(store, block.lsn);
    case 'erase':
      return emptyVolumeContents(0);
    case 'copy':
      return mergeResyncCopy(block.store, store);
    case 'binlog':
    case 'double-write':
    case 'metadata':
      return store;
  }
}

function appendRedo(store: VolumeContents, records: readonly RecordWithLsn[]): VolumeContents {
  const newest = store.log.last?.lsn ?? store.checkpoint;
  let { log } = store;
  for (const record of records) if (record.lsn > newest) log = log.push(record);
  return { pages: store.pages, log, checkpoint: store.checkpoint };
}

const withPage = ({ pages, log, checkpoint }: VolumeContents, page: Page): VolumeContents => ({
  pages: put(pages, page.no, page),
  log,
  checkpoint,
});

function applyCheckpoint({ pages, log, checkpoint }: VolumeContents, lsn: Lsn): VolumeContents {
  if (lsn <= checkpoint) return { pages, log, checkpoint };
  return { pages, log: log.drop(log.firstIndex((record) => record.lsn > lsn)), checkpoint: lsn };
}

/** A copy brought up to date with what was written here while it was made. */
function mergeResyncCopy(copy: VolumeContents, local: VolumeContents): VolumeContents {
  const newest = copy.log.last?.lsn ?? copy.checkpoint;
  const later = local.log.slice(local.log.firstIndex(({ lsn }) => lsn > newest));
  let store = appendRedo(copy, later);
  forEachEntry(local.pages, (no, page) => {
    const existing = get(store.pages, no);
    if (existing === undefined || existing.lsn < page.lsn) store = withPage(store, page);
  });
  return applyCheckpoint(store, local.checkpoint);
}

/** Pages that have ever been written to the volume. */
export function storedPageCount(store: VolumeContents): number {
  let pages = 0;
  forEachEntry(store.pages, () => {
    pages++;
  });
  return pages;
}
