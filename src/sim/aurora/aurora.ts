import { isApplicationClient, sessionOfClient } from '../database/statements/connections.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ActorSpec, ExternalMessage, SystemModel } from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import { reactTo } from './aurora-acts.ts';
import type { Aurora } from './aurora-happening.ts';
import type { ObjectStoreInput } from './backup/object-store.ts';
import { objectStoreMachine } from './backup/object-store-chart.ts';
import { lazyRestoredMachine } from './backup/restored.ts';
import type { RestoredVolumeInput } from './backup/restored-volume.ts';
import { clientMachine } from './client/client.ts';
import type { ClientInput } from './client/client-connection.ts';
import { type Load, loadMachine } from './client/load.ts';
import {
  buildCluster,
  type Cluster,
  isSegment,
  pagesOfGroup,
  segmentsOn,
} from './cluster/cluster.ts';
import { type Network, transmit, workUs } from './cluster/network.ts';
import { afterSimulation } from './cluster/simulated.ts';
import { type ControlInput, controlMachine } from './control/control.ts';
import { instanceBirth } from './instance-birth.ts';
import type { SetWorkload } from './messages/messages.ts';
import type { Simulation } from './messages/messages-faults.ts';
import type { ClusterConfig } from './settings/config.ts';
import type { SegmentInput } from './storage/segment.ts';
import { laterSegmentMachine, segmentMachine } from './storage/segment-chart.ts';
import { newNode } from './storage/storage-node.ts';
import { storageNodeMachine } from './storage/storage-node-chart.ts';
import { firstMembership } from './volume/membership.ts';
import {
  CONTROL,
  hostOfSegment,
  LOAD,
  partsOf,
  RESTORED,
  type SegmentId,
  STORE,
  WRITER,
} from './volume/topology.ts';

/** The whole of Aurora as far as it is simulated, as a model for the engine. */
export function auroraModel(config: ClusterConfig): SystemModel<Aurora> {
  const cluster = buildCluster(config);
  const network: Network = {
    cluster,
    isolated: [],
    outages: [],
    slow: [],
    dropNext: [],
    lossPpm: config.lossPpm,
    duplicatePpm: config.duplicatePpm,
    blocked: [],
    simulated: [],
    latencyPermille: config.latencyPermille,
    tailPpm: config.tailPpm,
    tailUs: config.tailUs,
  };
  const { workload } = config;
  const begin: SetWorkload = { type: 'SET_WORKLOAD', workload };
  return {
    network,
    initialMessages: [...watched(cluster), { to: LOAD, message: begin }],
    actorSpec: (id) => birthOf(cluster, id),
    transmit: (now, envelope) => transmit(now, envelope, cluster.placeOf),
    sampleLatency: (table, actor, now, random) =>
      workUs(now, table, cluster.placeOf(actor), random),
    applyIntervention: (now, { act }, actorExists) => reactTo(now, act, actorExists),
    affect: (now, message) => {
      const [simulated, note] = afterSimulation(now.simulated, message as Simulation);
      return { network: { ...now, simulated }, messages: [], notes: [note] };
    },
  };
}

/** Where failures are to be noticed, instances begin to say that they live, and somebody to listen. */
function watched({ config, replicas }: Cluster): readonly ExternalMessage[] {
  if (!config.detection.on) return [];
  return [
    ...[WRITER, ...replicas].map((to) => ({ to, message: signal('HEARTBEAT_DUE') })),
    { to: CONTROL, message: signal('WATCH') },
  ];
}

/** The machine of an actor and what its first context is made from. */
export function birthOf(cluster: Cluster, id: ActorId): ActorSpec {
  if (isSegment(id)) return { machine: segmentMachineOf(id), input: segmentInput(cluster, id) };
  const { role } = cluster.placeOf(id);
  if (role === 'storage node') {
    return { machine: storageNodeMachine, input: newNode(id, segmentsOn(cluster, id)) };
  }
  if (role === 'instance') return instanceBirth(cluster, id);
  if (id === LOAD) return { machine: loadMachine, input: loadInput(cluster) };
  if (id === CONTROL) return { machine: controlMachine, input: controlInput(cluster) };
  if (id === STORE) return { machine: objectStoreMachine, input: storeInput(cluster) };
  if (id === RESTORED)
    return { machine: lazyRestoredMachine.module, input: restoredInput(cluster) };
  return { machine: clientMachine, input: clientInput(cluster, id) };
}

const segmentMachineOf = (id: SegmentId) =>
  partsOf(id).host === null ? segmentMachine : laterSegmentMachine;

function segmentInput(cluster: Cluster, id: SegmentId): SegmentInput {
  const { group, host } = partsOf(id);
  const { config, firstLsn } = cluster;
  return {
    id,
    host: hostOfSegment(config.hostsPerZone, id),
    membership: firstMembership(config, group),
    writer: WRITER,
    firstPage: group * config.pagesPerGroup,
    // A later member has nothing before it is filled.
    pages: host === null ? pagesOfGroup(cluster, group) : [],
    lsn: host === null ? firstLsn : 0,
    builtLimit: config.builtPages,
    mutations: config.mutations,
    upkeep: cluster.upkeep,
  };
}

const storeInput = ({ firstLsn, config, pages }: Cluster): ObjectStoreInput => ({
  id: STORE,
  lsn: firstLsn,
  pagesPerGroup: config.pagesPerGroup,
  firstPages: pages,
});

const restoredInput = ({ config, firstDatabase, pages }: Cluster): RestoredVolumeInput => ({
  id: RESTORED,
  // Bits by megabits a second are microseconds.
  copyUs: Math.ceil((config.segmentBytes * 8) / config.copyMbps),
  firstDatabase,
  pagesPerGroup: config.pagesPerGroup,
  firstPages: pages,
});

function controlInput({ config, replicas, firstLsn }: Cluster): ControlInput {
  const { quorumModel, pgclRule, mutations, detection } = config;
  const { engine, hostsPerZone, segmentBytes, copyMbps, repairRoundUs } = config;
  const instances = [WRITER, ...replicas];
  const placing = { hostsPerZone, segmentBytes, copyMbps };
  const repair = { engine, quorumModel, pgclRule, mutations, repairRoundUs, ...placing };
  const { pagesPerGroup, maxGroups, groups } = config;
  const settings = { pagesPerGroup, maxGroups, firstLsn };
  return { instances, detection, repair, groups, settings };
}

function loadInput({ config, replicas }: Cluster): Load {
  const { workload, source, connections } = config;
  return {
    workload: { ...workload, on: false },
    source,
    connections: Math.max(1, connections),
    readers: replicas,
    writer: WRITER,
    count: 0,
  };
}

function clientInput({ config: { detection, engine } }: Cluster, id: ActorId): ClientInput {
  const replyTimeoutUs = detection.endpointUs;
  return {
    id,
    session: sessionOfClient(id),
    application: isApplicationClient(id),
    engine,
    replyTimeoutUs,
  };
}
