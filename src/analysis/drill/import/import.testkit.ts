import { decodeFileText } from '../../../scenario/files/file-text.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import type { ImportedCluster } from '../cluster.ts';
import { listFindings } from '../findings.ts';
import { listUndecided } from '../undecided.ts';
import { type ClusterImport, importClusters } from './import-clusters.ts';
import { readAwsOutput } from './read-output.ts';

/** Imports bytes, text, or any other value as JSON. */
export function tryImport(...inputs: readonly unknown[]): Result<ClusterImport> {
  const inventories = [];
  for (const input of inputs) {
    const text =
      input instanceof Uint8Array
        ? decodeFileText(input)
        : ok(typeof input === 'string' ? input : JSON.stringify(input, null, 4));
    const inventory = text.ok ? readAwsOutput(text.value) : text;
    if (!inventory.ok) return err(inventory.problem);
    inventories.push(inventory.value);
  }
  return importClusters(inventories);
}

export function importAll(...inputs: readonly unknown[]): ClusterImport['clusters'] {
  const result = tryImport(...inputs);
  if (!result.ok) throw new Error(result.problem);
  return result.value.clusters;
}

export function importOne(...inputs: readonly unknown[]): ImportedCluster {
  const [cluster, other] = importAll(...inputs);
  if (other) throw new Error('The input has several clusters');
  return cluster;
}

/**
 * Returns the output of both commands. Each instance is written as
 * "zone tier class [status] [pending class]", such as "a 1 r6g.large", and the first is the writer.
 */
export function describeCluster(specs: readonly string[], overrides: object = {}, name = 'shop') {
  const instances = specs.map((spec, index) => {
    const [zone, tier, size, status = 'available', pending] = spec.split(' ');
    return {
      DBInstanceIdentifier: `${name}-${index}`,
      DBClusterIdentifier: name,
      Engine: 'aurora-mysql',
      AvailabilityZone: `us-east-1${zone}`,
      PromotionTier: Number(tier),
      DBInstanceClass: `db.${size}`,
      DBInstanceStatus: status,
      PendingModifiedValues: pending ? { DBInstanceClass: `db.${pending}` } : {},
    };
  });
  const cluster = {
    DBClusterIdentifier: name,
    Engine: 'aurora-mysql',
    MultiAZ: new Set(instances.map((each) => each.AvailabilityZone)).size > 1,
    DBClusterMembers: instances.map(({ DBInstanceIdentifier, PromotionTier }, index) => ({
      DBInstanceIdentifier,
      IsClusterWriter: index === 0,
      PromotionTier,
    })),
    ...overrides,
  };
  return [{ DBClusters: [cluster] }, { DBInstances: instances }] as const;
}

/** Returns the findings, then the undecided checks with a question mark. An all-clear is empty. */
export const verdictOf = (cluster: ImportedCluster): readonly string[] => [
  ...listFindings(cluster).map(({ id }) => id),
  ...listUndecided(cluster).map(({ id }) => `${id}?`),
];
