/**
 * The buffer cache runs in its own process, so it survives a restart of the database engine but not of the host
 * (AWS documentation: Survivable page cache).
 *
 * A surviving cache is a snapshot as of the instance's VDL. Everything up to that LSN is durable, so no recovery can
 * truncate it. Before the instance serves again, `refreshed` applies the redo since then and drops the pages for which
 * that redo is no longer available.
 */
import { databaseWith } from '../../database/database.ts';
import { mapCachedPages, type PageCache } from '../../database/pages/page-cache.ts';
import { NO_STREAM_EPOCH } from '../replica/replica.ts';
import { playsBy } from '../settings/engine-version.ts';
import type { Warm } from '../writer/recovery-state.ts';
import type { Instance } from './instance.ts';

export const cacheOf = (instance: Instance): PageCache =>
  instance.role === 'writer' ? instance.db.cache : instance.cache;

export const cacheSurvives = ({ settings }: Instance): boolean =>
  playsBy(settings.engine, 'cache survives an engine restart');

/** Gives a `stopped` instance the part of its cache that survives from when it was `running`. */
export function withSurvivingCache(stopped: Instance, running: Instance): Instance {
  if (!cacheSurvives(running)) return stopped;
  // Recovery may truncate changes above the VDL, and a page cannot be rolled back to an earlier LSN.
  const { vdl } = snapshotPoint(running);
  const cache = mapCachedPages(cacheOf(running), (page) => (page.lsn <= vdl ? page : null));
  if (stopped.role === 'writer') return { ...stopped, db: databaseWith(stopped.db, { cache }) };
  // Redo that was received but not applied is lost, so the replica must attach again instead of resuming.
  return { ...stopped, cache, streamEpoch: NO_STREAM_EPOCH };
}

/** The point up to which the instance's cached pages have all of their redo. */
export function snapshotPoint(instance: Instance): Warm {
  if (instance.role === 'replica')
    return { vdl: instance.vdl, tails: [...instance.groups].map(({ tail }) => tail) };
  // An interrupted recovery may have moved the groups' tails without refreshing the cache, but not the VDL.
  const { vdl } = instance.volume;
  return { vdl, tails: [...instance.groups].map(() => vdl) };
}
