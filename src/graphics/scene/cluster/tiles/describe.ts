/** Describes the tiles for screen readers, and a copy for the pointer. */
import { extent, group, sort } from 'd3-array';
import type { NodeModel } from '../../../../analysis/cluster/model.ts';
import type { CopyState, VolumeModel } from '../../../../analysis/cluster/tiles/volume-model.ts';
import { formatCount, formatList, formatNumber, plural } from '../../../../text/format.ts';

/** A longer list of groups is only counted. */
const MAX_NAMED_GROUPS = 12;

/** The states that a copy can have on a node that is running. */
const OWN_STATES: Partial<Record<CopyState, string>> = {
  destroyed: 'empty',
  down: 'out of reach',
  corrupted: 'corrupted',
  rebuilt: 'newly rebuilt',
};

export function nameGroups(ids: readonly number[]): string {
  return ids.length > MAX_NAMED_GROUPS
    ? formatCount(ids.length, 'group')
    : `${plural(ids.length, 'group')} ${formatList(ids.map(String))}`;
}

/** Describes the copies whose state does not follow from their node's. */
function describeOwnStates({ copies }: VolumeModel, nodes: readonly NodeModel[]): string[] {
  const found: { node: string; id: number; words: string }[] = [];
  for (const { id: node, health } of nodes)
    for (const { state, group: id } of copies.get(node) ?? []) {
      const words = state !== 'idle' && health === 'up' && OWN_STATES[state];
      if (words) found.push({ node, id, words });
    }
  return [...group(found, ({ words }) => words)].map(([words, list]) => {
    const groups = nameGroups(sort(new Set(list.map(({ id }) => id))));
    const hosts = formatList([...new Set(list.map(({ node }) => node))]);
    return `${formatCount(list.length, 'copy', 'copies')} of ${groups} ${plural(list.length, 'is', 'are')} ${words}, on ${hosts}`;
  });
}

export const nodesOfGroup = ({ copies }: VolumeModel, id: number): readonly string[] =>
  [...copies].flatMap(([node, list]) => (list.some((copy) => copy.group === id) ? node : []));

/** Each of `places` is a node's name, which a note may follow. */
export function describeGroup(
  id: number,
  databases: readonly string[],
  places: readonly string[],
): string {
  const contents = databases.length > 0 ? `pages of ${formatList(databases)}` : 'no table pages';
  return `Group ${id} has ${contents}. Its copies are on ${formatList(places)}.`;
}

export function describeSquare(volume: VolumeModel, id: number): string {
  const places = [...volume.copies].flatMap(([node, list]) =>
    list
      .filter((copy) => copy.group === id)
      .map(({ state }) => (OWN_STATES[state] ? `${node} (${OWN_STATES[state]})` : node)),
  );
  return describeGroup(id, volume.databasesIn(id), places);
}

export function describeTiles(volume: VolumeModel, nodes: readonly NodeModel[]): string {
  const { copies, groupCount, writtenGroup, pickedGroup, groupsWithoutQuorum, repairs } = volume;
  const perNode = [...new Set(extent(copies.values(), ({ length }) => length))].join(' to ');
  const faulty = group(
    nodes.filter(({ note }) => note),
    ({ status }) => status,
  );
  const placeOf = (id: number) => `group ${id}, on ${formatList(nodesOfGroup(volume, id))}`;
  const ways = repairs
    .slice(0, 2 * MAX_NAMED_GROUPS)
    .map(({ from, to, copied }) => `${from.node} to ${to.node}, ${Math.round(copied * 100)}%`);
  return [
    `${formatNumber(nodes.length)} storage nodes hold ${formatCount(groupCount, 'protection group')}, with ${perNode} copies on each node`,
    ...[...faulty].map(([status, list]) => `${formatList(list.map(({ id }) => id))}: ${status}`),
    ...describeOwnStates(volume, nodes),
    groupsWithoutQuorum.length > 0 && `No write quorum in ${nameGroups(groupsWithoutQuorum)}`,
    repairs.length > 0 &&
      `Repairing ${formatCount(repairs.length, 'copy', 'copies')}: ${ways.join('; ')}`,
    pickedGroup !== null && `Marked: ${placeOf(pickedGroup)}`,
    writtenGroup !== null &&
      nodes.some(({ wire }) => wire) &&
      `The wires lead to ${placeOf(writtenGroup)}`,
  ]
    .filter(Boolean)
    .join('. ');
}
