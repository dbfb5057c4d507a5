/**
 * Divides a failover or a restart into phases. The small player takes its caption, its marks and
 * its pace from the same phase.
 */

import type { CatchUp, HealingHistory } from '../../../analysis/history/healing-history.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { classifyWriter } from '../../../status/cluster/classify.ts';
import { isFailoverPending } from '../../../status/cluster/failover-target.ts';
import {
  isComingOnline,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/nodes.ts';
import { canGroupServeReads, laggingSegments } from '../../../status/components/segment-lag.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';

type FailoverPhaseKind =
  | 'writer down'
  | 'writer restarting'
  | 'detecting'
  | 'polling'
  | 'truncating'
  | 'reconnecting'
  | 'first write';

export type HealingPhase =
  | { readonly kind: FailoverPhaseKind | 'node restarting' | 'replica restarting' | 'filled' }
  | { readonly kind: 'gaps'; readonly segments: readonly SegmentId[] }
  | ({ readonly kind: 'filling'; readonly segment: SegmentId } & NonNullable<CatchUp['transfer']>)
  | { readonly kind: 'resumed'; readonly waitedUs: Micros };

/** Returns the phase of a cluster that has no writer, or null if it will not get one by itself. */
function failoverPhaseKind(view: ClusterView): FailoverPhaseKind | null {
  const { state, instance } = classifyWriter(view);
  if (state === 'restarting') return 'writer restarting';
  if (!isControlPlaneUp(view)) return null;
  if (state === 'recovering')
    return (instance.recovery?.vdl ?? null) === null ? 'polling' : 'truncating';
  if (!isFailoverPending(view)) return null;
  return view.control.failover ? 'detecting' : 'writer down';
}

function writerPhaseKind(
  view: ClusterView,
  { reopened }: HealingHistory,
): FailoverPhaseKind | null {
  if (!view.groups.every(({ writesOk }) => writesOk)) return null;
  if (classifyWriter(view).state !== 'writing') return failoverPhaseKind(view);
  if (!reopened) return null;
  if (reopened.hasWrite) return 'first write';
  return view.clients.some(({ kind }) => kind === 'application') ? 'reconnecting' : null;
}

function catchUpPhase(
  view: ClusterView,
  group: GroupView,
  { catchUps, resumed }: HealingHistory,
): HealingPhase | null {
  if (resumed && group.writesOk) return { kind: 'resumed', waitedUs: resumed.waitedUs };
  const lagging = laggingSegments(group)
    .filter(({ host }) => view.hosts.some((each) => each.id === host && isNodeReachable(each)))
    .map(({ id }) => id);
  // Gossip needs a reachable peer, and one segment that is up to date.
  if (lagging.length === 0 || group.healthy < 2 || !canGroupServeReads(view, group)) return null;
  const segments = lagging.filter((id) => !catchUps.find(({ segment }) => segment === id)?.filled);
  const next = catchUps.find(({ segment, transfer }) => transfer && segments.includes(segment));
  if (next?.transfer) return { kind: 'filling', segment: next.segment, ...next.transfer };
  return segments.length > 0 ? { kind: 'gaps', segments } : { kind: 'filled' };
}

/** Creating an instance takes minutes, which is too long to skip while a writer is serving. */
const hasRestartingReplica = ({ instances, endpoint }: ClusterView): boolean =>
  instances.some(
    (each) =>
      each.role === 'replica' &&
      isComingOnline(each) &&
      (endpoint.moving ? isNodeRestarting(each) : !each.isNew && !each.isolated),
  );

/** Returns the phase, or null if nothing is healing by itself. */
export function healingPhase(
  view: ClusterView,
  group: GroupView,
  history: HealingHistory,
): HealingPhase | null {
  const kind = writerPhaseKind(view, history);
  if (kind) return { kind };
  if (view.hosts.some(isNodeRestarting)) return { kind: 'node restarting' };
  const phase = catchUpPhase(view, group, history);
  return phase ?? (hasRestartingReplica(view) ? { kind: 'replica restarting' } : null);
}
