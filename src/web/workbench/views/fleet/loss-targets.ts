import {
  computeHostLossImpact,
  type FleetHost,
  fleetHostsInZone,
  type GroupCountsByCopiesLeft,
  type HostLossImpact,
  type StorageFleet,
} from '../../../../analysis/fleet/fleet.ts';
import { describeNodeLoss } from '../../../../graphics/scene/fleet/fleet-text.ts';
import type { Az } from '../../../../sim/aurora/volume/topology.ts';

/** A named set of storage nodes whose simultaneous loss can be previewed. */
export interface LossTarget {
  readonly name: string;
  readonly hosts: ReadonlySet<string>;
}

export const hostLossTarget = ({ id }: Pick<FleetHost, 'id'>): LossTarget => ({
  name: id,
  hosts: new Set([id]),
});

export const zoneLossTarget = (fleet: StorageFleet, az: Az): LossTarget => ({
  name: `AZ ${az}`,
  hosts: new Set(fleetHostsInZone(fleet, az).map(({ id }) => id)),
});

/**
 * Returns one zone plus one node of another zone, a loss that leaves all data readable (SIGMOD'17
 * §2.1: AZ+1).
 */
export function azPlusOneLossTarget(fleet: StorageFleet): LossTarget {
  const { hosts } = zoneLossTarget(fleet, 'C');
  return { name: 'AZ C and A1', hosts: new Set([...hosts, 'A1']) };
}

/**
 * Caches loss impacts, which are slow to compute for a large fleet and are requested at every step
 * of the run.
 */
const lossCache = new WeakMap<StorageFleet, Map<string, HostLossImpact>>();

function cachedLoss(fleet: StorageFleet, { name, hosts }: LossTarget): HostLossImpact {
  const losses = lossCache.get(fleet) ?? new Map<string, HostLossImpact>();
  lossCache.set(fleet, losses);
  const loss = losses.get(name) ?? computeHostLossImpact(fleet, ({ id }) => hosts.has(id));
  losses.set(name, loss);
  return loss;
}

/** Returns a histogram of protection groups by their current number of available segments. */
export const countGroupsBySegmentsUp = (fleet: StorageFleet): GroupCountsByCopiesLeft =>
  cachedLoss(fleet, { name: 'nothing', hosts: new Set() }).histogram;

/**
 * Returns the reason that all of the target's nodes are unavailable, or null if any of them is
 * available.
 */
function unavailableReason({ hosts }: StorageFleet, target: LossTarget): string | null {
  const targetHosts = hosts.filter(({ id }) => target.hosts.has(id));
  const [reason = null, ...others] = new Set(targetHosts.map(({ downReason }) => downReason));
  if (reason === null || others.includes(null)) return null;
  return others.length > 0 ? 'unavailable' : reason;
}

/** Describes in one sentence the effect of losing the target's nodes. */
export function describeLossTarget(fleet: StorageFleet, target: LossTarget): string {
  return describeNodeLoss(target.name, {
    ...cachedLoss(fleet, target),
    downReason: unavailableReason(fleet, target),
  });
}

type FleetSearchResult =
  | { readonly group: number }
  | { readonly group: null; readonly host: FleetHost };

/**
 * Finds a protection group by number or a storage node by name. Returns null if there is no match.
 */
export function searchFleet(fleet: StorageFleet, text: string): FleetSearchResult | null {
  const query = text.trim().replaceAll(',', '').toUpperCase();
  const number = /^(?:PG|(?:PROTECTION\s+)?GROUP)?\s*(\d+)$/.exec(query)?.[1];
  if (number !== undefined)
    return Number(number) < fleet.groupCount ? { group: Number(number) } : null;
  const host = fleet.hosts.find(({ id }) => id === query.replace(/^(?:STORAGE\s+)?NODE\s*/, ''));
  return host ? { group: null, host } : null;
}
