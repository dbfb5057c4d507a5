import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView, HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { SegmentPlacement } from '../../sim/aurora/volume/placement.ts';
import { AZS, type Az, type HostId, hostOfSegment } from '../../sim/aurora/volume/topology.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import { segmentStatus } from '../../status/components/segments.ts';
import { downReasonOf } from './fleet.ts';

/**
 * The repair states of a segment, from most to least advanced. `moved` means that a complete
 * replacement exists on another node.
 */
const REPAIR_STATES = ['healthy', 'moved', 'catching up', 'hydrating', 'unreachable'] as const;
export type SegmentRepairState = (typeof REPAIR_STATES)[number];

/**
 * The repair states of the run's segments, by host and by zone. An extrapolated fleet shows the
 * same proportions.
 */
export interface RepairProgress {
  readonly hosts: Readonly<Record<HostId, readonly SegmentRepairState[]>>;
  /** Contains only zones that went down as a whole and have since been restored. */
  readonly zones: Readonly<Partial<Record<Az, readonly SegmentRepairState[]>>>;
}

function repairStateOf(
  view: ClusterView,
  host: HostView,
  current: SegmentView,
): SegmentRepairState {
  const { name } = segmentStatus(view, current);
  if (isNodeReachable(host) && name !== 'empty')
    return name === 'catching up' ? 'catching up' : 'healthy';
  const slotView = view.groups[current.group]?.places.find(({ segment }) => segment === current.id);
  if (slotView === undefined || slotView.replacement?.hydrated) return 'moved';
  return slotView.replacement ? 'hydrating' : 'unreachable';
}

const sortByProgress = (states: readonly SegmentRepairState[]): readonly SegmentRepairState[] =>
  states.toSorted((a, b) => REPAIR_STATES.indexOf(a) - REPAIR_STATES.indexOf(b));

/** True if the most recent act on a zone or one of its nodes targeted the whole zone. */
function wasLastActZoneWide(az: Az, interventions: readonly Intervention[]): boolean {
  const last = interventions.findLast(({ act }) =>
    'az' in act ? act.az === az : 'target' in act && act.target?.startsWith(az),
  );
  return last !== undefined && 'az' in last.act;
}

/**
 * Computes the repair progress in `view`. `interventions` must be those applied up to that point.
 */
export function computeRepairProgress(
  view: ClusterView,
  interventions: readonly Intervention[],
  placement: SegmentPlacement,
): RepairProgress {
  // Exclude replacement segments, which do not have a slot of their own yet.
  const memberSegments = view.groups.flatMap(({ segments, places }) =>
    segments.filter(({ id }) => !places.some(({ replacement }) => replacement?.segment === id)),
  );
  // The original host of each slot whose segment has since moved to another node.
  const vacatedHosts = view.groups.flatMap(({ id, places, segments }) =>
    places.flatMap(({ slot, member }) => {
      const originalHost = hostOfSegment(placement, `${id}/${slot}`);
      return member === slot || segments.some(({ host }) => host === originalHost)
        ? []
        : originalHost;
    }),
  );
  const statesOnHost = (host: HostView): readonly SegmentRepairState[] => [
    ...memberSegments
      .filter((current) => current.host === host.id)
      .map((current) => repairStateOf(view, host, current)),
    ...vacatedHosts
      .filter((id) => id === host.id && downReasonOf(view, host) !== null)
      .map((): SegmentRepairState => 'moved'),
  ];
  const hosts = Object.fromEntries(
    view.hosts.map((host) => [host.id, sortByProgress(statesOnHost(host))]),
  );
  const zones = AZS.flatMap((az) => {
    const zoneHosts = view.hosts.filter((host) => host.az === az);
    const isRestored = zoneHosts.every(isNodeReachable) && wasLastActZoneWide(az, interventions);
    return isRestored
      ? [[az, sortByProgress(zoneHosts.flatMap(({ id }) => hosts[id] ?? []))] as const]
      : [];
  });
  return { hosts, zones: Object.fromEntries(zones) };
}
