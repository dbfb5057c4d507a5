/**
 * The model of an Aurora cluster that the generic simulation engine runs. It follows the SIGMOD'17
 * and SIGMOD'18 papers.
 *
 * Every instance, storage node, segment and client is an actor driven by an XState machine, as are
 * the control plane and the object store. Actors communicate only by messages, which the network
 * model in `cluster/` delays or drops. This file maps actor IDs to their machines and inputs.
 * `aurora-acts.ts` applies faults, `aurora-drops.ts` drops messages in flight, `aurora-commands.ts`
 * translates commands and requests, and `aurora-event.ts` defines the event types.
 */

import { packed } from '../engine/containers/arrays.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ActorSpec, ExternalMessage, SystemModel } from '../engine/model.ts';
import { deliverMessage, resultWithMessages } from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import { applicationActorSpec, withApplication } from './application/application-model.ts';
import { withClusterDescription } from './application/cluster-description.ts';
import { applyAct } from './aurora-acts.ts';
import { applyDrop } from './aurora-drops.ts';
import type { AuroraSystem } from './aurora-event.ts';
import type { ObjectStoreInput } from './backup/object-store.ts';
import { objectStoreMachine } from './backup/object-store-chart.ts';
import { restoredVolumeMachine } from './backup/restored-chart.ts';
import type { RestoredVolumeInput } from './backup/restored-volume.ts';
import { clientMachine } from './client/client.ts';
import type { ClientInput } from './client/client-connection.ts';
import { loadGeneratorMachine, newLoadGenerator } from './client/load-generator.ts';
import {
  buildCluster,
  type Cluster,
  initialGroupPages,
  initialSegmentsOnHost,
  isSegment,
} from './cluster/cluster.ts';
import { updateActiveFaults } from './cluster/injected-fault-rules.ts';
import {
  isOnSameHost,
  type NetworkState,
  sampleWorkDurationUs,
  transmitMessage,
} from './cluster/network.ts';
import { controlMachine } from './control/control.ts';
import { deployActor } from './deployment/deployed-charts.ts';
import { instanceActorSpec } from './instance-spec.ts';
import { isDropAct } from './intervention.ts';
import type { SetWorkloadMessage } from './messages/messages.ts';
import type { TerminateMessage } from './messages/messages-deployment.ts';
import type { FaultSimulationMessage } from './messages/messages-faults.ts';
import type { EndpointMessage } from './messages/recovery-messages.ts';
import { newReplicaProgress, observeReplicas } from './replica/replica-progress.ts';
import { RUN_LIMITS } from './run-limits.ts';
import type { ClusterConfig } from './settings/config.ts';
import { engineHasRule } from './settings/engine-version.ts';
import type { SegmentInput } from './storage/segment.ts';
import { addedSegmentMachine, segmentMachine } from './storage/segment-chart.ts';
import { newStorageNode } from './storage/storage-node.ts';
import { storageNodeMachine } from './storage/storage-node-chart.ts';
import { initialMembership } from './volume/membership.ts';
import {
  CONTROL_PLANE_ID,
  hostOfSegment,
  INITIAL_WRITER_ID,
  LOAD_GENERATOR_ID,
  OBJECT_STORE_ID,
  parseSegmentId,
  RESTORED_INSTANCE_ID,
  type SegmentId,
} from './volume/topology.ts';

export function createAuroraModel(config: ClusterConfig): SystemModel<AuroraSystem> {
  const cluster = buildCluster(config);
  const network: NetworkState = {
    cluster,
    endpoint: INITIAL_WRITER_ID,
    isolated: [],
    outages: [],
    slow: [],
    dropNext: [],
    lossPpm: config.lossPpm,
    duplicatePpm: config.duplicatePpm,
    blocked: [],
    injectedFaults: [],
    latencyPermille: config.latencyPermille,
    tailPpm: config.tailPpm,
    tailUs: config.tailUs,
  };
  const { workload } = config;
  const startWorkload: SetWorkloadMessage = { type: 'SET_WORKLOAD', workload };
  const model: SystemModel<AuroraSystem> = {
    network,
    initialMessages: [
      ...failureDetectionSignals(cluster),
      { to: LOAD_GENERATOR_ID, message: startWorkload },
    ],
    limits: RUN_LIMITS,
    actorSpec: (id, seed) => actorSpecFor(cluster, id, seed),
    observer: { initial: cluster.replicas.map(newReplicaProgress), update: observeReplicas },
    isLocal: isOnSameHost,
    transmit: transmitMessage,
    sampleLatency: sampleWorkDurationUs,
    applyIntervention: (state, { act }, actorExists, pending) =>
      isDropAct(act) ? applyDrop(state, act, pending()) : applyAct(state, act, actorExists),
    affect: (state, message) => {
      if (message.type === 'ENDPOINT')
        return resultWithMessages({ ...state, endpoint: (message as EndpointMessage).writer });
      if (message.type === 'TERMINATE')
        return deliverMessage(state, (message as TerminateMessage).instance, message);
      const [injectedFaults, note] = updateActiveFaults(
        state.injectedFaults,
        message as FaultSimulationMessage,
      );
      return { network: { ...state, injectedFaults }, messages: [], notes: [note] };
    },
  };
  return config.application ? withApplication(model) : model;
}

/**
 * If failure detection is enabled, returns the signals that start the instances' heartbeats and the
 * control plane's monitoring.
 */
function failureDetectionSignals({ config, replicas }: Cluster): readonly ExternalMessage[] {
  if (!config.detection.on) return [];
  return [
    ...[INITIAL_WRITER_ID, ...replicas].map((to) => ({ to, message: signal('HEARTBEAT_DUE') })),
    { to: CONTROL_PLANE_ID, message: signal('WATCH') },
  ];
}

/** Returns an actor's state machine and the input for its initial context. */
export function actorSpecFor(cluster: Cluster, id: ActorId, seed = 0): ActorSpec {
  const { deployment, application } = cluster.config;
  const standard = standardActorSpec(cluster, id);
  const spec = deployment ? deployActor(standard, cluster, seed) : standard;
  return application && id === CONTROL_PLANE_ID ? withClusterDescription(spec) : spec;
}

function standardActorSpec(cluster: Cluster, id: ActorId): ActorSpec {
  if (isSegment(id)) return { machine: segmentMachineOf(id), input: segmentInput(cluster, id) };
  const { role } = cluster.placeOf(id);
  if (role === 'storage node') {
    return {
      machine: storageNodeMachine,
      input: newStorageNode(id, initialSegmentsOnHost(cluster, id)),
    };
  }
  if (role === 'instance') return instanceActorSpec(cluster, id);
  if (id === LOAD_GENERATOR_ID) {
    const { config, replicas } = cluster;
    const input = newLoadGenerator(config, INITIAL_WRITER_ID, replicas, {
      followsReplicas: engineHasRule(config.engine, 'reads follow the open replicas'),
      writesPrices: engineHasRule(config.engine, 'the hot row holds rising prices'),
    });
    return { machine: loadGeneratorMachine, input };
  }
  if (id === CONTROL_PLANE_ID) return { machine: controlMachine, input: cluster };
  if (id === OBJECT_STORE_ID)
    return { machine: objectStoreMachine, input: objectStoreInput(cluster) };
  if (id === RESTORED_INSTANCE_ID)
    return { machine: restoredVolumeMachine, input: restoredVolumeInput(cluster) };
  const spec = cluster.config.application && applicationActorSpec(cluster, id);
  return spec ?? { machine: clientMachine, input: clientInput(cluster, id) };
}

const segmentMachineOf = (id: SegmentId) =>
  parseSegmentId(id).host === null ? segmentMachine : addedSegmentMachine;

function segmentInput(cluster: Cluster, id: SegmentId): SegmentInput {
  const { group, host } = parseSegmentId(id);
  const { config, firstLsn } = cluster;
  return {
    id,
    host: hostOfSegment(config, id),
    membership: initialMembership(config, group),
    writer: INITIAL_WRITER_ID,
    firstPage: group * config.pagesPerGroup,
    // A segment that is added later is empty until it is hydrated.
    pages: host === null ? initialGroupPages(cluster, group) : [],
    lsn: host === null ? firstLsn : 0,
    pageCacheSize: config.builtPages,
    mutations: packed(config.mutations),
    maintenance: cluster.maintenance,
  };
}

const objectStoreInput = ({ firstLsn, config, pages }: Cluster): ObjectStoreInput => ({
  id: OBJECT_STORE_ID,
  lsn: firstLsn,
  pagesPerGroup: config.pagesPerGroup,
  initialPages: pages,
});

const restoredVolumeInput = ({ config, defaultDatabase, pages }: Cluster): RestoredVolumeInput => ({
  id: RESTORED_INSTANCE_ID,
  // Bits divided by megabits per second gives microseconds.
  copyUs: Math.ceil((config.segmentBytes * 8) / config.copyMbps),
  firstDatabase: defaultDatabase,
  pagesPerGroup: config.pagesPerGroup,
  initialPages: pages,
});

function clientInput({ config: { detection, engine } }: Cluster, id: ActorId): ClientInput {
  return { id, engine, replyTimeoutUs: detection.endpointUs };
}
