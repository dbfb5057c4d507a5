import { admitToCache } from '../../database/apply-mtr.ts';
import type { Database } from '../../database/database.ts';
import type { Page } from '../../database/pages/page.ts';
import { type Effect, NO_EFFECTS } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { evictedPageNotes } from '../access/page-fetch.ts';
import type { Writer } from './writer.ts';

/**
 * Adds a page read from storage to the buffer cache. Only pages whose LSN is at or below the VDL
 * can be evicted to make room. SIGMOD'17 §4.2.3 says "at or above", but only pages at or below the
 * VDL are durable.
 */
export function admitPage(writer: Mutable<Writer>, page: Page, effects: Effect[]): void {
  const { vdl } = writer.volume;
  const db = admitToCache(writer.db, page, vdl);
  if (db.cache.size === writer.db.cache.size)
    effects.push(...evictedPageNotes(writer.id, writer.db.cache, db.cache, vdl));
  writer.db = db;
}

/**
 * Returns a note for each page evicted between two database states. Skips the comparison unless the
 * cache has shrunk.
 */
export function evictionNotes(
  before: Database,
  after: Database,
  instance: string,
  vdl: number,
): readonly Effect[] {
  return after.cache.size < before.cache.size
    ? evictedPageNotes(instance, before.cache, after.cache, vdl)
    : NO_EFFECTS;
}
