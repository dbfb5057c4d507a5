/** Extracts clusters and instances from parsed output. */
import {
  type ClusterEntry,
  type InstanceEntry,
  toClusterEntry,
  toInstanceEntries,
} from './entries.ts';
import { asText, findObjects, type JsonObject, MAX_DEPTH } from './json-fields.ts';
import { classify } from './output-structure.ts';
import { isTerraformOutput, readTerraform } from './terraform.ts';

/** The databases that one file or paste describes. */
export interface Inventory {
  readonly clusters: readonly ClusterEntry[];
  readonly instances: readonly InstanceEntry[];
  /** True if the output has a list of instances that no further page follows. */
  readonly hasLastPage: boolean;
}

const findDatabases = (root: unknown, kind: 'cluster' | 'instance'): readonly JsonObject[] =>
  [...findObjects(root, (each) => classify(each) !== 'other' || isTerraformOutput(each))].filter(
    (each) => classify(each) === kind,
  );

const CLASS_OR_ZONE = /^(db\.(serverless|[\w-]+\.\w+)|[a-z]{2}(-[a-z]+){1,2}-\d[a-z])$/;

function hasClassOrZone(value: unknown, depth: number): boolean {
  if (typeof value === 'string') return CLASS_OR_ZONE.test(value);
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return false;
  return Object.values(value).some((child) => hasClassOrZone(child, depth + 1));
}

/** True if a document describes instances, but not under the keys that AWS uses. */
export const hasRenamedKeys = (output: unknown): boolean =>
  isEmptyInventory(extractInventory([output])) && hasClassOrZone(output, 0);

export const isEmptyInventory = ({ clusters, instances }: Inventory): boolean =>
  clusters.length + instances.length === 0;

const hasMorePages = (list: JsonObject): boolean =>
  ['NextToken', 'Marker'].some((key) => asText(list[key]) !== null);

export function extractInventory(documents: readonly unknown[]): Inventory {
  const clusters = findDatabases(documents, 'cluster').map(toClusterEntry);
  const instances = findDatabases(documents, 'instance');
  const paged = new Set(findDatabases([...findObjects(documents, hasMorePages)], 'instance'));
  // Commands that create or modify an instance return it under this key.
  const picked = new Set(
    [...findObjects(documents, (each) => 'DBInstance' in each)].map((each) => each['DBInstance']),
  );
  if (instances.length === 1 && documents.includes(instances[0])) picked.add(instances[0]);
  const coverageOf = (instance: JsonObject): InstanceEntry['coverage'] => {
    if (paged.has(instance)) return 'page';
    return picked.has(instance) ? 'excerpt' : 'list';
  };
  const terraform = readTerraform(documents);
  return {
    clusters: [
      ...clusters.map(([cluster]) => cluster),
      ...terraform.flatMap((each) => each.clusters),
    ],
    instances: [
      ...clusters.flatMap(([, members]) => members),
      ...instances.flatMap((each) =>
        toInstanceEntries(each).map((entry) => ({ ...entry, coverage: coverageOf(each) })),
      ),
      ...terraform.flatMap((each) => each.instances),
    ],
    hasLastPage: [...findObjects(documents, (each) => 'DBInstances' in each)].some(
      (list) => !hasMorePages(list),
    ),
  };
}
