import type { Segment } from '../../sim/aurora/storage/segment.ts';
import { getStorageNode, type World } from '../../sim/aurora/view/view-actors.ts';
import { applyDelta } from '../../sim/database/pages/delta.ts';
import type { Page } from '../../sim/database/pages/page.ts';

/** While a disk writes records into its pages, returns the versions that a page passes through. */
export function absorbedVersions(world: World, segment: Segment, no: number): readonly Page[] {
  const job = getStorageNode(world, segment.host).context.background[0]?.request.job;
  const stored = segment.pages[no - segment.firstPage]?.versions.at(-1);
  if (!stored || job?.kind !== 'background' || !['coalesce', 'collect'].includes(job.step))
    return [];
  const versions = [stored];
  for (const { page, lsn, delta } of segment.log)
    if (page === no && lsn > stored.lsn)
      versions.push(applyDelta(versions.at(-1)!, no, lsn, delta));
  return versions;
}
