/**
 * Finds the weaknesses of a cluster's topology. They follow from AWS's documented failover rules,
 * not from the simulation, and never from a value that the import assumed.
 */

import { compareForPromotion } from '../../sim/aurora/control/failover-order.ts';
import { MAX_TIER } from '../../sim/aurora/settings/deployment.ts';
import { AZS, type Az, MAX_REPLICAS } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { formatList } from '../../text/format.ts';
import {
  compareCandidates,
  compareWithWriter,
  describeServerless,
  type Instance,
  LAST_SCALING_TIER,
  listInstances,
  readersInPromotionOrder,
} from './capacity.ts';
import {
  type ImportedCluster,
  type InstanceNamer,
  instanceIdAt,
  nameById,
  type Topology,
} from './cluster.ts';
import {
  createReaderCommand,
  type InstanceChange,
  modifyInstanceCommand,
  replaceReaderCommand,
} from './fix-commands.ts';

export interface FindingFix {
  /** What the fix changes, as a phrase that can follow "with", such as "R2 in tier 15". */
  readonly change: string;
  apply(topology: Topology): Topology;
  /** The reader that the fix creates with the writer's class, if any. */
  readonly created?: ActorId;
  /** The reader that the fix gives a provisioned class, if any. */
  readonly resized?: ActorId;
  /** The AWS CLI command that makes the change. It contains the user's identifiers. */
  readonly command: string;
}

export interface Finding {
  readonly id: 'single-instance' | 'one-zone' | 'smaller-first-in-line';
  readonly headline: string;
  /** The cause and its consequence. */
  readonly detail: string;
  readonly instances: readonly ActorId[];
  readonly fix: FindingFix;
}

const FIRST_TIER = 0;

/** Returns the readers that a failover would choose from. AWS may promote any one of them. */
export function firstInLine(topology: Topology, lostZone?: Az): readonly ActorId[] {
  const readers = readersInPromotionOrder(topology, lostZone);
  return readers
    .filter((reader) => compareForPromotion(reader, readers[0] ?? reader) === 0)
    .map(({ id }) => id);
}

/** Adds a reader like the writer in another zone. In a full cluster, it replaces the last in line. */
function addReaderElsewhere(cluster: ImportedCluster, writer: Instance): FindingFix {
  const otherZones = AZS.filter((az) => az !== writer.az);
  const az = otherZones.find((each) => each in cluster.names.zones) ?? otherZones[0] ?? 'B';
  const maxTier = cluster.serverless.ids.includes(writer.id) ? LAST_SCALING_TIER : MAX_TIER;
  const reader = { az, tier: Math.min(writer.tier, maxTier), size: writer.size };
  if (cluster.topology.length <= MAX_REPLICAS)
    return {
      change: `a reader in AZ ${az}`,
      apply: (topology) => [...topology, reader],
      created: instanceIdAt(cluster.topology.length),
      command: createReaderCommand(cluster, reader),
    };
  const last = readersInPromotionOrder(cluster.topology).at(-1)?.index ?? MAX_REPLICAS;
  return {
    change: `${instanceIdAt(last)} in AZ ${az}`,
    apply: (topology) => topology.with(last, reader),
    created: instanceIdAt(last),
    command: replaceReaderCommand(cluster, last, reader),
  };
}

function findPlacementProblem(
  cluster: ImportedCluster,
  writer: Instance,
  nameOf: InstanceNamer,
): Finding | null {
  const { topology, assumed } = cluster;
  if (assumed.membership || topology.some(({ az }) => az !== writer.az)) return null;
  const instances = topology.map((_, index) => instanceIdAt(index));
  const fix = addReaderElsewhere(cluster, writer);
  if (topology.length === 1)
    return {
      id: 'single-instance',
      headline: 'Your cluster has no reader to fail over to.',
      detail: `If ${nameOf(writer.id)} fails, writes stop for minutes while AWS recreates it. If its Availability Zone fails, they stop until you create an instance elsewhere.`,
      instances,
      fix,
    };
  return {
    id: 'one-zone',
    headline: 'All your instances are in one Availability Zone.',
    detail:
      'If that zone fails, the data survives, but writes stop until you create an instance elsewhere.',
    instances,
    fix,
  };
}

function modifyReader(
  cluster: ImportedCluster,
  reader: Instance,
  change: InstanceChange,
): FindingFix {
  const size = change.size === undefined ? '' : ` as ${change.size}`;
  const tier = change.tier === undefined ? '' : ` in tier ${change.tier}`;
  return {
    change: `${reader.id}${size}${tier}`,
    apply: (topology) =>
      topology.map((spec, index) => (index === reader.index ? { ...spec, ...change } : spec)),
    ...(change.size !== undefined && { resized: reader.id }),
    command: modifyInstanceCommand(cluster, reader.index, change),
  };
}

/**
 * Returns a change to one reader that puts a reader as large as the writer first in line, whether
 * the writer fails alone or with `lostZone`.
 */
function putLargeReaderFirst(
  cluster: ImportedCluster,
  writer: Instance,
  first: Instance,
  lostZone: Az | undefined,
): FindingFix {
  const hasKnownSize = (reader: Instance) => !compareWithWriter(cluster, reader, writer).gap;
  const isLarge = (reader: Instance) =>
    hasKnownSize(reader) && !compareWithWriter(cluster, reader, writer).shortfall;
  const survivors = readersInPromotionOrder(cluster.topology, lostZone).filter(hasKnownSize);
  const choices =
    survivors.length > 0
      ? survivors
      : readersInPromotionOrder(cluster.topology).filter(hasKnownSize);
  const target = choices.find(isLarge) ?? choices[0] ?? first;
  const resize = isLarge(target) ? null : { size: writer.size };
  const smallestFix = resize
    ? modifyReader(cluster, target, resize)
    : modifyReader(cluster, first, { tier: MAX_TIER });
  const fixed = applyFix(cluster, smallestFix);
  const isEnough = [undefined, lostZone].every((zone) =>
    compareCandidates(fixed, writer, zone).every(({ gap, shortfall }) => !gap && !shortfall),
  );
  return isEnough ? smallestFix : modifyReader(cluster, target, { ...resize, tier: FIRST_TIER });
}

/** Checks a failure of the writer alone, or together with the readers in `lostZone`. */
function findSmallerFirstInLine(
  cluster: ImportedCluster,
  writer: Instance,
  nameOf: InstanceNamer,
  lostZone?: Az,
): Finding | null {
  const { topology, assumed } = cluster;
  const readers = readersInPromotionOrder(topology, lostZone);
  const candidates = compareCandidates(cluster, writer, lostZone);
  const [first] = candidates;
  if (!first || assumed.membership || assumed.roles || candidates.some((each) => !each.shortfall))
    return null;
  const instances = candidates.map(({ id }) => id);
  const capacity = [...new Set(candidates.map(({ shortfall }) => shortfall))].join(', or ');
  const scope = lostZone ? ' outside that zone' : '';
  const choice = readers.every(({ tier }) => tier === first.tier)
    ? `${nameOf(first.id)} is first in line${scope}, and`
    : `The lowest promotion tier${scope} wins, so ${nameOf(first.id)}`;
  const tie = `${formatList(instances.map(nameOf))} are tied, so ${instances.length === 2 ? 'either' : 'any of them'} may be promoted,`;
  return {
    id: 'smaller-first-in-line',
    headline: `${lostZone ? "Losing the writer's zone" : 'A failover'} would promote a smaller instance.`,
    detail: `${instances.length > 1 ? tie : `${choice} would be promoted`} with ${capacity}.`,
    instances,
    fix: putLargeReaderFirst(cluster, writer, first, assumed.zones ? undefined : writer.az),
  };
}

/** Returns the findings, the most serious first. */
export function listFindings(cluster: ImportedCluster, nameOf = nameById): readonly Finding[] {
  const [writer] = listInstances(cluster.topology);
  if (writer === undefined) return [];
  const smaller =
    findSmallerFirstInLine(cluster, writer, nameOf) ??
    (cluster.assumed.zones ? null : findSmallerFirstInLine(cluster, writer, nameOf, writer.az));
  return [findPlacementProblem(cluster, writer, nameOf), smaller].filter(
    (finding) => finding !== null,
  );
}

export function applyFix(cluster: ImportedCluster, fix: FindingFix): ImportedCluster {
  const topology = fix.apply(cluster.topology);
  const instances = { ...cluster.names.instances };
  // An instance cannot move, so one that is now in another zone is a replacement, and has no name.
  for (const [index, { az }] of cluster.topology.entries())
    if (topology[index]?.az !== az) delete instances[instanceIdAt(index)];
  const update = (ids: readonly ActorId[]) =>
    listInstances(topology)
      .map(({ id }) => id)
      .filter(
        (id) => id !== fix.resized && ids.includes(id === fix.created ? instanceIdAt(0) : id),
      );
  const serverless = { ...cluster.serverless, ids: update(cluster.serverless.ids) };
  const [outdated] = describeServerless(cluster);
  return {
    ...cluster,
    topology,
    serverless,
    names: { ...cluster.names, instances, ...(fix.created && { created: fix.created }) },
    assumed: {
      ...cluster.assumed,
      sizes: update(cluster.assumed.sizes),
      ...(fix.created && { reader: false, spread: false }),
    },
    assumptions: cluster.assumptions.flatMap((text) =>
      text === outdated ? describeServerless({ topology, serverless }) : text,
    ),
  };
}
