/** The map's labels, each from its longest wording to its shortest, and its descriptions. */
import { extent } from 'd3-array';
import type { Wordings } from '../../../../analysis/cluster/model.ts';
import type { VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import type { GroupId } from '../../../../sim/aurora/volume/record.ts';
import {
  capitalize,
  formatCount,
  formatList,
  plural,
  spellCount,
} from '../../../../text/format.ts';
import { describeGroup, nameGroups } from '../tiles/describe.ts';

export function titleWordings(
  { lanes, groups }: VolumeMapModel,
  groupsPerColumn: number,
): Wordings {
  const databases = lanes.length > 0 ? `${formatCount(lanes.length, 'database')} in ` : '';
  const [long, short] = ['protection group', 'group'].map((each) =>
    formatCount(groups.length, each),
  );
  return [
    `One volume: ${databases}${long} of 10 GB, ${spellCount(groupsPerColumn, 'group')} per column`,
    `One volume: ${databases}${long} of 10 GB`,
    `One volume: ${databases}${short} of 10 GB`,
    `One volume: ${databases}${short}`,
    `${databases}${short}`,
    `One volume: ${short}`,
    `${short}`,
  ];
}

/** Names the groups that are worst off. It is empty while no group has lost a copy. */
export function lossWordings(map: VolumeMapModel): Wordings {
  const { groups, stopped, endangered } = map;
  const damaged = groups.flatMap(({ id, missing }) => (missing.length > 0 ? id : []));
  const ids = [stopped, endangered, damaged].find(({ length }) => length > 0) ?? [];
  const first = groups[ids[0] ?? -1];
  if (!first) return [];
  const lost = [...new Set(extent(ids, (id) => groups[id]?.missing.length))];
  const down = `${lost.join(' to ')} ${plural(lost.at(-1) ?? 0, 'copy', 'copies')} down`;
  const counted = formatCount(ids.length, 'group');
  const has = plural(ids.length, 'has', 'have');
  const names = ids === damaged ? [counted] : [capitalize(nameGroups(ids)), counted];
  const kill =
    ids.length === 1
      ? `Killing ${formatList(map.criticalNodes(first.id), 'disjunction')} would`
      : 'One more could';
  const effect =
    ids === endangered
      ? `. ${kill} stop writes`
      : `, and ${ids === stopped ? 'no' : 'still a'} write quorum`;
  return names.flatMap((name) => [`${name} ${has} ${down}${effect}`, `${name}: ${down}`]);
}

export function routeWordings({ route, groups }: VolumeMapModel): Wordings {
  if (!route) return [];
  const { row, group, otherGroupCount } = route;
  const nodes = groups[group]?.nodes ?? [];
  const path = `${row ? `${row.name} → page ${row.page}` : 'the write'} → group ${group}`;
  const others = otherGroupCount > 0 ? `, and ${formatCount(otherGroupCount, 'more group')}` : '';
  // A statement can also look for a row that does not exist.
  const start = row ? `${row.name} belongs on page ${row.page}, in` : 'the write goes to';
  const rest =
    otherGroupCount > 0
      ? `. The statement also writes ${formatCount(otherGroupCount, 'other group')}`
      : '';
  return [
    `${start} group ${group}, whose copies are on ${formatList(nodes)}${rest}`,
    `${path}${others || ` → ${formatCount(nodes.length, 'node')}`}`,
    path,
  ];
}

export function growthWordings(
  { groups, lanes, newGroups }: VolumeMapModel,
  landed: GroupId,
): Wordings {
  const added = `+${10 * newGroups.length} GB: ${formatCount(newGroups.length, 'new group')}`;
  const nodes = groups[landed]?.nodes ?? [];
  const isEmpty = lanes.every((lane) => newGroups.every((id) => !lane.groups.includes(id)));
  return [
    `${added}${isEmpty ? ', still empty' : ''}. The latest has its copies on ${formatList(nodes)}`,
    `${added}, each on ${spellCount(nodes.length, 'node')}`,
    added,
  ];
}

export function describeColumn({ groups, lanes }: VolumeMapModel, id: GroupId): string {
  const { nodes = [], missing = [], shortfall = 0 } = groups[id] ?? {};
  const places = nodes.map((node) => (missing.includes(node) ? `${node} (down)` : node));
  const databases = lanes.flatMap(({ name, groups: own }) => (own.includes(id) ? name : []));
  const quorum = shortfall > 0 ? ' It has no write quorum.' : '';
  return describeGroup(id, databases, places) + quorum;
}

/** Says what a storage node holds of the volume, and whether a write quorum depends on it. */
export function describeNode(map: VolumeMapModel, node: string, held: readonly GroupId[]): string {
  const dependent = held.filter((id) => map.criticalNodes(id).includes(node));
  const effect =
    dependent.length > 0
      ? ` Killing it leaves ${nameGroups(dependent)} without a write quorum.`
      : '';
  return `${node} has a copy of ${formatCount(held.length, 'group')}.${effect}`;
}

export const describeMap = ({ lanes }: VolumeMapModel, ...labels: readonly Wordings[]): string =>
  [
    ...lanes.map(
      ({ name, groups }) =>
        `The ${name} database has pages in ${formatCount(groups.length, 'group')}.`,
    ),
    ...labels.flatMap(([longest]) => (longest ? `${capitalize(longest)}.` : [])),
  ].join(' ');
