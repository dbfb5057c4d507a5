/** Describes the tiles for screen readers, and a copy for the pointer. */
import { extent, group } from 'd3-array';
import type { NodeModel } from '../../../../analysis/cluster-model/model.ts';
import type { VolumeModel } from '../../../../analysis/cluster-model/tiles/volume-model.ts';
import { formatCount, formatList, formatNumber, plural } from '../../../../text/format.ts';

/** A longer list of groups is only counted. */
const MAX_NAMED_GROUPS = 12;

export const nodesOfGroup = ({ copies }: VolumeModel, id: number): readonly string[] =>
  [...copies].flatMap(([node, list]) => (list.some((copy) => copy.group === id) ? node : []));

export function describeGroup(volume: VolumeModel, id: number): string {
  const databases = volume.databasesIn(id);
  const contents =
    databases.length > 0
      ? `It has pages of the ${formatList(databases)} ${plural(databases.length, 'database')}.`
      : 'No table has a page in it.';
  return `Protection group ${id} has copies on ${formatList(nodesOfGroup(volume, id))}. ${contents}`;
}

export function describeTiles(volume: VolumeModel, nodes: readonly NodeModel[]): string {
  const { copies, groupCount, writtenGroup, pickedGroup, groupsWithoutQuorum, repairs } = volume;
  const perNode = [...new Set(extent(copies.values(), ({ length }) => length))].join(' to ');
  const faulty = group(
    nodes.filter(({ note }) => note),
    ({ status }) => status,
  );
  const placeOf = (id: number) => `group ${id}, on ${formatList(nodesOfGroup(volume, id))}`;
  const blockedCount = groupsWithoutQuorum.length;
  const blocked =
    blockedCount > MAX_NAMED_GROUPS
      ? formatCount(blockedCount, 'group')
      : `${plural(blockedCount, 'group')} ${formatList(groupsWithoutQuorum.map(String))}`;
  const arrows = repairs
    .slice(0, 2 * MAX_NAMED_GROUPS)
    .map(({ from, to, copied }) => `${from.node} to ${to.node}, ${Math.round(copied * 100)}%`);
  return [
    `${formatNumber(nodes.length)} storage nodes hold ${formatCount(groupCount, 'protection group')}, with ${perNode} copies on each node`,
    ...[...faulty].map(([status, list]) => `${formatList(list.map(({ id }) => id))}: ${status}`),
    blockedCount > 0 && `No write quorum in ${blocked}`,
    repairs.length > 0 &&
      `Repairing ${formatCount(repairs.length, 'copy', 'copies')}: ${arrows.join('; ')}`,
    pickedGroup !== null && `Marked: ${placeOf(pickedGroup)}`,
    writtenGroup !== null && `The wires lead to ${placeOf(writtenGroup)}`,
  ]
    .filter(Boolean)
    .join('. ');
}
