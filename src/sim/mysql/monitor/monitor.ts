/**
 * RDS's monitor, which decides who may be the primary and replaces failed machines (Amazon RDS User
 * Guide, "Failover process for Amazon RDS"). Its steps are a protocol choice. It is not an actor, but
 * part of the network's state: it never fails, and its messages take no time.
 */

import type { ActorId } from '../../engine/effect.ts';
import { deliverMessage, type InterventionResult, resultWithMessages } from '../../engine/model.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { BaselineSystem } from '../baseline-event.ts';
import type { MysqlHealing } from '../config.ts';
import type { DemoteMessage, RestoreDiskMessage, RoleReply, TakeOverMessage } from '../messages.ts';
import type { MonitorReport, StillDownReport } from '../monitor-reports.ts';
import type { BaselineNetwork } from '../network.ts';
import {
  INSTANCE_IDS,
  isReplicaActor,
  locateActor,
  peerInstanceOf,
  REPLICA_DISKS,
  REPLICA_IDS,
  ZONES,
} from '../topology.ts';
import { hasReplicaLostData, willBeReplaced } from './healing.ts';
import { withMonitor, withRestored } from './power.ts';

type Result = InterventionResult<BaselineSystem>;

export function onMonitorReport(network: BaselineNetwork, report: MonitorReport): Result {
  switch (report.type) {
    case 'CLAIM':
      return onClaim(network, report.id, report.term);
    case 'RELEASE':
      if (report.id !== network.monitor.primary) return resultWithMessages(network);
      return resultWithMessages(withMonitor(network, { isClaimed: false }));
    case 'PEER_STATUS':
      return resultWithMessages(withMonitor(network, { isPeerCurrent: report.isCurrent }));
    case 'ROLE_WANTED':
      return answerForDeadPeer(network, report.id);
    case 'STILL_DOWN':
      return onStillDown(network, report);
  }
}

/**
 * The instances cannot settle this alone: either may have been down while the other took over, and
 * a timeout can expire while a heartbeat is on its way. A refused instance stops before its first write.
 */
function onClaim(network: BaselineNetwork, id: ActorId, term: number): Result {
  const { monitor } = network;
  const mayTakeOver = term > monitor.term && monitor.isPeerCurrent && !monitor.isClaimed;
  if (id === monitor.primary || mayTakeOver)
    return resultWithMessages(withMonitor(network, { primary: id, term, isClaimed: true }));
  const demote: DemoteMessage = { type: 'DEMOTE', term: monitor.term };
  return deliverMessage(network, id, demote);
}

/** Without healing, a restarted primary waits until its peer returns to confirm its role. */
function answerForDeadPeer(network: BaselineNetwork, id: ActorId): Result {
  const { setup, monitor, downActors } = network;
  const role: RoleReply = { type: 'ROLE', role: 'active' };
  return setup.config.healing && id === monitor.primary && downActors.includes(peerInstanceOf(id))
    ? deliverMessage(network, id, role)
    : resultWithMessages(network);
}

function onStillDown(network: BaselineNetwork, report: StillDownReport): Result {
  const { healing } = network.setup.config;
  const isDisk = locateActor(report.id).role === 'volume';
  const repair = isDisk ? repairDisk : repairHost;
  const repaired = healing ? repair(network, report, healing) : resultWithMessages(network);
  if (isReplicaActor(report.id)) return repaired;
  const failover = isDisk
    ? reportFailedStorage(repaired.network)
    : orderTakeover(network, report.id);
  return { ...repaired, messages: [...repaired.messages, ...failover] };
}

/**
 * Notifies the instance whose zone has both of its disks. If it is a standby that is in sync, it asks
 * the primary to step down, and takes over after that.
 */
function reportFailedStorage({ downActors }: BaselineNetwork): Result['messages'] {
  const failedZones = downActors
    .map(locateActor)
    .flatMap(({ zone, role }) => (role === 'volume' && zone ? zone : []));
  const intact = ZONES.filter((zone) => !failedZones.includes(zone));
  if (intact.length === ZONES.length) return [];
  return intact.map((zone) => ({ to: INSTANCE_IDS[zone], message: signal('STORAGE_FAILED') }));
}

/** A standby that has restarted cannot tell whether it has missed commits, but the monitor can. */
function orderTakeover({ monitor, downActors }: BaselineNetwork, id: ActorId): Result['messages'] {
  const to = peerInstanceOf(id);
  const message: TakeOverMessage = { type: 'TAKE_OVER', term: monitor.term };
  const canTakeOver = id === monitor.primary && monitor.isPeerCurrent && !downActors.includes(to);
  return canTakeOver ? [{ to, message }] : [];
}

function repairDisk(
  network: BaselineNetwork,
  { id, sinceUs, atUs }: StillDownReport,
  { diskTimeoutUs, diskCopyUs }: MysqlHealing,
): Result {
  const { copies } = network.monitor;
  const others = copies.filter((each) => each.id !== id);
  if (atUs - sinceUs < diskTimeoutUs || !willBeReplaced(network, id))
    return resultWithMessages(withMonitor(network, { copies: others }));
  if (isReplicaActor(id) && hasReplicaLostData(network)) {
    // Both disks must be overdue. If the other one returns first, this one is copied from it.
    const overdue = [...others, { id, doneUs: atUs + diskCopyUs }];
    return REPLICA_DISKS.every((disk) => overdue.some((each) => each.id === disk))
      ? copyReplicaAnew(network, atUs)
      : resultWithMessages(withMonitor(network, { copies: overdue }));
  }
  const copy = copies.find((each) => each.id === id) ?? { id, doneUs: atUs + diskCopyUs };
  if (atUs >= copy.doneUs) return replace(network, [id], atUs);
  return resultWithMessages(withMonitor(network, { copies: [...others, copy] }));
}

const repairHost: typeof repairDisk = (network, { id, sinceUs, atUs }, { hostUs }) =>
  atUs - sinceUs >= hostUs && willBeReplaced(network, id)
    ? replace(network, [id], atUs)
    : resultWithMessages(network);

/**
 * The new machine is the old actor, restarted. A new disk thus has the old one's blocks, and gets
 * any that it lacks in the same way as a disk that the user restarts.
 */
const replace = (network: BaselineNetwork, ids: readonly ActorId[], atUs: Micros): Result => ({
  network: withMonitor(withRestored(network, ids), {
    replaced: [...network.monitor.replaced, ...ids.map((id) => ({ id, atUs }))],
  }),
  messages: ids.map((to) => ({ to, message: signal('RESTORE') })),
  notes: ids.map((machine) => ({ type: 'replaced', machine })),
});

/** Gives the replica two empty disks, which it fills from the primary as it did when it was new. */
function copyReplicaAnew(network: BaselineNetwork, atUs: Micros): Result {
  const message: RestoreDiskMessage = { type: 'RESTORE', isBlank: true };
  return {
    ...replace(network, REPLICA_DISKS, atUs),
    messages: [
      { to: REPLICA_IDS.instance, message: signal('COPY_ANEW') },
      ...REPLICA_DISKS.map((to) => ({ to, message })),
    ],
  };
}
