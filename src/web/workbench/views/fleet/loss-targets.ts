import {
  computeHostLossImpact,
  type FleetHost,
  type GroupCountsByCopiesLeft,
  type HostLossImpact,
  hostsInZone,
  type StorageFleet,
} from '../../../../analysis/history/fleet/fleet.ts';
import { describeNodeLoss } from '../../../../graphics/scene/fleet/fleet-text.ts';
import type { Az } from '../../../../sim/aurora/volume/topology.ts';

/** Storage nodes that may be lost together, under one name. */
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
  hosts: new Set(hostsInZone(fleet, az).map(({ id }) => id)),
});

/** A zone with one node of another: the loss that leaves everything readable (SIGMOD'17 §2.1: AZ+1). */
export function azPlusOneLossTarget(fleet: StorageFleet): LossTarget {
  const { hosts } = zoneLossTarget(fleet, 'C');
  return { name: 'AZ C and A1', hosts: new Set([...hosts, 'A1']) };
}

/** A fleet at scale takes a while to count and is asked again with every step of the run. */
const lossCache = new WeakMap<StorageFleet, Map<string, HostLossImpact>>();

function cachedLoss(fleet: StorageFleet, { name, hosts }: LossTarget): HostLossImpact {
  const losses = lossCache.get(fleet) ?? new Map<string, HostLossImpact>();
  lossCache.set(fleet, losses);
  const loss = losses.get(name) ?? computeHostLossImpact(fleet, ({ id }) => hosts.has(id));
  losses.set(name, loss);
  return loss;
}

/** How many groups have how many copies now. */
export const countGroupsBySegmentsUp = (fleet: StorageFleet): GroupCountsByCopiesLeft =>
  cachedLoss(fleet, { name: 'nothing', hosts: new Set() }).histogram;

/** Why none of these nodes answers; null while one does. */
function unavailableReason({ hosts }: StorageFleet, target: LossTarget): string | null {
  const targetHosts = hosts.filter(({ id }) => target.hosts.has(id));
  const [reason = null, ...others] = new Set(targetHosts.map(({ downReason }) => downReason));
  if (reason === null || others.includes(null)) return null;
  return others.length > 0 ? 'unavailable' : reason;
}

/** What the loss of these nodes leaves, in a sentence. */
export function describeLossTarget(fleet: StorageFleet, target: LossTarget): string {
  return describeNodeLoss(target.name, {
    ...cachedLoss(fleet, target),
    downReason: unavailableReason(fleet, target),
  });
}

type FleetSearchResult =
  | { readonly group: number }
  | { readonly group: null; readonly host: FleetHost };

/** What a person looks for: a group by its number, or a storage node by its name; null when there is none. */
export function searchFleet(fleet: StorageFleet, text: string): FleetSearchResult | null {
  const query = text.trim().replaceAll(',', '').toUpperCase();
  const number = /^(?:PG)?\s*(\d+)$/.exec(query)?.[1];
  if (number !== undefined)
    return Number(number) < fleet.groupCount ? { group: Number(number) } : null;
  const host = fleet.hosts.find(({ id }) => id === query);
  return host ? { group: null, host } : null;
}
