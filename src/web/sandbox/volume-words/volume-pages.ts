/** Reads the volume's pages as its most complete copies have them, whether or not their nodes are up. */
import { greatest } from 'd3-array';
import type { ClusterSource } from '../../../analysis/cluster-model/options.ts';
import { findPageOwners } from '../../../analysis/history/fleet/page-owners.ts';
import { segmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { applyDelta } from '../../../sim/database/pages/delta.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, emptyPage, type Page } from '../../../sim/database/pages/page.ts';
import { isSegmentDataIntact } from '../../../status/cluster/reachability.ts';

export function readPage({ view, inspect }: ClusterSource, no: PageNo): Page {
  const copies = view.groups
    .find(({ lastPage }) => no <= lastPage)
    ?.segments.filter((each) => each.kind === 'full' && isSegmentDataIntact(view, each));
  const segment = greatest(copies ?? [], ({ scl }) => scl);
  if (!segment) return emptyPage(no);
  const { stored, laterRecords } = inspect((world) => segmentPageView(world, segment.id, no));
  return laterRecords.reduce((page, { lsn, delta }) => applyDelta(page, no, lsn, delta), stored);
}

export const readCatalog = (source: ClusterSource) => catalogBodyOf(readPage(source, CATALOG_PAGE));

export function databasesInGroup(source: ClusterSource, id: number): readonly string[] {
  const { firstPage = 0, lastPage = -1 } = source.view.groups[id] ?? {};
  const owners = [...findPageOwners((no) => readPage(source, no))];
  const inGroup = owners.filter(([no]) => firstPage <= no && no <= lastPage);
  return [...new Set(inGroup.map(([, { database }]) => database))];
}
