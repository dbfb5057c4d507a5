import type { ClusterView, HostView } from '../../sim/aurora/view/view.ts';
import { initialHostIndex, type SegmentPlacement } from '../../sim/aurora/volume/placement.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import {
  modelReadQuorum,
  modelWriteQuorum,
  segmentKindOf,
  slotsOfModel,
} from '../../sim/aurora/volume/quorum-model.ts';
import { AZS, SLOTS, type Slot } from '../../sim/aurora/volume/topology.ts';
import { isNodeReachable, isUp } from '../../status/components/nodes.ts';
import { downZoneIds } from '../../status/components/zones.ts';
import { spellCount } from '../../text/format.ts';
import {
  allocateFleetArrays,
  createFleet,
  downReasonOf,
  type FleetHost,
  reachableSlotMask,
  SLOT_STATUSES,
  SLOTS_PER_GROUP,
  type SlotStatus,
  type StorageFleet,
  slotStatusCode,
} from './fleet.ts';
import type { RepairProgress, SegmentRepairState } from './repair-progress.ts';

/**
 * The maximum number of segments per host in an extrapolated fleet. The real figure is not published,
 * so this one is our choice.
 */
export const SEGMENTS_PER_HOST = 32;

/**
 * Returns the number of hosts per zone needed for `groups` groups, but never fewer than the run
 * has.
 */
export const hostsPerZoneAtScale = (groups: number, liveHostsPerZone: number): number =>
  Math.max(2, liveHostsPerZone, Math.ceil((2 * groups) / SEGMENTS_PER_HOST));

/** Returns the reason why the run cannot be extrapolated to a larger fleet, or null if it can. */
export const extrapolationProblem = ({ volume }: ClusterView): string | null =>
  slotsOfModel(volume.model).length === SLOTS_PER_GROUP
    ? null
    : `This scenario has ${spellCount(slotsOfModel(volume.model).length, 'copy', 'copies')} per protection group instead of six.`;

/** Shuffling a large fleet takes longer than a frame, and its size rarely changes. */
const placementCache = new Map<string, Uint16Array>();

/** Returns each segment's index among the hosts of all zones: six entries per group, in slot order. */
function placeSegments(groups: number, settings: SegmentPlacement): Uint16Array {
  const key = `${groups} ${settings.hostsPerZone} ${settings.placement}`;
  const hostIndexes =
    placementCache.get(key) ??
    Uint16Array.from({ length: groups * SLOTS_PER_GROUP }, (_, index) => {
      const [group, k] = [Math.floor(index / SLOTS_PER_GROUP), index % SLOTS_PER_GROUP];
      return (k >> 1) * settings.hostsPerZone + initialHostIndex(settings, group, k);
    });
  placementCache.set(key, hostIndexes);
  return hostIndexes;
}

/**
 * Extrapolates the run to a volume of `groups` protection groups, using the run's placement and
 * quorum.
 *
 * A host or zone that is unavailable in the run is also unavailable in the result, matched by name.
 * Its segments are shown as repaired in the same proportion as in the run, starting with the
 * lowest-numbered groups.
 */
export function extrapolateFleet(
  view: ClusterView,
  settings: SegmentPlacement,
  groups: number,
  repairs: RepairProgress = { hosts: {}, zones: {} },
): StorageFleet {
  const perZone = hostsPerZoneAtScale(groups, settings.hostsPerZone);
  const placed = placeSegments(groups, { ...settings, hostsPerZone: perZone });
  const loads = new Uint16Array(AZS.length * perZone);
  for (const host of placed) loads[host] = (loads[host] ?? 0) + 1;
  const hosts = extrapolateHosts(view, perZone, loads);
  const states = Uint8Array.from(hosts, ({ status }) => slotStatusCode(status));
  const quorums = buildQuorumTables(view);
  const arrays = allocateFleetArrays(groups);
  const isExcluded = (k: number): boolean => ((quorums.includedMask >> k) & 1) === 0;
  arrays.hostIndexes.set(placed);
  placed.forEach((host, index) => {
    const isCounted = !isExcluded(index % SLOTS_PER_GROUP);
    arrays.statusCodes[index] = isCounted ? (states[host] ?? 0) : EXCLUDED_STATUS_CODE;
  });
  applyRepairProgress(arrays, hosts, repairs);
  for (let group = 0; group < groups; group++) {
    const mask = reachableSlotMask(arrays.statusCodes, group);
    arrays.healthyCounts[group] = quorums.healthyCounts[mask] ?? 0;
    arrays.writesOk[group] = quorums.writes[mask] ?? 0;
    arrays.readsOk[group] = quorums.reads[mask] ?? 0;
  }
  const unknown = () => null;
  return createFleet({ ...arrays, extrapolated: true, hosts, groupView: unknown, pages: unknown });
}

const STATUS_CODE_AFTER_REPAIR: Readonly<Partial<Record<SegmentRepairState, number>>> = {
  moved: slotStatusCode(SLOT_STATUSES.healthy),
  hydrating: slotStatusCode(SLOT_STATUSES.hydrating),
  'catching up': slotStatusCode(SLOT_STATUSES['catching up']),
};

/**
 * Assigns repair states to the segments of each host or zone in the same proportions as in the run.
 */
function applyRepairProgress(
  { groupCount, hostIndexes, statusCodes }: ReturnType<typeof allocateFleetArrays>,
  hosts: readonly ExtrapolatedHost[],
  repairs: RepairProgress,
): void {
  const statesByHost = hosts.map(({ id, az }) => repairs.zones[az] ?? repairs.hosts[id] ?? []);
  const reachableByZone = AZS.map((az) =>
    hosts.flatMap((host, i) => (host.az === az && !host.downReason ? i : [])),
  );
  for (let index = 0; index < hostIndexes.length; index++) {
    const [group, hostIndex] = [Math.floor(index / SLOTS_PER_GROUP), hostIndexes[index] ?? 0];
    const hostStates = statesByHost[hostIndex] ?? [];
    const repairState = hostStates[Math.floor((group * hostStates.length) / groupCount)];
    const state = repairState && STATUS_CODE_AFTER_REPAIR[repairState];
    if (state === undefined || statusCodes[index] === EXCLUDED_STATUS_CODE) continue;
    const reachable = reachableByZone[(index % SLOTS_PER_GROUP) >> 1] ?? [];
    const to =
      repairState === 'catching up'
        ? hostIndex
        : pickReplacementHost(reachable, hostIndexes[index ^ 1], group);
    if (to === undefined) continue;
    hostIndexes[index] = to;
    statusCodes[index] = state;
  }
}

/** Returns one of a zone's reachable hosts, other than the one with the group's second segment there. */
function pickReplacementHost(
  reachable: readonly number[],
  taken: number | undefined,
  group: number,
) {
  const candidates = [group, group + 1].map((at) => reachable[at % reachable.length]);
  return candidates.find((host) => host !== taken);
}

const { healthy: HEALTHY, isolated: ISOLATED, down: DOWN, empty: EMPTY } = SLOT_STATUSES;
const EXCLUDED_STATUS_CODE = slotStatusCode(SLOT_STATUSES['not counted']);

type ExtrapolatedHost = FleetHost & { readonly status: SlotStatus };

/**
 * Returns the status of the run's host of the same name, or the status of its zone if the run has
 * no such host.
 */
function extrapolateHostStatus(
  view: ClusterView,
  host: HostView | undefined,
  isZoneDown: boolean,
): Pick<ExtrapolatedHost, 'downReason' | 'status'> {
  if (!host)
    return isZoneDown
      ? { downReason: DOWN.label, status: DOWN }
      : { downReason: null, status: HEALTHY };
  const downReason = downReasonOf(view, host);
  if (downReason === null) return { downReason, status: HEALTHY };
  if (isNodeReachable(host)) return { downReason, status: EMPTY };
  return { downReason, status: isUp(host) ? ISOLATED : DOWN };
}

function extrapolateHosts(
  view: ClusterView,
  perZone: number,
  loads: Uint16Array,
): readonly ExtrapolatedHost[] {
  const liveHosts = new Map(view.hosts.map((host) => [host.id, host]));
  const downZones = downZoneIds(view);
  return AZS.flatMap((az, zone) =>
    Array.from({ length: perZone }, (_, i): ExtrapolatedHost => {
      const id = `${az}${i + 1}`;
      const host = liveHosts.get(id);
      return {
        id,
        az,
        segments: loads[zone * perZone + i] ?? 0,
        ...extrapolateHostStatus(view, host, downZones.includes(az)),
      };
    }),
  );
}

/**
 * Builds lookup tables, indexed by the bitmask of reachable slots, of the number of healthy
 * segments and of whether they form a write quorum and a read quorum.
 */
function buildQuorumTables(view: ClusterView) {
  const excluded = (view.groups[0]?.places ?? [])
    .filter(({ struck }) => struck)
    .map(({ slot }) => slot);
  const model = excluded.length > 0 ? '3/4' : view.volume.model;
  const isIncluded = (slot: Slot): boolean => !excluded.includes(slot);
  const members = SLOTS.filter(isIncluded).map((member) => ({
    member,
    kind: segmentKindOf(model, member),
  }));
  const [write, read] = [modelWriteQuorum(model, members), modelReadQuorum(model, members)];
  const size = 1 << SLOTS_PER_GROUP;
  const healthyCounts = new Uint8Array(size);
  const writes = new Uint8Array(size);
  const reads = new Uint8Array(size);
  for (let mask = 0; mask < size; mask++) {
    const has = (slot: Slot): boolean => ((mask >> SLOTS.indexOf(slot)) & 1) === 1;
    healthyCounts[mask] = members.filter(({ member }) => has(member)).length;
    writes[mask] = satisfiesQuorum(write, has) ? 1 : 0;
    reads[mask] = satisfiesQuorum(read, has) ? 1 : 0;
  }
  const includedMask = SLOTS.reduce((bits, slot, k) => bits | (isIncluded(slot) ? 1 << k : 0), 0);
  return { healthyCounts, writes, reads, includedMask };
}
