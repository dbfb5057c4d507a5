import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import { isNodeRestarting } from '../components/nodes.ts';
import { hostsInZone, zoneStatus } from '../components/zones.ts';
import type { RemedyAction } from './condition.ts';
import {
  countShortfall,
  countUnreachableSegments,
  hostsPartitionedFrom,
  reachableSegments,
} from './reachability.ts';

/** An action, and the storage nodes that it would make reachable again. */
interface RestoreOption {
  readonly action: RemedyAction;
  readonly restoredHosts: readonly string[];
}

const suggestRestart = (target: string): RemedyAction => ({
  act: { op: 'restore', target },
  target,
});

export const suggestReconnect = (target: string): RemedyAction => ({
  act: { op: 'isolate', target, on: false },
  target,
});

export const suggestZoneRestart = (az: Az): RemedyAction => ({
  act: { op: 'restore-zone', az },
  target: az,
});

/** Suggests restarting a machine or, because none can start in a zone that is down, that zone. */
export function suggestRestartWithZone(
  { zones }: ClusterView,
  { id, az }: Pick<InstanceView, 'id' | 'az'>,
): RemedyAction {
  const isZoneDown = zones.some((zone) => zone.az === az && zone.unavailable === 'outage');
  return isZoneDown ? suggestZoneRestart(az) : suggestRestart(id);
}

function zoneRestoreOptions(view: ClusterView): readonly RestoreOption[] {
  return view.zones.flatMap((zone): readonly RestoreOption[] => {
    const { az } = zone;
    const { name } = zoneStatus(view, zone);
    const restoredHosts = hostsInZone(view, az).map(({ id }) => id);
    if (name === 'down') return [{ action: suggestZoneRestart(az), restoredHosts }];
    if (name !== 'isolated') return [];
    const act: Act = { op: 'isolate-zone', az, on: false };
    return [{ action: { act, target: az }, restoredHosts }];
  });
}

export function suggestReconnectLinks({ hosts, instances }: ClusterView): RemedyAction {
  const cut = [...hosts, ...instances].filter((node) => node.cutFrom.length > 0);
  const endpoints = [...new Set(cut.flatMap(({ id, cutFrom: peers }) => [id, ...peers]))];
  return {
    act: { op: 'partition', from: endpoints, to: endpoints, on: false },
    target: cut[0]?.id ?? '',
  };
}

/**
 * Returns every action that could make segments reachable again, starting with those that restore a
 * single node.
 */
function allRestoreOptions(
  view: ClusterView,
  writer: InstanceView | undefined,
): readonly RestoreOption[] {
  const zones = zoneRestoreOptions(view);
  const zoneHostIds = zones.flatMap(({ restoredHosts }) => restoredHosts);
  const hostOptions = view.hosts
    .filter((host) => !zoneHostIds.includes(host.id) && !isNodeRestarting(host))
    .flatMap((host): readonly RestoreOption[] => {
      if (host.state === 'down')
        return [{ action: suggestRestart(host.id), restoredHosts: [host.id] }];
      return host.isolated ? [{ action: suggestReconnect(host.id), restoredHosts: [host.id] }] : [];
    });
  const cut = writer ? hostsPartitionedFrom(view, writer) : [];
  const links = cut.length > 0 ? [{ action: suggestReconnectLinks(view), restoredHosts: cut }] : [];
  return [...hostOptions, ...links, ...zones];
}

/**
 * Suggests the restart or reconnection that most reduces the quorum shortfall. Returns null if no
 * such action helps.
 */
export function suggestSegmentRestore(
  view: ClusterView,
  writer?: InstanceView,
): RemedyAction | null {
  const sum = (count: (group: GroupView) => number): number =>
    view.groups.reduce((all, group) => all + count(group), 0);
  const totalShortfall = (restoredHosts: readonly string[]): number =>
    sum((group) => countShortfall(group, reachableSegments(view, group, writer, restoredHosts)));
  const totalUnreachable = (restoredHosts: readonly string[]): number =>
    sum((group) => countUnreachableSegments(view, group, writer, restoredHosts));
  // If every group has a quorum, suggest the first action that restores any unreachable segment.
  const countMissing = totalShortfall([]) > 0 ? totalShortfall : totalUnreachable;
  let [best, fewest]: [RemedyAction | null, number] = [null, countMissing([])];
  for (const { action, restoredHosts } of allRestoreOptions(view, writer)) {
    const remaining = countMissing(restoredHosts);
    if (remaining < fewest) [best, fewest] = [action, remaining];
    if (countMissing === totalUnreachable && best) break;
  }
  return best;
}

export const RESTART_CONTROL_PLANE_ACTION: RemedyAction = {
  act: { op: 'control', on: true },
  target: 'control',
};
