import { DEFAULT_TIER } from '../../../sim/aurora/settings/deployment.ts';
import { capacityOfSize } from '../../../sim/aurora/settings/instance-size.ts';
import { MAX_REPLICAS } from '../../../sim/aurora/volume/topology.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { describeServerless } from '../capacity.ts';
import { type ImportedCluster, instanceIdAt, nameById, nameByIdentifier } from '../cluster.ts';
import { DESCRIBE_CLUSTERS, DESCRIBE_INSTANCES, RUN_BOTH_COMMANDS } from '../describe-commands.ts';
import { listFindings } from '../findings.ts';
import { readerPrefix } from '../fix-commands.ts';
import { listUndecided } from '../undecided.ts';
import {
  describeCluster,
  describePendingClasses,
  describeRoles,
  describeStatuses,
  isLost,
  listConfirmed,
  listGaps,
} from './assumptions.ts';
import type { InstanceEntry } from './entries.ts';
import { agreedSettings } from './instance-settings.ts';
import type { Inventory } from './inventory.ts';
import {
  compareIdentifiers,
  isAuroraEngine,
  type JoinedCluster,
  joinEntries,
} from './join-entries.ts';
import { placeInstances } from './place-instances.ts';
import { provisionedSizeOf, sizeInstances } from './size-instances.ts';

export interface SkippedDatabase {
  readonly identifier: string | null;
  /** One sentence. */
  readonly cause: string;
  /** The cause, and what to do about it. */
  readonly reason: string;
}

export interface ClusterImport {
  /** Sorted by identifier. If there are several, the user must choose. */
  readonly clusters: readonly [ImportedCluster, ...ImportedCluster[]];
  readonly skipped: readonly SkippedDatabase[];
}

const MAX_INSTANCES = MAX_REPLICAS + 1;

function findRefusal({
  engine,
  engineMode,
  members,
  instances,
  mixes,
}: JoinedCluster): readonly [cause: string, advice: string] | null {
  if (!isAuroraEngine(engine))
    return [
      `The engine "${engine}" is not Aurora.`,
      `Only aurora-mysql and aurora-postgresql can be drilled: list them with "${DESCRIBE_CLUSTERS} --filters Name=engine,Values=aurora-mysql,aurora-postgresql".`,
    ];
  if (mixes !== null)
    return [
      `The input mixes clusters of different ${mixes} that it does not distinguish by name.`,
      `Use the full output of one account and region at a time. ${RUN_BOTH_COMMANDS}`,
    ];
  if (members === 'ambiguous')
    return [
      'The plan does not show which cluster each instance belongs to.',
      `Refer to the cluster's "cluster_identifier" instead of its "id", or apply the plan first. ${RUN_BOTH_COMMANDS}`,
    ];
  if (engineMode === 'serverless')
    return [
      'Aurora Serverless v1 has no instances to fail over between.',
      `Choose a provisioned or Serverless v2 cluster from "${DESCRIBE_CLUSTERS}".`,
    ];
  if (instances.length === 0 && members === 'flattened')
    return [
      `The cluster's members were reduced to text, by --query or by ConvertTo-Json without "-Depth 10".`,
      RUN_BOTH_COMMANDS,
    ];
  if (instances.length === 0 && members === 'listed')
    return [
      'The cluster has no instances, so there is nothing to fail over.',
      `Add one with "aws rds create-db-instance", then run "${DESCRIBE_CLUSTERS}" again.`,
    ];
  if (instances.length === 0)
    return [
      'The input lists no instances of the cluster.',
      `If --query renamed or removed DBClusterMembers, leave it out. ${RUN_BOTH_COMMANDS}`,
    ];
  if (instances.filter((each) => !isLost(each)).length > MAX_INSTANCES)
    return [
      `The input lists ${instances.length} instances for one cluster, but Aurora allows at most ${MAX_INSTANCES}.`,
      RUN_BOTH_COMMANDS,
    ];
  if (instances.filter(({ isWriter }) => isWriter).length > 1)
    return [
      'The input lists several writers for one cluster, perhaps from different regions or times.',
      RUN_BOTH_COMMANDS,
    ];
  return null;
}

function memoryOf(instance: InstanceEntry): number {
  const size = provisionedSizeOf(instance);
  return size === null ? 0 : capacityOfSize(size).memoryGiB;
}

/** Returns the stated writer if it will remain, or else the largest instance that could be the writer. */
function chooseWriter(instances: readonly InstanceEntry[]): InstanceEntry {
  const remaining = instances.filter((each) => !isLost(each));
  const possible = remaining.filter(({ isWriter }) => isWriter !== false);
  const choices = [possible, remaining].find(({ length }) => length > 0) ?? instances;
  return (
    choices.find(({ isWriter }) => isWriter) ??
    choices.reduce((best, each) => (memoryOf(each) > memoryOf(best) ? each : best))
  );
}

/** How a report's sentences name the instances. */
type Naming = 'id' | 'identifier';

function importCluster(cluster: JoinedCluster, naming: Naming): ImportedCluster {
  const writer = chooseWriter(cluster.instances);
  const readers = cluster.instances.filter((each) => each !== writer && !isLost(each));
  const instances = [writer, ...readers];
  const identifiers = Object.fromEntries(
    instances.map(({ identifier }, index) => [instanceIdAt(index), identifier]),
  );
  const nameOf = naming === 'id' ? nameById : nameByIdentifier(identifiers);
  const placement = placeInstances(cluster, instances, nameOf);
  const sizing = sizeInstances(instances, cluster, nameOf);
  const roleAssumptions = describeRoles(cluster, instances, nameOf);
  const lacksRoles =
    cluster.members !== 'listed' &&
    (writer.isWriter === null || readers.some(({ tier }) => tier === null));
  const lacksDetails = instances.some(
    (each) => (each.zone === null && each.status !== 'creating') || each.instanceClass === null,
  );
  const topology = instances.map(({ tier }, index) => ({
    az: placement.azs[index] ?? 'A',
    tier: tier ?? DEFAULT_TIER,
    size: sizing.sizes[index] ?? '',
  }));
  const { serverless } = sizing;
  const confirmed = listConfirmed(cluster);
  const gaps = listGaps(cluster, instances);
  return {
    topology,
    serverless,
    names: {
      cluster: cluster.identifier,
      instances: identifiers,
      zones: placement.names,
      writerClass: writer.instanceClass,
    },
    // A writer that was assumed may be a reader, with settings that do not suit a writer.
    writerSettings: agreedSettings(
      (writer.isWriter ? [writer] : instances).map(({ settings }) => settings),
    ),
    engine: isAuroraEngine(cluster.engine) ? cluster.engine : null,
    assumed: {
      membership: cluster.isExcerpt || cluster.hasMemberConflicts,
      roles: roleAssumptions.length > 0,
      zones: instances.some(({ zone }) => zone === null),
      sizes: sizing.assumedIds,
      reader: readers.length > 0 && confirmed.length < 2,
      spread:
        new Set(placement.azs).size > 1 &&
        new Set(confirmed.flatMap(({ zone }) => zone ?? [])).size < 2,
      gaps,
    },
    assumptions: [
      ...roleAssumptions,
      ...placement.assumptions,
      ...describeServerless({ topology, serverless }, nameOf),
      ...sizing.assumptions,
      ...describePendingClasses(instances, nameOf),
      ...new Set(describeStatuses(cluster.instances, instances, nameOf)),
      ...describeCluster(cluster),
    ],
    missingCommands: [
      ...(lacksRoles || cluster.isExcerpt ? [DESCRIBE_CLUSTERS] : []),
      ...(lacksDetails || gaps.includes('no-status') ? [DESCRIBE_INSTANCES] : []),
    ],
  };
}

/** Imports the cluster as it is now, or as it will be if its pending changes make it worse. */
function importWorseState(cluster: JoinedCluster, naming: Naming): ImportedCluster {
  const now = importCluster(cluster, naming);
  const instances = cluster.instances.map((each) => ({
    ...each,
    instanceClass: each.pendingClass ?? each.instanceClass,
  }));
  const later = importCluster({ ...cluster, instances }, naming);
  const added =
    listFindings(later).length - listFindings(now).length ||
    listUndecided(later).length - listUndecided(now).length;
  return added > 0 ? later : now;
}

/** Adds what a fix command needs to know about the rest of the input. */
function importAmong(
  cluster: JoinedCluster,
  all: readonly JoinedCluster[],
  naming: Naming,
): ImportedCluster {
  const imported = importWorseState(cluster, naming);
  const prefix = readerPrefix(imported.names);
  const taken = all
    .flatMap(({ instances }) => instances)
    .flatMap(({ identifier, pendingIdentifier }) => [identifier, pendingIdentifier ?? ''])
    .filter((name) => name.startsWith(prefix));
  const { region } = cluster;
  const hasNamesake =
    region !== null &&
    all.some(
      (other) =>
        other !== cluster &&
        other.identifier === cluster.identifier &&
        isAuroraEngine(other.engine),
    );
  return {
    ...imported,
    names: {
      ...imported.names,
      ...(taken.length > 0 && { taken }),
      ...(region && { region }),
      ...(hasNamesake && { hasNamesake }),
    },
  };
}

const MAX_REPORTED_REASONS = 3;

/** Joins what `readAwsOutput` returned for each input. Fails if no cluster can be drilled. */
export function importClusters(
  inventories: readonly Inventory[],
  naming: Naming = 'id',
): Result<ClusterImport> {
  const clusters: ImportedCluster[] = [];
  const skipped: SkippedDatabase[] = [];
  const joined = joinEntries(inventories).toSorted((a, b) =>
    compareIdentifiers(a.identifier ?? '', b.identifier ?? ''),
  );
  for (const cluster of joined) {
    const refusal = findRefusal(cluster);
    if (refusal === null) clusters.push(importAmong(cluster, joined, naming));
    else
      skipped.push({
        identifier: cluster.identifier,
        cause: refusal[0],
        reason: refusal.join(' '),
      });
  }
  const [first, ...others] = clusters;
  if (first !== undefined) return ok({ clusters: [first, ...others], skipped });
  const reasons = [...new Set(skipped.map(({ reason }) => reason))].slice(0, MAX_REPORTED_REASONS);
  return err(
    reasons.join('\n') ||
      `The output lists no databases. Check the region and the profile. ${RUN_BOTH_COMMANDS}`,
  );
}
