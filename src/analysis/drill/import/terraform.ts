/** Reads a Terraform state file, or a state or plan from `terraform show -json`. */
import { isRecord } from '../../../base/json-values.ts';
import {
  type ClusterEntry,
  type InstanceEntry,
  toClusterEntry,
  toInstanceEntries,
} from './entries.ts';
import { asList, asObject, asText, findObjects, type JsonObject } from './json-fields.ts';
import { findPlannedClusters, parseAddress } from './terraform-references.ts';

const CLUSTER = 'aws_rds_cluster';
const INSTANCE = 'aws_rds_cluster_instance';
const STANDALONE = 'aws_db_instance';

const toResource = (type: unknown, address: string, values: unknown) => ({
  type,
  address,
  path: parseAddress(address),
  values: asObject(values),
});

type Resource = ReturnType<typeof toResource>;

const isDatabase = ({ type }: JsonObject): boolean =>
  type === CLUSTER || type === INSTANCE || type === STANDALONE;

/** Omits data sources, which repeat databases, and deposed objects, which await deletion. */
function listResources(root: unknown): readonly Resource[] {
  return [...findObjects(root, isDatabase)].flatMap((object) => {
    const { type, mode, address, values, instances } = object;
    if (mode === 'data' || 'deposed_key' in object) return [];
    if (isRecord(values)) return toResource(type, asText(address) ?? '', values);
    return asList(instances)
      .map(asObject)
      .flatMap(({ deposed, attributes }) => (deposed ? [] : toResource(type, '', attributes)));
  });
}

/** Returns the instances that a plan deletes or replaces, as they are before the change. */
const listDeleted = (plan: JsonObject): readonly Resource[] =>
  asList(plan['resource_changes']).flatMap((each) => {
    const { type, change } = asObject(each);
    const { actions, before } = asObject(change);
    return type === INSTANCE && asList(actions).includes('delete')
      ? toResource(type, '', before)
      : [];
  });

const clusterIdentifierOf = ({ values }: Resource) => asText(values['cluster_identifier']);

function readCluster({ values }: Resource, identifier: string | null) {
  const scaling = asObject(asList(values['serverlessv2_scaling_configuration'])[0]);
  return toClusterEntry({
    DBClusterIdentifier: identifier,
    DBClusterArn: values['arn'],
    Engine: values['engine'],
    EngineMode: values['engine_mode'],
    AvailabilityZones: values['availability_zones'],
    GlobalClusterIdentifier: values['global_cluster_identifier'],
    DBClusterMembers: asList(values['cluster_members']).map((id) => ({ DBInstanceIdentifier: id })),
    ServerlessV2ScalingConfiguration: {
      MinCapacity: scaling['min_capacity'],
      MaxCapacity: scaling['max_capacity'],
    },
  });
}

const readInstance = ({ type, address, values }: Resource, cluster: string | null) =>
  toInstanceEntries({
    // `readSettings` reads Terraform's own keys.
    ...values,
    // A plan does not have generated identifiers yet.
    DBInstanceIdentifier: values['identifier'] ?? address,
    DBClusterIdentifier: cluster,
    DBInstanceArn: values['arn'],
    Engine: values['engine'] ?? (type === STANDALONE ? 'unknown' : null),
    IsClusterWriter: values['writer'],
    PromotionTier: values['promotion_tier'],
    AvailabilityZone: values['availability_zone'],
    DBInstanceClass: values['instance_class'],
  });

/** A cluster goes by its address if its identifier is unknown, or is shared and has no ARN yet. */
function nameCluster(cluster: Resource, all: readonly Resource[]): string {
  const identifier = clusterIdentifierOf(cluster);
  const isShared = all.some((each) => each !== cluster && clusterIdentifierOf(each) === identifier);
  return identifier === null || (isShared && !cluster.values['arn']) ? cluster.address : identifier;
}

/** Returns the clusters that an instance may belong to. */
function findOwners(plan: JsonObject, instance: Resource, resources: readonly Resource[]) {
  const identifier = clusterIdentifierOf(instance);
  const { engine, arn } = instance.values;
  const possible = resources.filter((each) => {
    if (each.type !== CLUSTER || instance.type !== INSTANCE) return false;
    if (identifier !== null) return clusterIdentifierOf(each) === identifier;
    return !engine || !each.values['engine'] || each.values['engine'] === engine;
  });
  if (identifier !== null && possible.length <= 1) return { owners: possible, isInferred: false };
  // Existing clusters of the same name are separated later, by their ARNs.
  if (identifier !== null && arn)
    return {
      owners: possible.filter(({ values }) => values['arn']).slice(0, 1),
      isInferred: false,
    };
  const { matches, isInferred } = findPlannedClusters(
    plan,
    instance.path,
    resources.filter(({ type }) => type === INSTANCE).map(({ path }) => path),
    possible.map(({ path }) => path),
  );
  return { owners: possible.filter(({ path }) => matches.includes(path)), isInferred };
}

function readResources(resources: readonly Resource[], plan: JsonObject) {
  const source = 'planned_values' in plan ? 'plan' : 'state';
  // A plan that failed, or that was limited by -target, omits resources.
  const isPartial = plan['complete'] === false || plan['errored'] === true;
  const declared = resources.filter(({ type }) => type === CLUSTER);
  const ambiguous = new Set<Resource>();
  const instances = resources.flatMap((resource): readonly InstanceEntry[] => {
    if (resource.type === CLUSTER) return [];
    const { owners, isInferred } = findOwners(plan, resource, resources);
    if (owners.length > 1) {
      for (const each of owners) ambiguous.add(each);
      return [];
    }
    const [owner] = owners;
    const cluster = owner ? nameCluster(owner, declared) : clusterIdentifierOf(resource);
    return readInstance(resource, cluster).map((entry) => ({
      ...entry,
      source,
      coverage: owner && !isPartial ? 'list' : 'excerpt',
      isClusterInferred: isInferred && owner !== undefined,
    }));
  });
  const clusters = declared.map((resource) => {
    const [cluster, members] = readCluster(resource, nameCluster(resource, declared));
    // `cluster_members` lacks the instances that were created since the last refresh.
    const entry: ClusterEntry = {
      ...cluster,
      members: ambiguous.has(resource) ? 'ambiguous' : 'absent',
    };
    return {
      entry,
      members: members.map((each): InstanceEntry => ({ ...each, coverage: 'excerpt' })),
    };
  });
  const deleted = listDeleted(plan)
    .flatMap((resource) => readInstance(resource, clusterIdentifierOf(resource)))
    .filter(({ cluster, identifier }) => {
      const isReplaced = instances.some(
        (each) => each.cluster === cluster && each.identifier === identifier,
      );
      return !isReplaced && clusters.some(({ entry }) => entry.identifier === cluster);
    })
    .map((entry): InstanceEntry => ({ ...entry, source, coverage: 'excerpt', status: 'deleting' }));
  return {
    clusters: clusters.map(({ entry }) => entry),
    instances: [...instances, ...deleted, ...clusters.flatMap(({ members }) => members)],
  };
}

const isPlan = (object: JsonObject): boolean => 'planned_values' in object;

export const isTerraformOutput = (object: JsonObject): boolean =>
  isPlan(object) || 'terraform_version' in object || 'format_version' in object;

/** Returns the entries of each state or plan, and of any resources that jq picked from one. */
export function readTerraform(documents: readonly unknown[]) {
  const found = [...findObjects(documents, (each) => isTerraformOutput(each) || isDatabase(each))];
  return [...found.filter(isTerraformOutput), { picked: found.filter(isDatabase) }].map(
    // A plan also holds the state before the change.
    (output: JsonObject) =>
      readResources(listResources(output['planned_values'] ?? output), output),
  );
}
