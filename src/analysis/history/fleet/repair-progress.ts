import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterView, HostView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { AZS, type Az, type HostId, hostOfSegment } from '../../../sim/aurora/volume/topology.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { segmentStatus } from '../../../status/components/segments.ts';

/** What has become of a copy, the furthest first. `moved`: a complete one on another node stands for it. */
const REPAIR_STATES = ['well', 'moved', 'catching up', 'filling', 'away'] as const;
export type SegmentRepairState = (typeof REPAIR_STATES)[number];

/** How far the run has come in mending its copies: what a larger volume takes its shares from. */
export interface RepairProgress {
  readonly hosts: Readonly<Record<HostId, readonly SegmentRepairState[]>>;
  /** Of those that were away as a whole, and are back. */
  readonly zones: Readonly<Partial<Record<Az, readonly SegmentRepairState[]>>>;
}

function repairStateOf(
  view: ClusterView,
  host: HostView,
  current: SegmentView,
): SegmentRepairState {
  if (isNodeReachable(host))
    return segmentStatus(view, current).name === 'catching up' ? 'catching up' : 'well';
  const slotView = view.groups[current.group]?.places.find(({ segment }) => segment === current.id);
  if (slotView === undefined || slotView.replacement?.hydrated) return 'moved';
  return slotView.replacement ? 'filling' : 'away';
}

const sortByProgress = (states: readonly SegmentRepairState[]): readonly SegmentRepairState[] =>
  states.toSorted((a, b) => REPAIR_STATES.indexOf(a) - REPAIR_STATES.indexOf(b));

/** Whether the last that was done to a zone's storage was done to all of it. */
function wasLastActZoneWide(az: Az, interventions: readonly Intervention[]): boolean {
  const last = interventions.findLast(({ act }) =>
    'az' in act ? act.az === az : 'target' in act && act.target?.startsWith(az),
  );
  return last !== undefined && 'az' in last.act;
}

/** `interventions`: what was done to the run up to this view. */
export function computeRepairProgress(
  view: ClusterView,
  interventions: readonly Intervention[],
): RepairProgress {
  // What is still on its way to a place has none of its own.
  const memberSegments = view.groups.flatMap(({ segments, places }) =>
    segments.filter(({ id }) => !places.some(({ replacement }) => replacement?.segment === id)),
  );
  // Where the places began whose copies are on another node by now.
  const vacatedHosts = view.groups.flatMap(({ id, places, segments }) =>
    places.flatMap(({ slot, member }) => {
      const originalHost = hostOfSegment(view.hosts.length / AZS.length, `${id}/${slot}`);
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
      .filter((id) => id === host.id && !isNodeReachable(host))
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
