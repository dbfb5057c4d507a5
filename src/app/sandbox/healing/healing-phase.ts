/**
 * Divides a failover or a restart into phases. The sandbox takes its caption, its marks and
 * its pace from the same phase.
 */

import {
  BLOCKED_COMMIT_US,
  type CatchUp,
  type HealingHistory,
} from '../../../analysis/healing/healing-history.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { classifyWriter, keepsOldWriter } from '../../../status/cluster/classify.ts';
import { isFailoverPending } from '../../../status/cluster/failover-target.ts';
import {
  findInstanceView,
  findRecoveringInstance,
  findRestartingTarget,
  isComingOnline,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/nodes.ts';
import { canGroupServeReads, laggingSegments } from '../../../status/components/segment-lag.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import { findRecreationZone } from '../../../status/components/zones.ts';
import {
  isRepairWait,
  type LongWait,
  longWait,
  newInstances,
  type WaitContext,
} from './long-wait.ts';

type FailoverPhaseKind =
  | 'writer down'
  | 'writer restarting'
  | 'detecting'
  | 'creating writer'
  | 'ordered'
  | 'target restarting'
  | 'recovery'
  | 'reconnecting';

export type HealingPhase =
  | { readonly kind: FailoverPhaseKind | 'node restarting' | 'replica restarting' }
  /** The first gap is filled. `others` catch up in the same phase, so that it is explained once. */
  | { readonly kind: 'filled'; readonly segment: SegmentId; readonly others: readonly SegmentId[] }
  | { readonly kind: 'gaps'; readonly segments: readonly SegmentId[] }
  | ({ readonly kind: 'filling'; readonly segment: SegmentId } & NonNullable<CatchUp['transfer']>)
  | { readonly kind: 'resumed' };

/** Returns the phase of a cluster that has no writer, or null if it will not get one by itself. */
function detectionPhaseKind(view: ClusterView): FailoverPhaseKind | null {
  const { failover } = view.control;
  if (findInstanceView(view, failover?.target ?? null)?.isNew) return 'creating writer';
  if (isFailoverPending(view)) return failover ? 'detecting' : 'writer down';
  return findRecreationZone(view)?.unavailable || failover?.isBlocked ? null : 'writer down';
}

/** The control plane's orders to the old writer and to its successor arrive within this time of each other. */
const ORDER_US = 5_000;

function takeoverPhaseKind(view: ClusterView): FailoverPhaseKind | null {
  if (findRecoveringInstance(view)) return 'recovery';
  // In a planned failover, the old writer is still open while the orders are on their way.
  const { failover } = view.control;
  const { state, instance } = classifyWriter(view);
  const isOrdered =
    failover?.phase === 'recovering' && state === 'writing' && instance.id === failover.from;
  const sinceUs = findRestartingTarget(view)?.promotion?.sinceUs ?? Infinity;
  if (view.timeUs >= sinceUs + (isOrdered ? ORDER_US : 0)) return 'target restarting';
  return isOrdered ? 'ordered' : null;
}

/** A writer that a requested failover has replaced restarts too, but as a replica. */
const isWriterRestarting = (view: ClusterView): boolean =>
  classifyWriter(view).state === 'restarting' &&
  (view.control.failover?.target ?? view.endpoint.writer) === view.endpoint.writer;

function writerPhaseKind(
  view: ClusterView,
  { reopened }: HealingHistory,
  detectsFailures: boolean,
): FailoverPhaseKind | null {
  if (keepsOldWriter(view) || !view.groups.every(({ writesOk }) => writesOk)) return null;
  const { state } = classifyWriter(view);
  const takeover = takeoverPhaseKind(view);
  if (isWriterRestarting(view)) return 'writer restarting';
  if (state === 'writing' && !takeover)
    return reopened && view.clients.some(({ kind }) => kind === 'application')
      ? 'reconnecting'
      : null;
  if (!isControlPlaneUp(view)) return null;
  return takeover ?? (detectsFailures || view.control.failover ? detectionPhaseKind(view) : null);
}

/** Returns the lagging segments that gossip can reach. It needs a peer that is up to date. */
function segmentsCatchingUp(view: ClusterView, group: GroupView): readonly SegmentId[] {
  const lagging = laggingSegments(group)
    .filter(({ host }) => view.hosts.some((each) => each.id === host && isNodeReachable(each)))
    .map(({ id }) => id)
    // A spare's catch-up is part of its repair.
    .filter((id) => group.places.some(({ segment }) => segment === id));
  return lagging.length > 0 && group.healthy >= 2 && canGroupServeReads(view, group) ? lagging : [];
}

function catchUpPhase(
  view: ClusterView,
  { catchUps, resumed, filledLast }: HealingHistory,
): HealingPhase | null {
  const hasQuorums = view.groups.every(({ writesOk }) => writesOk);
  if (resumed && hasQuorums) return { kind: 'resumed' };
  const segments = view.groups.flatMap((each) => segmentsCatchingUp(view, each));
  if (segments.length === 0) {
    // The filled segment's ack has yet to reach a write that waits for it.
    const isAwaited =
      view.groups.length === 1 &&
      hasQuorums &&
      classifyWriter(view).instance?.waitingCommits.some(
        ({ sinceUs }) => view.timeUs - sinceUs >= BLOCKED_COMMIT_US,
      );
    return filledLast && isAwaited ? { kind: 'filled', segment: filledLast, others: [] } : null;
  }
  // Several protection groups catch up at once, so they share one phase.
  const first = view.groups.length > 1 ? undefined : catchUps.find(({ transfer }) => transfer);
  if (!first?.transfer) return { kind: 'gaps', segments };
  const { segment, transfer, filled } = first;
  if (!filled) return { kind: 'filling', segment, ...transfer };
  return {
    kind: 'filled',
    segment,
    others: catchUps.flatMap((each) => (each === first ? [] : each.segment)),
  };
}

/** On a lossy network, replicas attach again and again, which is not worth a phase each time. */
function hasRestartingReplica(view: ClusterView, context: WaitContext): boolean {
  const [{ instances, endpoint }, { act }] = [view, context];
  return instances.some(
    (each) =>
      each.role === 'replica' &&
      isComingOnline(each) &&
      (endpoint.moving || !act || act.op === 'loss' ? isNodeRestarting(each) : !each.isolated) &&
      !newInstances(view, context).includes(each),
  );
}

/** At most one of the two is set. */
export interface Phase {
  readonly healing: HealingPhase | null;
  readonly wait: LongWait | null;
}

function healingPhase(
  view: ClusterView,
  history: HealingHistory,
  context: WaitContext,
): HealingPhase | null {
  const kind = writerPhaseKind(view, history, context.settings.detectsFailures);
  if (kind) return { kind };
  if (view.hosts.some(isNodeRestarting)) return { kind: 'node restarting' };
  const phase = catchUpPhase(view, history);
  return phase ?? (hasRestartingReplica(view, context) ? { kind: 'replica restarting' } : null);
}

export function currentPhase(
  view: ClusterView,
  history: HealingHistory,
  context: WaitContext,
): Phase {
  const wait = longWait(view, context);
  // These waits include restarts and catch-ups, which get no phases of their own.
  if (isRepairWait(wait) || wait === 'patching') return { healing: null, wait };
  const healing = healingPhase(view, history, context);
  const isPartOfWait = wait === 'redirecting' && healing?.kind === 'replica restarting';
  return healing && !isPartOfWait ? { healing, wait: null } : { healing: null, wait };
}
