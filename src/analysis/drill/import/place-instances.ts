/** Maps a region's Availability Zones to the simulator's three. */
import { AZS, type Az } from '../../../sim/aurora/volume/topology.ts';
import { formatList } from '../../../text/format.ts';
import { type ClusterNames, type InstanceNamer, instanceIdAt } from '../cluster.ts';
import type { InstanceEntry } from './entries.ts';
import type { JoinedCluster } from './join-entries.ts';

interface Placement {
  readonly azs: readonly Az[];
  readonly names: ClusterNames['zones'];
  readonly assumptions: readonly string[];
}

/** Gives up to three zones a letter each: their own if possible, as B for "eu-west-1b". */
function assignLetters(zones: readonly string[]): Map<string, Az> {
  const letters = new Map<string, Az>();
  const isFree = (az: Az) => ![...letters.values()].includes(az);
  for (const zone of zones) {
    const az = AZS.find((each) => zone.toUpperCase().endsWith(each) && isFree(each));
    if (az !== undefined) letters.set(zone, az);
  }
  for (const zone of zones.toSorted()) {
    const az = AZS.find(isFree);
    if (az !== undefined && !letters.has(zone)) letters.set(zone, az);
  }
  return letters;
}

function leastUsedZone(candidates: readonly Az[], azs: readonly (Az | undefined)[]): Az {
  const countOf = (az: Az) => azs.filter((each) => each === az).length;
  return candidates.reduce((best, az) => (countOf(az) < countOf(best) ? az : best));
}

function describeUnknownZones(
  instances: readonly InstanceEntry[],
  isOneZone: boolean,
  nameOf: InstanceNamer,
): string[] {
  const ids = instances.flatMap(({ zone }, index) => (zone === null ? [instanceIdAt(index)] : []));
  if (ids.length === 0) return [];
  const subject = `The input has no Availability Zone for ${formatList(ids.map(nameOf), 'disjunction')}.`;
  if (instances.length === 1) return [`${subject} The drills assume zone A.`];
  return isOneZone
    ? [`${subject} The cluster is not Multi-AZ, so the drills put all instances in one zone.`]
    : [`${subject} The drills assume that the instances are spread across the zones.`];
}

/**
 * Places `instances`, of which the first is the writer. They all end up in one zone only if the
 * input says so, because that placement is reported as a finding.
 */
export function placeInstances(
  cluster: JoinedCluster,
  instances: readonly InstanceEntry[],
  nameOf: InstanceNamer,
): Placement {
  const used = [...new Set(instances.flatMap(({ zone }) => zone ?? []))];
  const subnetZones = instances.flatMap(({ allowedZones }) => allowedZones);
  const allowed = subnetZones.length > 0 ? subnetZones : cluster.allowedZones;
  // Unused zones are named too, so that a fix can suggest one. That needs every used zone to be known.
  const spare = instances.every(({ zone }) => zone !== null) ? allowed.toSorted() : [];
  const letters = assignLetters([...new Set([...used, ...spare])].slice(0, AZS.length));
  const azs = instances.map(({ zone }) => (zone === null ? undefined : letters.get(zone)));
  // Further zones never share the writer's letter, which would change who survives its loss.
  const readerAzs = AZS.filter((az) => az !== azs[0]);
  for (const zone of used.slice(AZS.length))
    letters.set(zone, leastUsedZone(readerAzs, [...letters.values()]));
  // `MultiAZ` does not count an instance that is still waiting for its zone.
  const isOutdated =
    cluster.hasConflicts ||
    cluster.hasMemberConflicts ||
    instances.some(({ zone, status }) => zone === null && status === 'creating');
  const isOneZone = cluster.isMultiAz === false && used.length <= 1 && !isOutdated;
  const placed = instances.map(({ zone }, index) => {
    const assumed = isOneZone ? (azs.find(Boolean) ?? 'A') : leastUsedZone(AZS, azs);
    const az = (zone === null ? undefined : letters.get(zone)) ?? assumed;
    azs[index] = az;
    return az;
  });
  const names: Partial<Record<Az, string>> = {};
  for (const [zone, az] of letters) names[az] = names[az] ? `${names[az]}, ${zone}` : zone;
  const merged = `The instances are in ${used.length} Availability Zones, but the simulator has three, so some of the readers' zones fail together.`;
  return {
    azs: placed,
    names,
    assumptions: [
      ...describeUnknownZones(instances, isOneZone, nameOf),
      ...(used.length > AZS.length ? [merged] : []),
    ],
  };
}
