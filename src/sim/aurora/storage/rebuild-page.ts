import type { Lsn } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { LogRecord } from '../volume/record.ts';
import { checksumMatches } from './block-checksum.ts';
import type { Segment } from './segment.ts';
import type { StoredPage } from './stored-page.ts';

/** Index of the newest version of a stored page at or below an LSN; -1 when there is none. */
export function versionIndexAt(stored: StoredPage | undefined, upTo: Lsn): number {
  const versions = stored?.versions ?? [];
  for (let i = versions.length - 1; i >= 0; i--) if ((versions[i]?.lsn ?? 0) <= upTo) return i;
  return -1;
}

/** The newest stored version of a page at or below an LSN, whether it is sound or not. */
export const pageVersionAt = (segment: Segment, pageIndex: number, upTo: Lsn): Page => {
  const stored = segment.pages[pageIndex];
  return stored?.versions[versionIndexAt(stored, upTo)] ?? emptyPage(segment.firstPage + pageIndex);
};

/** Whether a stored version still has the sum it was written with (SIGMOD'17 §3.3 step 8). */
export function isVersionIntact(stored: StoredPage, index: number): boolean {
  const version = stored.versions[index];
  const written = stored.originals[index];
  return version === undefined || written === undefined || checksumMatches(version, written);
}

/**
 * Whether all versions of a page are newer than an LSN: a peer has mended it with an image from above this copy's floor.
 * A page that was never used is not so: it is stored as a free one.
 */
export const hasOnlyNewerVersions = (
  { maintenance }: Segment,
  stored: StoredPage | undefined,
  lsn: Lsn,
): boolean =>
  versionIndexAt(stored, lsn) === -1 && engineHasRule(maintenance.engine, 'no version is no page');

/** The newest stored version at or below an LSN; null when it fails its check, or none that old is here. */
export function intactVersionAt(segment: Segment, pageIndex: number, upTo: Lsn): Page | null {
  const stored = segment.pages[pageIndex];
  if (hasOnlyNewerVersions(segment, stored, upTo)) return null;
  const index = versionIndexAt(stored, upTo);
  const version = stored?.versions[index];
  if (stored === undefined || version === undefined)
    return emptyPage(segment.firstPage + pageIndex);
  return isVersionIntact(stored, index) ? version : null;
}

/** The page at an LSN, made from a sound version and the records above it; null without one. */
export function materializePage(segment: Segment, pageIndex: number, lsn: Lsn): Page | null {
  let page = intactVersionAt(segment, pageIndex, lsn);
  if (page === null) return null;
  for (const record of pageRecordsBetween(segment, pageIndex, page.lsn, lsn))
    page = applyDelta(page, page.no, record.lsn, record.delta);
  return page;
}

/** The stored page with one more version, written out of place (SIGMOD'17 §3.2). */
export const appendPageVersion = (stored: StoredPage, image: Page): StoredPage => ({
  versions: [...stored.versions, image],
  originals: [...stored.originals, image],
  headLsn: stored.headLsn,
  chainLength: 0,
});

/** The index of the record with this LSN in a segment's log, before another index; -1 when it is not there. */
function findLogIndex({ log }: Segment, lsn: Lsn, before: number): number {
  // Where the group has every record of the volume, as mostly, its LSNs have no holes, and tell the place.
  let low = Math.max(0, before - 1 - ((log.at(before - 1)?.lsn ?? lsn) - lsn));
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
 * The records of a page in (above, upTo], oldest first, found by walking the block chain back from
 * the page's newest record (SIGMOD'18 §2.2).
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

/** How many records of a page with this newest record lie above an LSN, in the log held here. */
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
