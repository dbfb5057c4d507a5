/** Reads the followed row's value from a storage node's queue, log, stored pages and page cache. */

import { pageRecordsBetween } from '../../../sim/aurora/storage/rebuild-page.ts';
import type { Segment } from '../../../sim/aurora/storage/segment.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import type { PageReadLifecycle } from '../../requests/read/page-read-lifecycle.ts';
import { type RowAddress, valueInPage, valueInRecord } from '../../requests/row/row-value.ts';
import type { RowInNode, RowRecord } from '../interior-model.ts';

/** The row of a write also has the LSN and the value of that write's record. */
type FollowedRow = RowAddress & { readonly lsn?: Lsn; readonly after?: RowRecord['value'] };

export interface Followed {
  readonly read: PageReadLifecycle | null;
  readonly row: FollowedRow | null;
}

function newestRecord(records: readonly LogRecord[], row: RowAddress): RowRecord | null {
  const record = records.findLast((each) => valueInRecord(each, row) !== undefined);
  return record ? { lsn: record.lsn, value: valueInRecord(record, row) ?? null } : null;
}

function loggedRecords(segment: Segment, { page, lsn = Infinity }: FollowedRow) {
  const { log, pages, firstPage, scl, aboveGap } = segment;
  const stored = pages[page - firstPage]?.versions.at(-1);
  // A tail segment does not chain its records by page.
  const complete = stored
    ? pageRecordsBetween(segment, page - firstPage, Math.min(stored.lsn, lsn - 1), scl)
    : (log.at(log.firstIndex((record) => record.lsn >= lsn)) ?? []);
  return [complete, aboveGap].flat();
}

function compareVersions(row: FollowedRow, recordLsn: Lsn | null, storedLsn: Lsn, cached?: Page) {
  if (recordLsn === null) return null;
  const latestLsn = Math.max(row.lsn ?? 0, recordLsn);
  return { stored: storedLsn >= latestLsn, cached: (cached?.lsn ?? 0) >= latestLsn };
}

export function deriveRowInNode(
  segment: Segment,
  queue: readonly LogRecord[],
  row: FollowedRow,
): RowInNode {
  const versions = segment.pages[row.page - segment.firstPage]?.versions ?? [];
  const storedLsn = versions.at(-1)?.lsn ?? 0;
  const stored = versions.map((page) => valueInPage(page, row));
  const records = loggedRecords(segment, row);
  const [queued, logged] = [newestRecord(queue, row), newestRecord(records, row)];
  const cached = segment.pageCache.find(({ no }) => no === row.page);
  const isStored = storedLsn >= (row.lsn ?? Infinity) && stored.at(-1) === row.after;
  const discardedLsn = isStored && !logged ? (row.lsn ?? null) : null;
  return {
    page: row.page,
    key: row.shownKey,
    queued,
    logged: logged && { ...logged, isMerged: logged.lsn <= storedLsn },
    discardedLsn,
    stored,
    cached: cached && valueInPage(cached, row),
    isUpToDate: compareVersions(row, queued?.lsn ?? logged?.lsn ?? discardedLsn, storedLsn, cached),
  };
}
