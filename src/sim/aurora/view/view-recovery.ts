import { valuesOf } from '../../database/sorted-map.ts';
import type { ActorId } from '../../engine/effect.ts';
import { recreationZoneOf } from '../control/control-state.ts';
import { isAwaitingCreation } from '../control/failover/candidates.ts';
import { promotionOrder, sortByFailoverPriority } from '../control/failover-order.ts';
import { listIgnoredTargets } from '../control/failover-progress.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type {
  ControlPlaneView,
  EndpointView,
  RecoveryPhase,
  RecoveryView,
} from '../volume/control-views.ts';
import { readQuorumOf, writeQuorumOf } from '../volume/membership.ts';
import { minQuorumSize, type Quorum, satisfiesQuorum } from '../volume/quorum.ts';
import type { SegmentId } from '../volume/topology.ts';
import { recountsQuorumsOnRetry } from '../writer/recovery.ts';
import type { GroupRecoveryPoll } from '../writer/recovery-state.ts';
import type { Writer, WriterGroup } from '../writer/writer.ts';
import type { InstanceView } from './view.ts';
import { getControlPlane, type World } from './view-actors.ts';

const PHASES: readonly RecoveryPhase[] = [
  'claiming',
  'polling',
  'truncating',
  'completing',
  'opening',
];

const QUORUM_WAIT_PHASES: readonly RecoveryPhase[] = ['polling', 'truncating', 'completing'];

/** True if the instance has a pending timer that will advance its recovery. */
const hasPhaseTimer = (world: World, id: ActorId): boolean =>
  world.pending.some(({ timer, to }) => to === id && (timer === 'phase' || timer === 'grace'));

/** Returns the progress of a writer's recovery, or null if the writer is not recovering. */
export function recoveryView(world: World, writer: Writer, chart: string): RecoveryView | null {
  const { recovery, epoch } = writer;
  const { detection, engine } = writer.settings;
  const phase = PHASES.find((name) => chart.endsWith(`› ${name}`));
  if (recovery === null || phase === undefined) return null;
  const groups = [...recovery.polls].flatMap((poll, id) => {
    const group = writer.groups.at(id);
    return group === undefined ? [] : [recoveryGroupView(group, poll, phase)];
  });
  return {
    phase,
    sinceUs: recovery.sinceUs,
    epoch: phase === 'claiming' ? recovery.expectedEpoch + 1 : epoch,
    groups,
    hangs:
      !recountsQuorumsOnRetry(writer) &&
      QUORUM_WAIT_PHASES.includes(phase) &&
      groups.every(({ complete }) => complete) &&
      !hasPhaseTimer(world, writer.id),
    ...(detection.on && engineHasRule(engine, 'a stuck recovery times out') && { timesOut: true }),
    vcl: recovery.points?.vcl ?? null,
    vdl: recovery.points?.vdl ?? null,
    range: recovery.range,
  };
}

function recoveryGroupView(
  group: WriterGroup,
  poll: GroupRecoveryPoll,
  phase: RecoveryPhase,
): RecoveryView['groups'][number] {
  const quorum: Quorum<SegmentId> =
    phase === 'polling' ? readQuorumOf(group.membership) : writeQuorumOf(group.membership);
  const answered = respondersInPhase(group, poll, phase);
  return {
    id: group.id,
    answered,
    needed: minQuorumSize(quorum),
    complete: satisfiesQuorum(quorum, (member) => answered.includes(member)),
  };
}

function respondersInPhase(
  { members, points }: WriterGroup,
  { responses, truncated }: GroupRecoveryPoll,
  phase: RecoveryPhase,
): readonly SegmentId[] {
  switch (phase) {
    case 'claiming':
      return [];
    case 'polling':
      return responses.map(({ segment }) => segment);
    case 'truncating':
      return truncated;
    default:
      return members.filter((_, at) => (points.scl[at] ?? 0) >= points.tail);
  }
}

/**
 * Counts the transactions that a crash interrupted and that have not been rolled back yet. Their
 * sessions have negative IDs.
 */
export const pendingRollbackCount = ({ db }: Writer): number =>
  valuesOf(db.sessions).filter(({ id }) => id < 0).length;

type FailureDetectionView = Pick<
  ControlPlaneView,
  'failover' | 'failoverOrder' | 'recreationZone' | 'suspects' | 'launching'
>;

/**
 * Returns the state of failure detection and failover, including the instances whose heartbeats are
 * late.
 */
export function failureDetectionView(world: World): FailureDetectionView {
  const control = getControlPlane(world).context;
  const { failover, detection, instances, lastHeartbeatUs, launches, deployment } = control;
  const nowUs = world.position.timeUs;
  const isHeartbeatLate = (_: ActorId, i: number): boolean =>
    nowUs - (lastHeartbeatUs[i] ?? 0) > 2 * detection.heartbeatUs;
  const failoverOrder = deployment
    ? promotionOrder({ ...control, deployment }, world.seed)
    : sortByFailoverPriority(instances);
  const launching = launches.map(({ instance }) => instance);
  const ignored = listIgnoredTargets(control, nowUs);
  return {
    failover: failover && {
      phase: failover.phase,
      from: failover.from,
      target: failover.target,
      sinceUs: failover.sinceUs,
      phaseSinceUs: failover.phaseSinceUs,
      ...(failover.isBlocked && { isBlocked: true }),
      ...(ignored.length > 0 && { ignored }),
      ...(detection.on &&
        isAwaitingCreation(control) && {
          preferred: [...failoverOrder.filter((id) => id !== failover.from), failover.from].filter(
            (id) => !failover.tried.includes(id) && !launching.includes(id),
          ),
        }),
    },
    failoverOrder,
    recreationZone: recreationZoneOf(control),
    suspects: detection.on ? instances.filter(isHeartbeatLate) : [],
    ...(launches.length > 0 && { launching }),
  };
}

/**
 * Returns the instance that the cluster endpoint points to, and whether that instance is currently
 * serving as the writer.
 */
export function endpointView(world: World, instances: readonly InstanceView[]): EndpointView {
  const { writer, endpointSinceUs } = getControlPlane(world).context;
  const target = instances.find(({ id }) => id === writer);
  return {
    writer,
    sinceUs: endpointSinceUs,
    moving: target?.state !== 'open' || target.role !== 'writer',
  };
}
