/** Collects the outputs that the user pastes or drops, over several steps. */
import { deepEqual } from '../../../base/json-values.ts';
import { ok, type Result } from '../../../sim/engine/result.ts';
import { type InstanceEntry, mayShareRegion, type Scope } from './entries.ts';
import { importClusters } from './import-clusters.ts';
import { type Inventory, isEmptyInventory } from './inventory.ts';

/** The command that an output came from. */
export type OutputKind = 'clusters' | 'instances';

/** What has been received from each command, newest first. */
export type ReceivedOutputs = Readonly<Record<OutputKind, readonly Inventory[]>>;

export const NO_OUTPUTS: ReceivedOutputs = { clusters: [], instances: [] };

/** True if an entry comes from a cluster's list of members, which has no zones or classes. */
const isMember = ({ zone, instanceClass, isWriter }: InstanceEntry): boolean =>
  zone === null && instanceClass === null && isWriter !== null;

/** Returns the part of an input that came from one command, or nothing if there is none. */
function partOf(inventory: Inventory, kind: OutputKind): readonly Inventory[] {
  const clusters = kind === 'clusters' ? inventory.clusters : [];
  const instances = inventory.instances.filter((each) => isMember(each) === (kind === 'clusters'));
  const part = { clusters, instances, hasLastPage: inventory.hasLastPage && kind === 'instances' };
  return isEmptyInventory(part) && !part.hasLastPage ? [] : [part];
}

/**
 * Adds newer outputs. A whole list replaces an older whole list of the same cluster, whereas pages
 * and excerpts accumulate.
 */
function merge(older: readonly Inventory[], newer: readonly Inventory[]): readonly Inventory[] {
  const clusters = newer.flatMap((each) => each.clusters);
  const instances = newer.flatMap((each) => each.instances);
  const hasNewerCluster = (name: string | null, scope: Scope) =>
    clusters.some((each) => each.identifier === name && mayShareRegion(each, scope));
  const remaining = older.map((inventory) => {
    const isTerraform = inventory.instances.some(({ source }) => source !== null);
    const isReplaced = (old: InstanceEntry) =>
      hasNewerCluster(old.cluster, old) ||
      instances.some(
        (each) =>
          each.cluster === old.cluster &&
          mayShareRegion(each, old) &&
          (each.identifier === old.identifier ||
            (each.coverage === 'list' && (old.coverage === 'list' || isTerraform))),
      );
    return {
      ...inventory,
      clusters: inventory.clusters.filter((old) => !hasNewerCluster(old.identifier, old)),
      instances: inventory.instances.filter((old) => !isReplaced(old)),
    };
  });
  return [...newer, ...remaining.filter((each) => !isEmptyInventory(each))];
}

export const importReceived = ({ clusters, instances }: ReceivedOutputs) =>
  importClusters([...clusters, ...instances]);

/** Adds inputs that arrived together. Fails if they contribute nothing that can be drilled. */
export function addOutputs(
  received: ReceivedOutputs,
  inputs: readonly Inventory[],
): Result<ReceivedOutputs> {
  const partsOf = (kind: OutputKind) => inputs.flatMap((input) => partOf(input, kind));
  const add = (kind: OutputKind) => merge(received[kind], partsOf(kind));
  const next = { clusters: add('clusters'), instances: add('instances') };
  const [before, after] = [importReceived(received), importReceived(next)];
  const alone = importClusters(inputs);
  if (!after.ok) return alone.ok ? after : alone;
  const isUnchanged = before.ok && deepEqual(before.value.clusters, after.value.clusters);
  return isUnchanged && !alone.ok ? alone : ok(next);
}
