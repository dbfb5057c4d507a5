import type { GroupId } from './record.ts';

const SEGMENTS_PER_ZONE = 2;

/**
 * The hosts of a zone, by their numbers from 0, on which the two members of each group come to lie when a
 * volume grows group by group and every host is well: the control plane's own order, fewest segments first,
 * then by turn. Every zone chooses alike. With a single host in the zone both members would have to share it.
 */
export function assignHostPairs(groups: number, hostsPerZone: number): Uint16Array {
  const pairs = new Uint16Array(groups * SEGMENTS_PER_ZONE);
  const loads = new Uint32Array(hostsPerZone);
  for (let group = 0; group < groups; group++) {
    const first = minLoadedHost(loads, group, -1);
    const second = minLoadedHost(loads, group, first);
    for (const [k, host] of [first, second].entries()) {
      pairs[group * SEGMENTS_PER_ZONE + k] = host;
      loads[host] = (loads[host] ?? 0) + 1;
    }
  }
  return pairs;
}

/** The host with the fewest segments but one; the first by turn of several. */
function minLoadedHost(loads: Uint32Array, group: GroupId, excludedHost: number): number {
  const { length } = loads;
  // Loads of hosts never differ by more than one: whoever has no more than the least has the fewest.
  const minLoad = Math.floor((group * SEGMENTS_PER_ZONE) / length);
  let best = 0;
  let bestLoad = Number.POSITIVE_INFINITY;
  for (let offset = 0; offset < length && bestLoad > minLoad; offset++) {
    const host = (offset + group) % length;
    const load = loads[host] ?? 0;
    if (host === excludedHost || load >= bestLoad) continue;
    best = host;
    bestLoad = load;
  }
  return best;
}
