/**
 * The buffer cache runs in its own process, so it survives a restart of the database engine but not
 * of the host (AWS documentation: Survivable page cache).
 *
 * A surviving cache is a snapshot as of the instance's VDL. Everything up to that LSN is durable,
 * so no recovery can truncate it. Before the instance serves again, `catchUpCache` applies the redo
 * since then and drops the pages for which that redo is no longer available.
 */
import { databaseWith } from '../../database/database.ts';
import { mapCachedPages, type PageCache } from '../../database/pages/page-cache.ts';
import { NO_STREAM_EPOCH } from '../replica/replica.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { WarmCachePoints } from '../writer/recovery-state.ts';
import type { Instance } from './instance.ts';

export const bufferCacheOf = (instance: Instance): PageCache =>
  instance.role === 'writer' ? instance.db.cache : instance.cache;

export const cacheSurvivesRestart = ({ settings }: Instance): boolean =>
  engineHasRule(settings.engine, 'cache survives an engine restart');

/**
 * Returns the `stopped` instance with the surviving part of the buffer cache that it had while
 * `running`.
 */
export function withSurvivingCache(stopped: Instance, running: Instance): Instance {
  if (!cacheSurvivesRestart(running)) return stopped;
  // Recovery may truncate changes above the VDL, and a page cannot be rolled back to an earlier LSN.
  const { vdl } = cacheSnapshotPoint(running);
  const cache = mapCachedPages(bufferCacheOf(running), (page) => (page.lsn <= vdl ? page : null));
  if (stopped.role === 'writer') return { ...stopped, db: databaseWith(stopped.db, { cache }) };
  // Redo that was received but not applied is lost, so the replica must attach again instead of resuming.
  return { ...stopped, cache, streamEpoch: NO_STREAM_EPOCH };
}

/** Returns the VDL and per-group LSNs up to which the instance's cached pages are current. */
export function cacheSnapshotPoint(instance: Instance): WarmCachePoints {
  if (instance.role === 'replica')
    return { vdl: instance.vdl, tails: [...instance.groups].map(({ tail }) => tail) };
  // Use the VDL for every group, because an interrupted recovery may have advanced the groups'
  // tails without updating the cache.
  const { vdl } = instance.volume;
  return { vdl, tails: [...instance.groups].map(() => vdl) };
}
