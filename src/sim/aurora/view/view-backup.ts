import type { Lsn } from '../../database/ids.ts';
import { latestRestorePoint } from '../backup/object-store.ts';
import { isVersionIntact } from '../storage/rebuild-page.ts';
import type { Segment } from '../storage/segment.ts';
import type {
  CorruptPageView,
  ObjectStoreView,
  RestoredVolumeView,
} from '../volume/control-views.ts';
import { RESTORED_INSTANCE_ID } from '../volume/topology.ts';
import { getObjectStore, getRestoredVolume, type World } from './view-actors.ts';

/**
 * Returns the latest point to which the volume can be restored, or null if backups are disabled.
 */
export function objectStoreView(world: World, vdl: Lsn): ObjectStoreView | null {
  if (world.network.cluster.config.backupEveryUs === 0) return null;
  const { context: store } = getObjectStore(world);
  const { vdl: backedUpTo, atUs } = latestRestorePoint(store);
  return { backedUpTo, restorableToUs: atUs, behind: vdl - backedUpTo };
}

/** Returns the volume restored from the backup, or null if no restore has started. */
export function restoredVolumeView(world: World): RestoredVolumeView | null {
  if (world.actor(RESTORED_INSTANCE_ID) === undefined) return null;
  const { context: volume, state } = getRestoredVolume(world);
  const { mark, pendingGroups, groupCount } = volume;
  if (mark === null || state === 'absent') return null;
  const isReplaying = pendingGroups.length < groupCount;
  return {
    state: state === 'ready' ? 'open' : isReplaying ? 'replaying' : 'copying',
    asOfUs: mark.atUs,
    vdl: mark.vdl,
    percent:
      state === 'ready'
        ? 100
        : Math.floor((100 * (groupCount - pendingGroups.length)) / (groupCount + 1)),
  };
}

/**
 * Lists the pages that have a stored version with a bad checksum, including those that the segment
 * has not detected yet.
 */
export function corruptPageViews({
  pages,
  scrub,
  firstPage,
}: Pick<Segment, 'pages' | 'scrub' | 'firstPage'>): readonly CorruptPageView[] {
  if (scrub.verifiedScl > 0 && scrub.badBlocks.length === 0) return NO_DAMAGE;
  return pages.flatMap((stored, index) => {
    const isCorrupt = stored.versions.some((_, i) => !isVersionIntact(stored, i));
    if (!isCorrupt) return [];
    const page = firstPage + index;
    const isDetected = scrub.badBlocks.some((each) => each.page === page);
    return [{ page, state: isDetected ? 'repairing' : 'unnoticed' } as const];
  });
}

const NO_DAMAGE: readonly CorruptPageView[] = [];
