import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { findPageOwners } from '../../history/fleet/page-owners.ts';
import { latestPages } from '../../history/row/latest-page.ts';

interface Moment {
  readonly view: ClusterView;
  inspect<T>(read: (world: World) => T): T;
}

/** Returns the databases that have pages in a protection group, in the catalog's order. */
export function databasesInGroup({ view, inspect }: Moment, id: GroupId): readonly string[] {
  const { firstPage = 0, lastPage = -1 } = view.groups[id] ?? {};
  const owners = [...inspect((world) => findPageOwners(latestPages(view, world)))];
  const inGroup = owners.filter(([page]) => firstPage <= page && page <= lastPage);
  return [...new Set(inGroup.map(([, { database }]) => database))];
}
