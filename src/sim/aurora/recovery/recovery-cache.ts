import type { Lsn } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import type { Page } from '../../database/pages/page.ts';
import { mapCachedPages, type PageCache } from '../../database/pages/page-cache.ts';
import type { LogRecord } from '../volume/record.ts';

/** What is at hand of a group's log, and where it ends. */
interface GroupLogTail {
  readonly tail: Lsn;
  readonly records: readonly LogRecord[];
}

/**
 * The cache of a replica at a later VDL, where it missed the stream (protocol choice). Its pages are current
 * up to `cachedTails`, the last record of each group then; what the log has for them since is applied, as a
 * replica would. Where the log at hand does not reach back so far, the group's pages go: storage has them.
 */
export function catchUpCache(
  cache: PageCache,
  cachedTails: readonly Lsn[],
  groups: readonly GroupLogTail[],
  groupOf: (page: number) => number,
): PageCache {
  const pending = groups.map((group, id) => recordsAbove(group, cachedTails[id] ?? 0));
  return mapCachedPages(cache, (page) => {
    const records = pending[groupOf(page.no)] ?? null;
    return records === null ? null : applyNewerRecords(page, records);
  });
}

/** The group's records above a point, in order; null when not all of them are at hand. */
function recordsAbove({ tail, records }: GroupLogTail, above: Lsn): readonly LogRecord[] | null {
  const byLsn = new Map(records.map((record) => [record.lsn, record]));
  const chain: LogRecord[] = [];
  for (let lsn = tail; lsn > above; ) {
    const record = byLsn.get(lsn);
    if (record === undefined) return null;
    chain.push(record);
    lsn = record.prevSegmentLsn;
  }
  return chain.reverse();
}

function applyNewerRecords(page: Page, records: readonly LogRecord[]): Page {
  let image = page;
  for (const { page: no, lsn, delta } of records)
    if (no === page.no && lsn > image.lsn) image = applyDelta(image, no, lsn, delta);
  return image;
}
