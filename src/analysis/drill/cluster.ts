/**
 * A failover drill simulates faults on a copy of the user's own cluster:
 *
 * 1. `import/read-output.ts` reads each file or paste of AWS CLI output.
 * 2. `import/import-clusters.ts` joins them into an `ImportedCluster` for each Aurora cluster.
 * 3. `findings.ts` lists the weaknesses of a cluster, each with a fix, and `undecided.ts` the
 *    checks that the input cannot decide.
 * 4. `drills.ts` defines a run for each fault, and `drill-runner.ts` simulates them.
 *
 * Runs are built from the `Topology` alone, so no link, file or export can carry an identifier.
 */
import type { InstanceSpec } from '../../sim/aurora/settings/deployment.ts';
import { type Az, INITIAL_WRITER_ID, replicaId } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** The zone, tier and size of each instance, in the order W, R1, R2 and so on. */
export type Topology = readonly InstanceSpec[];

export const instanceIdAt = (index: number): ActorId =>
  index === 0 ? INITIAL_WRITER_ID : replicaId(index - 1);

/** The user's own names. They are untrusted text, and belong only in the user's own report. */
export interface ClusterNames {
  /** Null if the input does not name the cluster. */
  readonly cluster: string | null;
  /** The identifiers of W, R1, R2 and so on. An instance that a fix added has none. */
  readonly instances: Readonly<Partial<Record<ActorId, string>>>;
  readonly zones: Readonly<Partial<Record<Az, string>>>;
  /** The writer's instance class as AWS spells it, if the input has it. */
  readonly writerClass: string | null;
  /** Set if the input gives it. */
  readonly region?: string;
  /** True if the input has a cluster of the same name in another region. */
  readonly hasNamesake?: true;
  /** The identifiers of the input's instances that a new reader's name could collide with. */
  readonly taken?: readonly string[];
  /** The reader that a fix has added. */
  readonly created?: ActorId;
}

/** What an instance does not get from its cluster. Like the names, it is untrusted and private. */
export interface InstanceSettings {
  readonly parameterGroup?: string;
  readonly isPublic?: boolean;
  readonly certificate?: string;
  readonly upgradesItself?: boolean;
  readonly maintenanceWindow?: string;
  /** The interval of Enhanced Monitoring, or 0 if it is off. */
  readonly monitoringSeconds?: number;
  /** True if Performance Insights is on. It keeps its data for `insightsDays`. */
  readonly hasInsights?: boolean;
  readonly insightsDays?: number;
}

/** Why facts are missing. Links store the positions in this list, so only append to it. */
export const INPUT_GAPS = [
  'conflict',
  'plan',
  'unsettled',
  'no-status',
  'ungrouped',
  'no-writer',
  'unknown-class',
] as const;

export type InputGap = (typeof INPUT_GAPS)[number];

/** The Serverless v2 instances, and their range in Aurora capacity units (ACUs). */
export interface ServerlessInstances {
  readonly ids: readonly ActorId[];
  /** 0 if it is unknown. */
  readonly minAcus: number;
  readonly maxAcus: number | null;
}

/** The parts of a topology that the input did not state. No verdict may depend on them. */
interface AssumedFacts {
  /** True if the cluster may have instances that the input omits. */
  readonly membership: boolean;
  /** True if the writer or a reader's promotion tier was assumed. */
  readonly roles: boolean;
  /** True if the input does not have the zone of every instance. */
  readonly zones: boolean;
  /** The instances whose size was assumed. */
  readonly sizes: readonly ActorId[];
  /** True if the topology has readers, but the input does not show that any of them works. */
  readonly reader: boolean;
  /** True if the topology spans zones, but the input does not show working instances in two. */
  readonly spread: boolean;
  readonly gaps: readonly InputGap[];
}

export interface ImportedCluster {
  readonly topology: Topology;
  readonly names: ClusterNames;
  readonly writerSettings: InstanceSettings;
  /** Null if the input does not name the engine. */
  readonly engine: 'aurora' | 'aurora-mysql' | 'aurora-postgresql' | null;
  readonly serverless: ServerlessInstances;
  readonly assumed: AssumedFacts;
  /** What was assumed or left out, as sentences without identifiers. */
  readonly assumptions: readonly string[];
  /** The commands whose output would replace assumptions with facts. */
  readonly missingCommands: readonly string[];
}

/** Returns the cluster's identifier, as in "shop@eu-west-1" if it needs a region to be unique. */
export const qualifiedName = ({ cluster, region, hasNamesake }: ClusterNames): string | null =>
  cluster !== null && hasNamesake ? `${cluster}@${region}` : cluster;

/** Names an instance in a sentence. Beside its picture, the page keeps the simulator's IDs. */
export type InstanceNamer = (id: ActorId) => string;
export const nameById: InstanceNamer = (id) => id;

/** Uses the user's identifiers, where the input has them. */
export const nameByIdentifier =
  (identifiers: Readonly<Partial<Record<ActorId, string>>>): InstanceNamer =>
  (id) =>
    identifiers[id] ?? id;
