import { memoize } from '../../base/memoize.ts';
import { openDatabase } from '../database/database.ts';
import { packed } from '../engine/containers/arrays.ts';
import { Vector } from '../engine/containers/vector.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ActorSpec } from '../engine/model.ts';
import { createGroupRouting, type GroupRouting } from './access/group-routing.ts';
import type { Cluster } from './cluster/cluster.ts';
import {
  replicaMachine,
  unlaunchedInstanceMachine,
  writerMachine,
} from './instance/instance-chart.ts';
import type { ReplicaInput } from './replica/replica.ts';
import type { ClusterConfig } from './settings/config.ts';
import { engineHasRule } from './settings/engine-version.ts';
import { databaseOptionsFor, type InstanceSettings } from './settings/instance-settings.ts';
import { hasMutation } from './settings/mutations.ts';
import { initialMembership } from './volume/membership.ts';
import { type Az, INITIAL_WRITER_ID, zoneOfInstance } from './volume/topology.ts';
import { newWriterGroup, type WriterInput } from './writer/writer.ts';

export function instanceActorSpec(cluster: Cluster, id: ActorId): ActorSpec {
  if (id === INITIAL_WRITER_ID) return { machine: writerMachine, input: writerInput(cluster) };
  const machine = cluster.replicas.includes(id) ? replicaMachine : unlaunchedInstanceMachine;
  return { machine, input: replicaInput(cluster, id) };
}

function instanceSettings({
  config,
  defaultDatabase,
  replicas,
  firstLsn: initialLsn,
}: Cluster): InstanceSettings {
  const { engine, vcpus, undoEntries, allocationLimit, pgclRule, cachePages, pagesPerGroup } =
    config;
  const { hostsPerZone, detection, mutations, replicaBehindUs, maxGroups } = config;
  return {
    engine,
    vcpus,
    undoEntries,
    allocationLimit,
    pgclRule: hasMutation(mutations, 'per-record-with-max-scl') ? 'perRecord' : pgclRule,
    cachePages,
    pagesPerGroup,
    hostsPerZone,
    detection,
    mutations: packed(mutations),
    replicaBehindUs,
    maxGroups,
    initialGroups: config.groups,
    ...(config.placement && { placement: config.placement }),
    ...(config.deployment && { deployment: config.deployment }),
    ...(config.replicaEvictsAfterUs && { replicaEvictsAfterUs: config.replicaEvictsAfterUs }),
    initialLsn,
    defaultDatabase,
    instances: [INITIAL_WRITER_ID, ...replicas],
  };
}

const routingsOf = memoize(
  (_: ClusterConfig): Partial<Record<Az, readonly GroupRouting[]>> => ({}),
);

/** The instances of a zone share their initial routing, in every simulation of the same settings. */
function initialRoutings(config: ClusterConfig, id: ActorId): readonly GroupRouting[] {
  const [byZone, zone] = [routingsOf(config), zoneOfInstance(id, config)];
  byZone[zone] ??= Array.from({ length: config.groups }, (_, group) =>
    createGroupRouting(initialMembership(config, group), id, config),
  );
  return byZone[zone];
}

/** A run's forks share these, and with them the groups' views. */
const initialWriterGroups = memoize(({ config, firstLsn }: Cluster) =>
  Vector.of(
    initialRoutings(config, INITIAL_WRITER_ID).map((each) => newWriterGroup(each, firstLsn)),
  ),
);

function writerInput(cluster: Cluster): WriterInput {
  const { config, firstLsn, nextTxn, warmPages, replicas } = cluster;
  const { groups } = config;
  const settings = instanceSettings(cluster);
  return {
    role: 'writer',
    id: INITIAL_WRITER_ID,
    lsn: firstLsn,
    settings,
    groups: initialWriterGroups(cluster),
    replicas,
    db: openDatabase(databaseOptionsFor(settings, groups), {
      nextTxn,
      vdl: firstLsn,
      pages: warmPages,
    }),
  };
}

function replicaInput(cluster: Cluster, id: ActorId): ReplicaInput {
  const { config, firstLsn } = cluster;
  // Only the instances that exist at the start of a run have a warm buffer cache.
  const isCold =
    !cluster.replicas.includes(id) &&
    engineHasRule(config.engine, 'cache survives an engine restart');
  const cached = config.replicasStartCold
    ? cluster.warmPages.filter(({ body }) => body.kind !== 'leaf')
    : cluster.warmPages;
  const warmPages = isCold ? [] : cached;
  return {
    role: 'replica',
    id,
    writer: INITIAL_WRITER_ID,
    lsn: firstLsn,
    settings: instanceSettings(cluster),
    warmPages,
    groups: initialRoutings(config, id),
  };
}
