/**
 * The view layer turns the simulation's internal state (`World`) into a `ClusterView`: a read-only,
 * plain-data snapshot for the UI and the public API. Building a view never changes the run.
 *
 * `view.ts` and `flight-view.ts` declare the types, and `view-actors.ts` provides typed access to
 * the actors. The other `view-*.ts` files each build one part, such as instances, storage, messages
 * or recovery, and `buildClusterView` assembles the snapshot.
 */

import { unavailableZones } from '../cluster/zones.ts';
import { AZS, type Az, MAX_REPLICAS, nextReplicaId } from '../volume/topology.ts';
import { minReadPoint } from '../writer/min-read-point.ts';
import { maxAllocatableLsn } from '../writer/writer.ts';
import type { ClusterView, HostView, ZoneView } from './view.ts';
import {
  getControlPlane,
  getCurrentWriter,
  getInstance,
  instanceIds,
  type World,
} from './view-actors.ts';
import { applicationView } from './view-application.ts';
import { blockingRecordView } from './view-blocking-record.ts';
import { flightViews } from './view-flights.ts';
import { withCurrentMembers } from './view-groups.ts';
import { activeWriterId } from './view-health.ts';
import { clientViews, instanceView, pageRebuildViews, transactionViews } from './view-instances.ts';
import { serviceViews } from './view-services.ts';
import { groupView, hostView } from './view-storage.ts';
import { findWorkloadProblem } from './view-workload.ts';

export type { World } from './view-actors.ts';

/** Builds a plain-data snapshot of the cluster's current state. Does not modify `world`. */
export function buildClusterView(world: World): ClusterView {
  const { cluster, injectedFaults } = world.network;
  const { context: writer } = getCurrentWriter(world);
  const hosts = cluster.hosts.map((id) => hostView(world, id));
  const { volume, counters } = writer;
  const { pending } = world;
  const actorIds = world.actorIds();
  const flights = flightViews(world, pending);
  const instances = instanceIds(world).map((id) => instanceView(world, id));
  const active = activeWriterId(instances);
  const groups = [...writer.groups]
    .map(withCurrentMembers(world))
    .map((group) => groupView(world, group, pending, active));
  const blockingRecord = active && blockingRecordView(world, writer, groups, pending);
  const workloadProblem = findWorkloadProblem(world, writer);
  return {
    timeUs: world.position.timeUs,
    volume: {
      allocated: writer.prevVolumeLsn,
      vcl: volume.vcl,
      vdl: volume.vdl,
      allocationLimit: maxAllocatableLsn(writer),
      epoch: writer.epoch,
      geometryEpoch: getControlPlane(world).context.geometryEpoch,
      model: cluster.config.quorumModel,
      ranges: getControlPlane(world).context.ranges,
      groupTails: getControlPlane(world).context.groupTails,
      pgmrpl: minReadPoint(writer),
      ...(blockingRecord && { blockingRecord }),
    },
    zones: AZS.map((az) => zoneView(world, az, hosts)),
    instances,
    hosts,
    groups,
    flights,
    transactions: transactionViews(world),
    rebuilds: pageRebuildViews(world, actorIds, pending),
    clients: clientViews(world, actorIds),
    ...serviceViews(world, instances),
    counters: {
      events: world.count,
      messages: flights.length,
      commits: totalCommits(world),
      batches: counters.batches,
      lost: flights.filter(({ lost }) => lost !== null).length,
    },
    ...(cluster.config.application && {
      application: applicationView(world),
    }),
    ...(workloadProblem && { workloadProblem }),
    ...(injectedFaults.length > 0 && {
      simulated: injectedFaults.map(({ fault, untilUs }) => ({ is: fault.is, untilUs })),
    }),
  };
}

function allInstanceIds(world: World): readonly string[] {
  const { deployment, instances } = getControlPlane(world).context;
  return deployment ? Object.keys(deployment.specs) : instances;
}

/** Counts the commits of all current and former writers, including deleted ones. */
const totalCommits = (world: World): number =>
  allInstanceIds(world).reduce((sum, id) => {
    const { context } = getInstance(world, id);
    return sum + (context.role === 'writer' ? context.counters.commits : context.commits);
  }, 0);

function zoneView(world: World, az: Az, hosts: readonly HostView[]): ZoneView {
  const zoneHosts = hosts.filter((host) => host.az === az);
  const down = zoneHosts.filter(({ state }) => state !== 'up').length;
  const state = down === 0 ? 'up' : down === zoneHosts.length ? 'down' : 'partly down';
  const ids = instanceIds(world);
  const isFull = world.network.cluster.config.deployment
    ? ids.length > MAX_REPLICAS
    : nextReplicaId(ids, az) === null;
  const cause = world.network.outages.includes(az) ? 'outage' : 'partition';
  return {
    az,
    state,
    ...(unavailableZones(world.network).includes(az) && { unavailable: cause }),
    ...(isFull && { isFull }),
  };
}
