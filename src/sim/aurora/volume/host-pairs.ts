import type { GroupId } from './record.ts';

const SEGMENTS_PER_ZONE = 2;

/**
 * Returns the two hosts per zone that store each group's segments. The array holds one pair of
 * zero-based host indexes per group, in group order. The indexes are the same in every zone.
 *
 * This matches the control plane's placement when a volume grows one group at a time and all hosts
 * are healthy: the least loaded host first, with ties broken round-robin. If a zone has only one
 * host, both segments share it.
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

/**
 * Returns the host with the fewest segments, other than `excludedHost`. Ties are broken
 * round-robin, starting from the group number.
 */
function minLoadedHost(loads: Uint32Array, group: GroupId, excludedHost: number): number {
  const { length } = loads;
  // Host loads never differ by more than one, so the search can stop at the first host whose load
  // is at most `minLoad`.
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
