import { openDatabase } from '../database/database.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ActorSpec } from '../engine/model.ts';
import { type Cluster, firstSeats } from './cluster/cluster.ts';
import { absentMachine, readerMachine, writerMachine } from './instance/instance-chart.ts';
import type { ReplicaInput } from './replica/replica.ts';
import { playsBy } from './settings/engine-version.ts';
import { databaseOptions, type InstanceSettings } from './settings/instance-settings.ts';
import { mutated } from './settings/mutations.ts';
import { WRITER } from './volume/topology.ts';
import type { WriterInput } from './writer/writer.ts';

/** The machine of an instance and what its first context is made from. */
export function instanceBirth(cluster: Cluster, id: ActorId): ActorSpec {
  if (id === WRITER) return { machine: writerMachine, input: writerInput(cluster) };
  const machine = cluster.replicas.includes(id) ? readerMachine : absentMachine;
  return { machine, input: replicaInput(cluster, id) };
}

function settingsOf({ config, firstDatabase, replicas, firstLsn }: Cluster): InstanceSettings {
  const { engine, vcpus, undoEntries, allocationLimit, pgclRule, cachePages, pagesPerGroup } =
    config;
  const { hostsPerZone, detection, mutations, replicaBehindUs, maxGroups } = config;
  return {
    engine,
    vcpus,
    undoEntries,
    allocationLimit,
    pgclRule: mutated(mutations, 'per-record-with-max-scl') ? 'perRecord' : pgclRule,
    cachePages,
    pagesPerGroup,
    hostsPerZone,
    detection,
    mutations,
    replicaBehindUs,
    maxGroups,
    firstGroups: config.groups,
    firstLsn,
    firstDatabase,
    instances: [WRITER, ...replicas],
  };
}

function writerInput(cluster: Cluster): WriterInput {
  const { config, firstLsn, nextTxn, warm, replicas } = cluster;
  const { groups } = config;
  const settings = settingsOf(cluster);
  return {
    role: 'writer',
    id: WRITER,
    lsn: firstLsn,
    settings,
    groups: Array.from({ length: groups }, (_, id) => firstSeats(cluster, id, WRITER)),
    replicas,
    db: openDatabase(databaseOptions(settings, groups), { nextTxn, vdl: firstLsn, pages: warm }),
  };
}

function replicaInput(cluster: Cluster, id: ActorId): ReplicaInput {
  const { config, firstLsn } = cluster;
  // Only the instances that a run starts with have read any pages.
  const isCold =
    !cluster.replicas.includes(id) && playsBy(config.engine, 'cache survives an engine restart');
  const warm = isCold ? [] : cluster.warm;
  return {
    role: 'replica',
    id,
    writer: WRITER,
    lsn: firstLsn,
    settings: settingsOf(cluster),
    warm,
    groups: Array.from({ length: config.groups }, (_, group) => firstSeats(cluster, group, id)),
  };
}
