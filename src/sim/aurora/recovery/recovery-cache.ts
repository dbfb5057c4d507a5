import type { Lsn } from '../../database/ids.ts';
import { applyNewerRecords } from '../../database/pages/delta.ts';
import { mapCachedPages, type PageCache } from '../../database/pages/page-cache.ts';
import { type EngineVersion, engineHasRule } from '../settings/engine-version.ts';
import { isInRanges, type TruncationRange } from '../volume/epochs.ts';
import type { LogRecord } from '../volume/record.ts';

/** The available part of a protection group's log, and the LSN of the group's last record. */
interface GroupLogTail {
  readonly tail: Lsn;
  readonly records: readonly LogRecord[];
}

/**
 * Brings a replica's cache up to a later VDL after it missed part of the redo stream (protocol
 * choice). `cachedTails` holds the last LSN of each group that the cache reflects, and newer
 * records are applied to the cached pages. If the available log of a group does not reach back that
 * far, the group's pages are evicted and can be read from storage again.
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

/**
 * Evicts the pages whose last change was annulled. A cache that survives a failover holds only
 * durable changes, so this finds a page only after a recovery has lost a commit.
 */
export const withoutAnnulledPages = (
  cache: PageCache,
  ranges: readonly TruncationRange[],
  engine: EngineVersion,
): PageCache =>
  engineHasRule(engine, 'annulled pages are evicted')
    ? mapCachedPages(cache, (page) => (isInRanges(ranges, page.lsn) ? null : page))
    : cache;

/**
 * Returns the group's records above LSN `above` in order, or null if any of them is unavailable.
 */
function recordsAbove({ tail, records }: GroupLogTail, above: Lsn): readonly LogRecord[] | null {
  const byLsn = new Map(records.map((record) => [record.lsn, record]));
  const chain: LogRecord[] = [];
  for (let lsn = tail; lsn > above;) {
    const record = byLsn.get(lsn);
    if (record === undefined) return null;
    chain.push(record);
    lsn = record.prevSegmentLsn;
  }
  return chain.reverse();
}
