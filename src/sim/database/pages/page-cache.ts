import type { Lsn, PageNo } from '../ids.ts';
import { forEachEntry, get, put, remove, type SortedMap, valuesOf } from '../sorted-map.ts';
import type { Page } from './page.ts';

interface CacheEntry {
  readonly page: Page;
  /** The value of the cache's `uses` counter when the page was last used. */
  readonly used: number;
}

/**
 * An instance's buffer cache: an immutable LRU cache with a fixed capacity in pages. Only lookups
 * are on the hot path, and they do not allocate.
 */
export interface PageCache {
  readonly capacity: number;
  readonly size: number;
  readonly uses: number;
  readonly pages: SortedMap<PageNo, CacheEntry>;
  /**
   * If true, the cache evicts only pages whose LSN is at or above the VDL, to demonstrate the
   * effect of the reversed inequality printed in SIGMOD'17. See `findEvictionVictim`.
   */
  readonly asPrinted: boolean;
}

export const emptyCache = (capacity: number, asPrinted = false): PageCache => ({
  capacity,
  size: 0,
  uses: 0,
  pages: null,
  asPrinted,
});

/** Returns a cached page without changing the LRU order. */
export function peekPage(cache: PageCache, no: PageNo): Page | undefined {
  return get(cache.pages, no)?.page;
}

/** Marks pages as recently used, in the given order. */
export function touchPages(cache: PageCache, used: readonly PageNo[]): PageCache {
  let { uses, pages } = cache;
  for (const no of used) {
    const entry = get(pages, no);
    if (entry === undefined || entry.used === uses) continue;
    uses++;
    pages = put(pages, no, { page: entry.page, used: uses });
  }
  const { capacity, size, asPrinted } = cache;
  return { capacity, size, uses, pages, asPrinted };
}

/**
 * Inserts or replaces a page and marks it as the most recently used. The caller must make space
 * first.
 */
export function putPage(cache: PageCache, page: Page): PageCache {
  const uses = cache.uses + 1;
  const isNew = get(cache.pages, page.no) === undefined;
  return {
    capacity: cache.capacity,
    size: cache.size + (isNew ? 1 : 0),
    uses,
    pages: put(cache.pages, page.no, { page, used: uses }),
    asPrinted: cache.asPrinted,
  };
}

export function evictPage(cache: PageCache, no: PageNo): PageCache {
  if (get(cache.pages, no) === undefined) return cache;
  const pages = remove(cache.pages, no);
  const { capacity, size, uses, asPrinted } = cache;
  return { capacity, size: size - 1, uses, pages, asPrinted };
}

/**
 * Returns the least recently used page that is not in `keep` and whose changes are all durable
 * (page LSN ≤ VDL), or null if there is none. SIGMOD'17 §4.2.3 prints this inequality reversed,
 * which would evict exactly the pages that storage cannot serve yet.
 */
export function findEvictionVictim(
  cache: PageCache,
  vdl: Lsn,
  keep: readonly PageNo[],
): Page | null {
  let oldest: CacheEntry | null = null;
  forEachEntry(cache.pages, (no, each) => {
    const { lsn } = each.page;
    if ((cache.asPrinted ? lsn < vdl : lsn > vdl) || keep.includes(no)) return;
    if (oldest === null || each.used < oldest.used) oldest = each;
  });
  return (oldest as CacheEntry | null)?.page ?? null;
}

/** Evicts pages until `count` more fit. Returns null if too few pages are evictable. */
export function evictToFit(
  cache: PageCache,
  count: number,
  vdl: Lsn,
  keep: readonly PageNo[],
): PageCache | null {
  let next = cache;
  while (next.size + count > next.capacity) {
    const page = findEvictionVictim(next, vdl, keep);
    if (page === null) return null;
    next = evictPage(next, page.no);
  }
  return next;
}

/**
 * Applies `transform` to every cached page, preserving the LRU order. A null result evicts the
 * page.
 */
export function mapCachedPages(
  cache: PageCache,
  transform: (page: Page) => Page | null,
): PageCache {
  let { pages, size } = cache;
  forEachEntry(cache.pages, (no, { page, used }) => {
    const next = transform(page);
    pages = next === null ? remove(pages, no) : put(pages, no, { page: next, used });
    if (next === null) size--;
  });
  const { capacity, uses, asPrinted } = cache;
  return { capacity, size, uses, pages, asPrinted };
}

/** Returns all cached pages, sorted by page number. */
export const cachedPages = (cache: PageCache): readonly Page[] =>
  valuesOf(cache.pages).map(({ page }) => page);
