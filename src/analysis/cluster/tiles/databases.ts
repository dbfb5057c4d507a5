/** Finds where the databases lie in the volume. */

import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { getCurrentWriter, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { CATALOG_PAGE, groupOf } from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf } from '../../../sim/database/pages/page.ts';
import type { Inspectable } from '../../requests/row/latest-page.ts';
import { latestPages } from '../../requests/row/latest-page.ts';
import { findPageOwners, type TablePageOwner } from '../pages/page-owners.ts';
import type { DatabaseLane } from './map-model.ts';

interface DatabasePlaces {
  readonly owners: ReadonlyMap<PageNo, TablePageOwner>;
  /** In the catalog's order. */
  readonly lanes: readonly DatabaseLane[];
}

function findPlaces(view: ClusterView, world: World): DatabasePlaces {
  const getPage = latestPages(view, world);
  const [owners, catalog] = [findPageOwners(getPage), getPage(CATALOG_PAGE)];
  const databases = catalog ? catalogBodyOf(catalog).databases : [];
  const groups = new Map(databases.map(({ name }) => [name, new Set<GroupId>()]));
  for (const [page, { database }] of owners)
    groups.get(database)?.add(groupOf(world.network.cluster.config, page));
  return { owners, lanes: [...groups].map(([name, ids]) => ({ name, groups: [...ids] })) };
}

/** Every change to a page passes through the writer's cache, so most frames reuse the last search. */
const placesByCache = new WeakMap<object, DatabasePlaces>();

export const locateDatabases = ({ view, inspect }: Inspectable): DatabasePlaces =>
  inspect((world) => {
    const { cache } = getCurrentWriter(world).context.db;
    const places = placesByCache.get(cache) ?? findPlaces(view, world);
    placesByCache.set(cache, places);
    return places;
  });

/** Returns the databases that have pages in a protection group, in the catalog's order. */
export const databasesInGroup = (moment: Inspectable, id: GroupId): readonly string[] =>
  locateDatabases(moment).lanes.flatMap(({ name, groups }) => (groups.includes(id) ? name : []));
