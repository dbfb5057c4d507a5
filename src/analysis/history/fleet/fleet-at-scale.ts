import type { ClusterView, HostView } from '../../../sim/aurora/view/view.ts';
import { assignHostPairs } from '../../../sim/aurora/volume/grown-pairs.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import {
  modelReadQuorum,
  modelWriteQuorum,
  segmentKindOf,
  slotsOfModel,
} from '../../../sim/aurora/volume/quorum-model.ts';
import { AZS, SLOTS, type Slot } from '../../../sim/aurora/volume/topology.ts';
import {
  isNodeReachable,
  isStarting,
  isUp,
  nodeStatus,
} from '../../../status/components/machines.ts';
import { zonesDown } from '../../../status/components/zones.ts';
import { spellCount } from '../../../text/format.ts';
import {
  answeringIn,
  blankFleet,
  type Fleet,
  type FleetHost,
  fleetOf,
  PLACE_CONDITIONS,
  PLACES,
  placeNumber,
  type SlotStatus,
} from './fleet.ts';
import type { Fate, Recoveries } from './recoveries.ts';

/** Segments that a host carries at scale (our choice: none is published). 64 groups then fit the run's 12 hosts. */
export const SEGMENTS_A_HOST = 32;

/** Hosts in each zone at that size: no fewer than the run has. */
export const hostsPerZoneAt = (groups: number, live: number): number =>
  Math.max(2, live, Math.ceil((2 * groups) / SEGMENTS_A_HOST));

/** Why the run's rules cannot be laid out; null when they can. */
export const unscalable = ({ volume }: ClusterView): string | null =>
  slotsOfModel(volume.model).length === PLACES
    ? null
    : `This scenario has ${spellCount(slotsOfModel(volume.model).length, 'segment')} per protection group instead of six.`;

/** The hosts that each size is laid on, which hardly ever changes. */
const layouts = new Map<string, Uint16Array>();

function pairsFor(groups: number, perZone: number): Uint16Array {
  const key = `${groups} ${perZone}`;
  const cached = layouts.get(key);
  if (cached !== undefined) return cached;
  const fresh = assignHostPairs(groups, perZone);
  layouts.set(key, fresh);
  return fresh;
}

/**
 * A volume of so many groups by the rules of the run: each group placed as the control plane places a new
 * one, the same quorum. Hosts and zones that are away in the run are away here, by zone and number. As large a share
 * of their copies is mended as in the run, the first groups first.
 */
export function fleetAtScale(
  view: ClusterView,
  groups: number,
  recoveries: Recoveries = { hosts: {}, zones: {} },
): Fleet {
  const live = view.hosts.length / AZS.length;
  const perZone = hostsPerZoneAt(groups, live);
  const pairs = pairsFor(groups, perZone);
  const loads = new Uint16Array(perZone);
  for (const host of pairs) loads[host] = (loads[host] ?? 0) + 1;
  const hosts = hostsAt(view, perZone, loads);
  const states = Uint8Array.from(hosts, ({ status }) => placeNumber(status));
  const quorums = quorumsOf(view);
  const blank = blankFleet(groups);
  const isOut = (k: number): boolean => ((quorums.counted >> k) & 1) === 0;
  for (let at = 0; at < blank.seats.length; at++) {
    const k = at % PLACES;
    const host = (k >> 1) * perZone + (pairs[((at - k) / PLACES) * 2 + (k & 1)] ?? 0);
    blank.seats[at] = host;
    blank.states[at] = isOut(k) ? OUT : (states[host] ?? 0);
  }
  applyRepairProgress(blank, hosts, recoveries);
  for (let group = 0; group < groups; group++) {
    const mask = answeringIn(blank.states, group);
    blank.held[group] = quorums.held[mask] ?? 0;
    blank.writesOk[group] = quorums.writes[mask] ?? 0;
    blank.readsOk[group] = quorums.reads[mask] ?? 0;
  }
  const unknown = () => null;
  return fleetOf({ ...blank, extrapolated: true, hosts, detail: unknown, pages: unknown });
}

const STATUS_CODE_AFTER_REPAIR: Readonly<Partial<Record<Fate, number>>> = {
  moved: placeNumber(PLACE_CONDITIONS.well),
  filling: placeNumber(PLACE_CONDITIONS.filling),
  'catching up': placeNumber(PLACE_CONDITIONS['catching up']),
};

/** Gives each copy the fate that the run has at the same share of its node's copies, or of its zone's. */
function applyRepairProgress(
  { size, seats, states }: ReturnType<typeof blankFleet>,
  hosts: readonly HostAt[],
  recoveries: Recoveries,
): void {
  const fates = hosts.map(({ id, az }) => recoveries.zones[az] ?? recoveries.hosts[id] ?? []);
  for (let at = 0; at < seats.length; at++) {
    const [group, seat] = [Math.floor(at / PLACES), seats[at] ?? 0];
    const all = fates[seat] ?? [];
    const fate = all[Math.floor((group * all.length) / size)];
    const state = fate && STATUS_CODE_AFTER_REPAIR[fate];
    if (state === undefined || states[at] === OUT) continue;
    const to = fate === 'catching up' ? seat : successor(hosts, seat, seats[at ^ 1], group);
    if (to === undefined) continue;
    seats[at] = to;
    states[at] = state;
  }
}

/** A node of the same zone that answers and has no other copy of the group. */
function successor(
  hosts: readonly HostAt[],
  seat: number,
  taken: number | undefined,
  group: number,
) {
  const free = hosts.flatMap(({ az, away }, i) =>
    az === hosts[seat]?.az && away === null && i !== taken ? i : [],
  );
  return free[group % free.length];
}

const { well: WELL, isolated: ISOLATED, down: DOWN } = PLACE_CONDITIONS;
const OUT = placeNumber(PLACE_CONDITIONS['not counted']);

type HostAt = FleetHost & { readonly status: SlotStatus };

/** As the run's own host of that name stands, or else its zone. */
function extrapolateHostStatus(
  host: HostView | undefined,
  isZoneDown: boolean,
): Pick<HostAt, 'away' | 'status'> {
  if (host ? isNodeReachable(host) : !isZoneDown) return { away: null, status: WELL };
  if (host === undefined) return { away: DOWN.label, status: DOWN };
  return { away: nodeStatus(host).label, status: isUp(host) ? ISOLATED : DOWN };
}

function hostsAt(view: ClusterView, perZone: number, loads: Uint16Array): readonly HostAt[] {
  const seen = new Map(view.hosts.map((host) => [host.id, host]));
  const downZones = zonesDown(view);
  return AZS.flatMap((az) =>
    Array.from({ length: perZone }, (_, i): HostAt => {
      const id = `${az}${i + 1}`;
      const host = seen.get(id);
      const isRestarting = host !== undefined && isStarting(host);
      return {
        id,
        az,
        segments: loads[i] ?? 0,
        isRestarting,
        ...extrapolateHostStatus(host, downZones.includes(az)),
      };
    }),
  );
}

/** For each set of places that answer, as bits: how many hold, and whether they are quorums. */
function quorumsOf(view: ClusterView) {
  const away = (view.groups[0]?.places ?? [])
    .filter(({ struck }) => struck)
    .map(({ slot }) => slot);
  const model = away.length > 0 ? '3/4' : view.volume.model;
  const counts = (slot: Slot): boolean => !away.includes(slot);
  const members = SLOTS.filter(counts).map((member) => ({
    member,
    kind: segmentKindOf(model, member),
  }));
  const [write, read] = [modelWriteQuorum(model, members), modelReadQuorum(model, members)];
  const size = 1 << PLACES;
  const held = new Uint8Array(size);
  const writes = new Uint8Array(size);
  const reads = new Uint8Array(size);
  for (let mask = 0; mask < size; mask++) {
    const has = (slot: Slot): boolean => ((mask >> SLOTS.indexOf(slot)) & 1) === 1;
    held[mask] = members.filter(({ member }) => has(member)).length;
    writes[mask] = satisfiesQuorum(write, has) ? 1 : 0;
    reads[mask] = satisfiesQuorum(read, has) ? 1 : 0;
  }
  const counted = SLOTS.reduce((bits, slot, k) => bits | (counts(slot) ? 1 << k : 0), 0);
  return { held, writes, reads, counted };
}
