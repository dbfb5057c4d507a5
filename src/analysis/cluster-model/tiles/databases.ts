import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { findPageOwners } from '../../history/fleet/page-owners.ts';
import { latestPages } from '../../history/row/latest-page.ts';
import type { ClusterSource } from '../options.ts';

/** Returns the databases that have pages in a protection group, in the catalog's order. */
export function databasesInGroup({ view, inspect }: ClusterSource, id: GroupId): readonly string[] {
  const { firstPage = 0, lastPage = -1 } = view.groups[id] ?? {};
  const owners = [...inspect((world) => findPageOwners(latestPages(view, world)))];
  const inGroup = owners.filter(([page]) => firstPage <= page && page <= lastPage);
  return [...new Set(inGroup.map(([, { database }]) => database))];
}
