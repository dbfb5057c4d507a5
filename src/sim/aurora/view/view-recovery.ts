import { forEachEntry } from '../../database/sorted-map.ts';
import type { ActorId } from '../../engine/effect.ts';
import { failoverOrder } from '../control/failover-order.ts';
import { readSet, writeSet } from '../volume/membership.ts';
import { minQuorumSize, type Quorum, satisfies } from '../volume/quorum.ts';
import type { SegmentId } from '../volume/topology.ts';
import type {
  ControlView,
  EndpointView,
  RecoveryPhase,
  RecoveryView,
} from '../volume/view-change.ts';
import { recountsQuorums } from '../writer/recovery.ts';
import type { GroupPoll } from '../writer/recovery-state.ts';
import type { Writer, WriterGroup } from '../writer/writer.ts';
import type { InstanceView } from './view.ts';
import { controlIn, type World } from './view-actors.ts';

const PHASES: readonly RecoveryPhase[] = [
  'claiming',
  'polling',
  'truncating',
  'completing',
  'opening',
];

/** Steps that end with an answer. */
const QUORUM_WAIT_PHASES: readonly RecoveryPhase[] = ['polling', 'truncating', 'completing'];

/** Whether an instance is about to take the next step. */
const goesOn = (world: World, id: ActorId): boolean =>
  world.pending.some(({ timer, to }) => to === id && (timer === 'phase' || timer === 'grace'));

/** How far an instance has come with opening the volume; null when it is not about to. */
export function recoveryView(world: World, writer: Writer, chart: string): RecoveryView | null {
  const { recovery, epoch } = writer;
  const phase = PHASES.find((name) => chart.endsWith(`› ${name}`));
  if (recovery === null || phase === undefined) return null;
  const groups = recovery.polls.flatMap((poll, id) => {
    const group = writer.groups.at(id);
    return group === undefined ? [] : [groupView(group, poll, phase)];
  });
  return {
    phase,
    sinceUs: recovery.sinceUs,
    epoch: phase === 'claiming' ? recovery.expected + 1 : epoch,
    groups,
    hangs:
      !recountsQuorums(writer) &&
      QUORUM_WAIT_PHASES.includes(phase) &&
      groups.every(({ complete }) => complete) &&
      !goesOn(world, writer.id),
    vcl: recovery.found?.vcl ?? null,
    vdl: recovery.found?.vdl ?? null,
    range: recovery.range,
  };
}

function groupView(
  group: WriterGroup,
  poll: GroupPoll,
  phase: RecoveryPhase,
): RecoveryView['groups'][number] {
  const quorum: Quorum<SegmentId> =
    phase === 'polling' ? readSet(group.membership) : writeSet(group.membership);
  const answered = respondersInPhase(group, poll, phase);
  return {
    id: group.id,
    answered,
    needed: minQuorumSize(quorum),
    complete: satisfies(quorum, (member) => answered.includes(member)),
  };
}

/** Members whose answer to the present step is in. */
function respondersInPhase(
  { members, points }: WriterGroup,
  { responses, truncated }: GroupPoll,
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

/** Transactions that a crash cut off and that are not undone yet. */
export function undoLeft({ db }: Writer): number {
  let left = 0;
  forEachEntry(db.sessions, (session) => {
    if (session < 0) left++;
  });
  return left;
}

type Watching = Pick<ControlView, 'failover' | 'failoverOrder' | 'suspects' | 'launching'>;

/** Whom the control plane misses, and how far it has come with replacing the writer. */
export function watchView(world: World): Watching {
  const { failover, detection, instances, lastHeartbeatUs, launches } = controlIn(world).context;
  const nowUs = world.position.timeUs;
  const isMissed = (_: ActorId, i: number): boolean =>
    nowUs - (lastHeartbeatUs[i] ?? 0) > 2 * detection.heartbeatUs;
  return {
    failover: failover && {
      phase: failover.phase,
      from: failover.from,
      target: failover.target,
      sinceUs: failover.sinceUs,
      phaseSinceUs: failover.phaseSinceUs,
      ...(failover.isBlocked && { isBlocked: true }),
    },
    failoverOrder: failoverOrder(instances),
    suspects: detection.on ? instances.filter(isMissed) : [],
    ...(launches.length > 0 && { launching: launches.map(({ instance }) => instance) }),
  };
}

/** Where the cluster endpoint leads. */
export function endpointView(world: World, instances: readonly InstanceView[]): EndpointView {
  const { writer, endpointSinceUs } = controlIn(world).context;
  const target = instances.find(({ id }) => id === writer);
  return {
    writer,
    sinceUs: endpointSinceUs,
    moving: target?.state !== 'open' || target.role !== 'writer',
  };
}
