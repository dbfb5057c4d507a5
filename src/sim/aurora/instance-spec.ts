import { openDatabase } from '../database/database.ts';
import { packed } from '../engine/containers/arrays.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ActorSpec } from '../engine/model.ts';
import { type Cluster, initialGroupRouting } from './cluster/cluster.ts';
import {
  replicaMachine,
  unlaunchedInstanceMachine,
  writerMachine,
} from './instance/instance-chart.ts';
import type { ReplicaInput } from './replica/replica.ts';
import { engineHasRule } from './settings/engine-version.ts';
import { databaseOptionsFor, type InstanceSettings } from './settings/instance-settings.ts';
import { hasMutation } from './settings/mutations.ts';
import { INITIAL_WRITER_ID } from './volume/topology.ts';
import type { WriterInput } from './writer/writer.ts';

/** Returns an instance's state machine and the input for its initial context. */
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

function writerInput(cluster: Cluster): WriterInput {
  const { config, firstLsn, nextTxn, warmPages, replicas } = cluster;
  const { groups } = config;
  const settings = instanceSettings(cluster);
  return {
    role: 'writer',
    id: INITIAL_WRITER_ID,
    lsn: firstLsn,
    settings,
    groups: Array.from({ length: groups }, (_, id) =>
      initialGroupRouting(cluster, id, INITIAL_WRITER_ID),
    ),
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
    groups: Array.from({ length: config.groups }, (_, group) =>
      initialGroupRouting(cluster, group, id),
    ),
  };
}
