/** Joins the entries of several inventories by their identifiers and regions. */

import { group as groupBy } from 'd3-array';
import type { Scope } from './entries.ts';
import { type ClusterEntry, type InstanceEntry, mayShareRegion } from './entries.ts';
import { agreedSettings } from './instance-settings.ts';
import type { Inventory } from './inventory.ts';
import { classifyStatus } from './statuses.ts';

/** Everything that the input says about one cluster. */
export interface JoinedCluster extends Omit<ClusterEntry, 'memberIdentifiers'> {
  /** Sorted by identifier, so that the order of the input does not matter. */
  readonly instances: readonly InstanceEntry[];
  /** True if the inputs disagree on a value, which is then null. */
  readonly hasConflicts: boolean;
  /** True if the inputs disagree on which instances the cluster has. */
  readonly hasMemberConflicts: boolean;
  /** Set if the entries are of several clusters that cannot be separated. */
  readonly mixes: 'accounts' | 'regions' | 'engines' | null;
  /** True if the cluster may have instances that the input omits. */
  readonly isExcerpt: boolean;
}

const distinctValues = <Entry, Key extends keyof Entry>(entries: readonly Entry[], key: Key) =>
  [...new Set(entries.map((entry) => entry[key]))].filter((value) => value !== null).sort();

const disagree = <Entry>(entries: readonly Entry[], ...keys: readonly (keyof Entry)[]): boolean =>
  keys.some((key) => distinctValues(entries, key).length > 1);

/** Nothing says which input is newer, so a value on which they disagree is unknown. */
const agreedValue = <Entry, Key extends keyof Entry>(entries: readonly Entry[], key: Key) =>
  disagree(entries, key) ? null : (distinctValues(entries, key)[0] ?? null);

type HasStatus = Pick<InstanceEntry, 'status'>;

const disagreeOnStatus = (entries: readonly HasStatus[]): boolean =>
  new Set(distinctValues(entries, 'status').map(classifyStatus)).size > 1;

const agreedStatus = (entries: readonly HasStatus[]): string | null =>
  disagreeOnStatus(entries) ? null : (distinctValues(entries, 'status')[0] ?? null);

const mergeInstance = (identifier: string, entries: readonly InstanceEntry[]): InstanceEntry => ({
  identifier,
  region: agreedValue(entries, 'region'),
  accountHash: agreedValue(entries, 'accountHash'),
  cluster: agreedValue(entries, 'cluster'),
  engine: agreedValue(entries, 'engine'),
  isWriter: agreedValue(entries, 'isWriter'),
  tier: agreedValue(entries, 'tier'),
  zone: agreedValue(entries, 'zone'),
  instanceClass: agreedValue(entries, 'instanceClass'),
  settings: agreedSettings(entries.map(({ settings }) => settings)),
  pendingClass: agreedValue(entries, 'pendingClass'),
  pendingIdentifier: agreedValue(entries, 'pendingIdentifier'),
  status: agreedStatus(entries),
  source: distinctValues(entries, 'source')[0] ?? null,
  coverage: agreedValue(entries, 'coverage') ?? 'list',
  isClusterInferred: entries.some(({ isClusterInferred }) => isClusterInferred),
  allowedZones: entries.flatMap(({ allowedZones }) => allowedZones),
});

const hasConflict = (entries: readonly InstanceEntry[]): boolean =>
  disagree(entries, 'isWriter', 'tier', 'zone', 'instanceClass', 'pendingClass') ||
  disagreeOnStatus(entries);

function findMix(
  clusters: readonly ClusterEntry[],
  instances: readonly InstanceEntry[],
): JoinedCluster['mixes'] {
  if (disagree([...clusters, ...instances], 'region')) return 'regions';
  if (disagree([...clusters, ...instances], 'accountHash')) return 'accounts';
  return disagree(clusters, 'engine') || disagree(instances, 'engine') ? 'engines' : null;
}

/** True if the entries come from a whole list, or from pages of a list whose last page is present. */
const isWholeList = (
  entries: readonly InstanceEntry[],
  inventories: readonly Inventory[],
): boolean =>
  entries.some((entry) =>
    entry.coverage === 'page'
      ? inventories.some(
          ({ hasLastPage, instances }) =>
            hasLastPage && instances.every((other) => mayShareRegion(entry, other)),
        )
      : entry.coverage === 'list',
  );

/** Sorts "db-2" before "db-10". */
export const compareIdentifiers = new Intl.Collator('en', { numeric: true }).compare;

function mergeCluster(
  identifier: string | null,
  entries: readonly ClusterEntry[],
  instanceEntries: readonly InstanceEntry[],
  inventories: readonly Inventory[],
): JoinedCluster {
  const groups = [...groupBy(instanceEntries, (entry) => entry.identifier)];
  const members =
    (['ambiguous', 'listed', 'flattened'] as const).find((state) =>
      entries.some((entry) => entry.members === state),
    ) ?? 'absent';
  const hasMemberConflicts = entries.some(
    (entry) =>
      entry.members === 'listed' &&
      groups.some(([name]) => !entry.memberIdentifiers.includes(name)),
  );
  // A member that could not be read may be missing from the instances too.
  const isComplete =
    members === 'listed' ||
    (isWholeList(instanceEntries, inventories) &&
      entries.every(
        (entry) => entry.members !== 'flattened' || entry.memberIdentifiers.length === 0,
      ));
  return {
    identifier,
    region: agreedValue([...entries, ...instanceEntries], 'region'),
    accountHash: agreedValue([...entries, ...instanceEntries], 'accountHash'),
    engine: agreedValue(entries, 'engine') ?? agreedValue(instanceEntries, 'engine'),
    engineMode: agreedValue(entries, 'engineMode'),
    isMultiAz: agreedValue(entries, 'isMultiAz'),
    status: agreedStatus(entries),
    allowedZones: entries.flatMap(({ allowedZones }) => allowedZones),
    isGlobal: entries.some(({ isGlobal }) => isGlobal),
    minAcus: agreedValue(entries, 'minAcus'),
    maxAcus: agreedValue(entries, 'maxAcus'),
    members,
    instances: groups
      .map(([name, group]) => mergeInstance(name, group))
      .sort((a, b) => compareIdentifiers(a.identifier, b.identifier)),
    hasConflicts:
      groups.some(([, group]) => hasConflict(group)) ||
      disagree(entries, 'minAcus', 'maxAcus') ||
      disagreeOnStatus(entries),
    hasMemberConflicts,
    mixes: findMix(entries, instanceEntries),
    isExcerpt: !isComplete,
  };
}

export const isAuroraEngine = (engine: string | null) =>
  engine === null ||
  engine === 'aurora' ||
  engine === 'aurora-mysql' ||
  engine === 'aurora-postgresql';

const isStandalone = ({ cluster, engine }: InstanceEntry): boolean =>
  cluster === null && !isAuroraEngine(engine);

/** Returns every cluster in the input. An instance of another engine counts as its own cluster. */
export function joinEntries(inventories: readonly Inventory[]): readonly JoinedCluster[] {
  const allEntries = inventories.flatMap(({ instances }) => instances);
  const entries = allEntries.filter((entry) => !isStandalone(entry));
  // `--query` can remove the cluster's identifier from one of the two outputs.
  const namesakes = groupBy(entries, ({ identifier }) => identifier);
  const clusterOf = (entry: InstanceEntry) =>
    entry.cluster ??
    agreedValue(
      (namesakes.get(entry.identifier) ?? []).filter((other) => mayShareRegion(entry, other)),
      'cluster',
    );
  const instances = groupBy(entries, clusterOf);
  const clusters = groupBy(
    inventories.flatMap((inventory) => inventory.clusters),
    ({ identifier }) => identifier,
  );
  if (!instances.has(null)) clusters.delete(null);
  const mergeByRegion = (name: string | null): readonly JoinedCluster[] => {
    const [own, members] = [clusters.get(name) ?? [], instances.get(name) ?? []];
    const regions = new Set([...own, ...members].map(({ region }) => region));
    if (regions.has(null)) return [mergeCluster(name, own, members, inventories)];
    return [...regions].sort().map((region) => {
      const isInRegion = (each: Scope): boolean => each.region === region;
      return mergeCluster(name, own.filter(isInRegion), members.filter(isInRegion), inventories);
    });
  };
  const standalone = groupBy(allEntries.filter(isStandalone), ({ identifier }) => identifier);
  return [
    ...[...new Set([...clusters.keys(), ...instances.keys()])].flatMap(mergeByRegion),
    ...[...standalone].map(([name, group]) => mergeCluster(name, [], group, inventories)),
  ];
}
