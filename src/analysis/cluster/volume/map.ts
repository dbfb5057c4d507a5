/** Derives the volume map that stands above the tiles, and above an opened group. */

import { GROUPS_PER_PRESS } from '../../../scenario/acts/spaced-growth.ts';
import { isRecordAnnulled, isRecordDurable } from '../../../sim/aurora/view/record-state.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId, LogRecord } from '../../../sim/aurora/volume/record.ts';
import { criticalNodesOf } from '../../../status/cluster/critical-nodes.ts';
import { countGroupCopies } from '../../../status/cluster/group-copies.ts';
import { groupOfPage } from '../../requests/row/latest-page.ts';
import type { Context } from '../context.ts';
import type { ClusterModel } from '../model.ts';
import { locateDatabases } from '../tiles/databases.ts';
import { openedGroupId } from '../tiles/has-tiles.ts';
import type { LitCell, MapRoute, VolumeMapModel } from '../tiles/map-model.ts';
import { isAboutGrowth, newGroupsOf } from './new-group.ts';

/** Lights the cells of `drawn`, and of every record that the writer is waiting for. */
function writtenCells(context: Context, drawn: readonly LogRecord[]): readonly LitCell[] {
  const { view, inspect } = context;
  const { owners } = locateDatabases(context);
  const { pending } = inspect((world) => getCurrentWriter(world).context.volume);
  const cells = new Map<string, LitCell>();
  const withTablePages = new Set<GroupId>();
  // The pending records come last, so that a cell turns green only once all its records are durable.
  for (const { lsn, group, page } of [...drawn, ...pending]) {
    if (isRecordAnnulled(view, lsn, group)) continue;
    const database = owners.get(page)?.database ?? null;
    if (database !== null) withTablePages.add(group);
    const state = isRecordDurable(view, lsn, group) ? 'durable' : 'pending';
    cells.set(`${group} ${database ?? ''}`, { group, database, state });
  }
  return [...cells.values()].filter(
    ({ group, database }) => database || !withTablePages.has(group),
  );
}

function deriveRoute(context: Context, { row }: ClusterModel): MapRoute | null {
  const { group: wired, write, request } = context;
  const written = request.read ? [] : (write?.groups.map(({ id }) => id) ?? []);
  const group = row ? groupOfPage(context, row.page)?.id : written.find((id) => id === wired.id);
  if (group === undefined) return null;
  return {
    group,
    row: row ? { name: row.name, page: row.page } : null,
    database: (row && locateDatabases(context).owners.get(row.page)?.database) ?? null,
    otherGroupCount: written.filter((id) => id !== group).length,
  };
}

function countPlaces({ view, placement }: Context): number {
  const added = view.groups.length + Number(!!view.control.growing) - placement.groups;
  return placement.groups + GROUPS_PER_PRESS * Math.max(1, Math.ceil(added / GROUPS_PER_PRESS));
}

/** An opened group leaves other groups' writes to the map, which gets the latest as `write`. */
export function deriveMap(
  context: Context,
  model: ClusterModel,
  write = context.write,
): VolumeMapModel {
  const { view, options, request, group: wired } = context;
  const groups = countGroupCopies(view);
  const route = deriveRoute(context, model);
  const read: LitCell[] =
    route && request.read ? [{ group: route.group, database: route.database, state: 'read' }] : [];
  const criticalNodes = (id: GroupId): readonly string[] =>
    view.groups[id] ? criticalNodesOf(view, view.groups[id]) : [];
  const isOpen = openedGroupId(options.opened) === wired.id;
  const damaged = groups.filter(({ missing, shortfall }) => missing.length > 0 || shortfall > 0);
  const stopped = damaged.flatMap(({ id, shortfall }) => (shortfall > 0 ? id : []));
  const endangered = damaged.flatMap(({ id }) => (criticalNodes(id).length > 0 ? id : []));
  const [worst = wired.id] =
    options.follows || stopped.includes(wired.id) ? [] : [...stopped, ...endangered];
  return {
    groups,
    lanes: locateDatabases(context).lanes,
    cells: [
      ...writtenCells(context, options.follows === 'read' ? [] : (write?.logged ?? [])),
      ...read,
      ...(options.mapNote?.cells ?? []),
    ],
    route,
    note: options.mapNote,
    defaultGroup: worst,
    pickedGroup: isOpen ? wired.id : (groups[options.pickedGroup ?? -1]?.id ?? null),
    isOpen,
    isPickable: !context.hides('group picker'),
    placeCount: countPlaces(context),
    newGroups: newGroupsOf(context),
    isAdding: !!view.control.growing,
    showsGrowth: isAboutGrowth(options),
    stopped,
    endangered,
    criticalNodes,
  };
}
