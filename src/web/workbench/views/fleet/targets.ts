import {
  computeHostLossImpact,
  type FleetHost,
  type GroupCountsByCopiesLeft,
  type HostLossImpact,
  hostsInZone,
  type StorageFleet,
} from '../../../../analysis/history/fleet/fleet.ts';
import { describeNodeLoss } from '../../../../graphics/scene/fleet/fleet-words.ts';
import type { Az } from '../../../../sim/aurora/volume/topology.ts';

/** Storage nodes that may be lost together, under one name. */
export interface LossTarget {
  readonly name: string;
  readonly hosts: ReadonlySet<string>;
}

export const hostTarget = ({ id }: Pick<FleetHost, 'id'>): LossTarget => ({
  name: id,
  hosts: new Set([id]),
});

export const zoneTarget = (fleet: StorageFleet, az: Az): LossTarget => ({
  name: `AZ ${az}`,
  hosts: new Set(hostsInZone(fleet, az).map(({ id }) => id)),
});

/** A zone with one node of another: the loss that leaves everything readable (SIGMOD'17 §2.1: AZ+1). */
export function zoneAndNode(fleet: StorageFleet): LossTarget {
  const { hosts } = zoneTarget(fleet, 'C');
  return { name: 'AZ C and A1', hosts: new Set([...hosts, 'A1']) };
}

/** A fleet at scale takes a while to count and is asked again with every step of the run. */
const lossCache = new WeakMap<StorageFleet, Map<string, HostLossImpact>>();

function lossOf(fleet: StorageFleet, { name, hosts }: LossTarget): HostLossImpact {
  const losses = lossCache.get(fleet) ?? new Map<string, HostLossImpact>();
  lossCache.set(fleet, losses);
  const found = losses.get(name) ?? computeHostLossImpact(fleet, ({ id }) => hosts.has(id));
  losses.set(name, found);
  return found;
}

/** How many groups have how many copies now. */
export const tallyOf = (fleet: StorageFleet): GroupCountsByCopiesLeft =>
  lossOf(fleet, { name: 'nothing', hosts: new Set() }).histogram;

/** Why none of these nodes answers; null while one does. */
function unavailableReason({ hosts }: StorageFleet, target: LossTarget): string | null {
  const meant = hosts.filter(({ id }) => target.hosts.has(id));
  const [why = null, ...others] = new Set(meant.map(({ downReason }) => downReason));
  if (why === null || others.includes(null)) return null;
  return others.length > 0 ? 'unavailable' : why;
}

/** What the loss of these nodes leaves, in a sentence. */
export function describeLossTarget(fleet: StorageFleet, target: LossTarget): string {
  return describeNodeLoss(target.name, {
    ...lossOf(fleet, target),
    downReason: unavailableReason(fleet, target),
  });
}

type Sought = { readonly group: number } | { readonly group: null; readonly host: FleetHost };

/** What a person looks for: a group by its number, or a storage node by its name; null when there is none. */
export function soughtIn(fleet: StorageFleet, text: string): Sought | null {
  const query = text.trim().replaceAll(',', '').toUpperCase();
  const number = /^(?:PG)?\s*(\d+)$/.exec(query)?.[1];
  if (number !== undefined)
    return Number(number) < fleet.groupCount ? { group: Number(number) } : null;
  const host = fleet.hosts.find(({ id }) => id === query);
  return host ? { group: null, host } : null;
}
