import type { Lsn } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { appended } from '../../engine/containers/arrays.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { LogRecord } from '../volume/record.ts';
import { checksumMatches } from './block-checksum.ts';
import type { Segment } from './segment.ts';
import type { StoredPage } from './stored-page.ts';

/** Returns the index of the newest version at or below LSN `upTo`, or -1 if there is none. */
export function versionIndexAt(stored: StoredPage | undefined, upTo: Lsn): number {
  const versions = stored?.versions ?? [];
  for (let i = versions.length - 1; i >= 0; i--) if ((versions[i]?.lsn ?? 0) <= upTo) return i;
  return -1;
}

/**
 * Returns the newest stored version of a page at or below LSN `upTo`, without verifying its
 * checksum.
 */
export const pageVersionAt = (segment: Segment, pageIndex: number, upTo: Lsn): Page => {
  const stored = segment.pages[pageIndex];
  return stored?.versions[versionIndexAt(stored, upTo)] ?? emptyPage(segment.firstPage + pageIndex);
};

/** True if the stored version passes its checksum (SIGMOD'17 §3.3 step 8). */
export function isVersionIntact(stored: StoredPage, index: number): boolean {
  const version = stored.versions[index];
  const written = stored.originals[index];
  return version === undefined || written === undefined || checksumMatches(version, written);
}

/**
 * True if every stored version of the page is newer than `lsn`. This can happen after a repair, if
 * the peer's copy of the page was newer than this segment's garbage collection floor. It never
 * happens for an unused page, which is stored as a free page.
 */
export const hasOnlyNewerVersions = (
  { maintenance }: Segment,
  stored: StoredPage | undefined,
  lsn: Lsn,
): boolean =>
  versionIndexAt(stored, lsn) === -1 &&
  engineHasRule(maintenance.engine, 'a missing page version is unavailable');

/**
 * Returns the newest stored version at or below LSN `upTo`, or null if that version fails its
 * checksum or all versions are newer.
 */
export function intactVersionAt(segment: Segment, pageIndex: number, upTo: Lsn): Page | null {
  const stored = segment.pages[pageIndex];
  if (hasOnlyNewerVersions(segment, stored, upTo)) return null;
  const index = versionIndexAt(stored, upTo);
  const version = stored?.versions[index];
  if (stored === undefined || version === undefined)
    return emptyPage(segment.firstPage + pageIndex);
  return isVersionIntact(stored, index) ? version : null;
}

/**
 * Reconstructs a page as of `lsn` by applying redo to an intact stored version. Returns null if
 * there is no such version.
 */
export function materializePage(segment: Segment, pageIndex: number, lsn: Lsn): Page | null {
  let page = intactVersionAt(segment, pageIndex, lsn);
  if (page === null) return null;
  for (const record of pageRecordsBetween(segment, pageIndex, page.lsn, lsn))
    page = applyDelta(page, page.no, record.lsn, record.delta);
  return page;
}

/** Appends a new version to a stored page. Versions are written out of place (SIGMOD'17 §3.2). */
export const appendPageVersion = (stored: StoredPage, image: Page): StoredPage => ({
  versions: appended(stored.versions, image),
  originals: appended(stored.originals, image),
  headLsn: stored.headLsn,
  chainLength: 0,
});

/**
 * Returns the log index of the record with this LSN, searching below index `before`, or -1 if it is
 * not found.
 */
function findLogIndex({ log }: Segment, lsn: Lsn, before: number): number {
  // Fast path: the group's LSNs are often consecutive, in which case the index can be computed
  // from the record that the caller has just read.
  const from = Math.min(before, log.length - 1);
  let low = Math.max(0, from - ((log.at(from)?.lsn ?? lsn) - lsn));
  if (log.at(low)?.lsn === lsn) return low;
  let high = before;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((log.at(middle)?.lsn ?? 0) >= lsn) high = middle;
    else low = middle + 1;
  }
  return log.at(low)?.lsn === lsn ? low : -1;
}

/**
 * Returns a page's records with LSNs in (`above`, `upTo`], oldest first. It follows the page's
 * backlinks from its newest record (SIGMOD'18 §2.2).
 */
export function pageRecordsBetween(
  segment: Segment,
  pageIndex: number,
  above: Lsn,
  upTo: Lsn,
): readonly LogRecord[] {
  const records: LogRecord[] = [];
  let lsn = segment.pages[pageIndex]?.headLsn ?? 0;
  let logIndex = segment.log.length;
  while (lsn > above) {
    logIndex = findLogIndex(segment, lsn, logIndex);
    const record = segment.log.at(logIndex);
    if (record === undefined) break;
    if (lsn <= upTo) records.push(record);
    lsn = record.prevBlockLsn;
  }
  return records.reverse();
}

/**
 * Counts the records in the segment's log that belong to one page and are above LSN `above`. `head`
 * is the LSN of the page's newest record.
 */
export function countPageRecordsAbove(segment: Segment, head: Lsn, above: Lsn): number {
  let count = 0;
  let logIndex = segment.log.length;
  for (let lsn = head; lsn > above; count++) {
    logIndex = findLogIndex(segment, lsn, logIndex);
    const record = segment.log.at(logIndex);
    if (record === undefined) break;
    lsn = record.prevBlockLsn;
  }
  return count;
}
