/**
 * Where a volume's initial segments are stored. Every group has two segments in each zone, on
 * different hosts. The control plane places later segments, by load (`control-hosts.ts`).
 */
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import type { ClusterConfig } from '../settings/config.ts';
import type { GroupId } from './record.ts';

/** The settings that determine the hosts of the initial segments. */
export type SegmentPlacement = Pick<ClusterConfig, 'hostsPerZone' | 'placement'>;

/**
 * Returns the zero-based index, in its zone, of the host of a group's initial segment. `slotIndex` is
 * 0 to 5, for slots a to f. It takes constant time, at any size of the volume.
 *
 * A zone's hosts are dealt like cards, two to a group, and a new deck follows the last card. The
 * numbers of segments on any two hosts therefore differ by at most one.
 */
export function initialHostIndex(
  { hostsPerZone: hosts, placement }: SegmentPlacement,
  group: GroupId,
  slotIndex: number,
): number {
  const dealt = 2 * group + (slotIndex % 2);
  const card = dealt % hosts;
  if (placement !== 'scattered') return card;
  const deck = Math.floor(dealt / hosts);
  const hostAt = (deckNumber: number, position: number): number =>
    shuffledIndex(deriveRandom(slotIndex >> 1, deckNumber), hosts, position);
  // With an odd number of hosts, a group gets the last card of one deck and the first of the next. If
  // those are the same host, the second deck is dealt from the bottom.
  const isReversed = (deck * hosts) % 2 === 1 && hostAt(deck, 0) === hostAt(deck - 1, hosts - 1);
  return hostAt(deck, isReversed ? hosts - 1 - card : card);
}

const SHUFFLE_ROUNDS = 16;

/**
 * Returns one element of a random permutation of 0 to `count` - 1, without computing the others. This
 * is the swap-or-not shuffle: each round pairs up the elements, and a coin decides if a pair swaps.
 */
function shuffledIndex(key: number, count: number, index: number): number {
  let at = index;
  for (let round = 0; round < SHUFFLE_ROUNDS; round++) {
    const random = deriveRandom(key, round);
    const partner = (randomIntBelow(random, count) + count - at) % count;
    if (deriveRandom(random, Math.max(at, partner)) & 1) at = partner;
  }
  return at;
}

/**
 * Returns a host's rank (0 is preferred) for a new segment of a group, given its zero-based index in
 * the zone. It breaks ties between equally loaded hosts. Each group starts at a different host.
 */
export function hostPlacementRank(
  { hostsPerZone: hosts, placement }: SegmentPlacement,
  group: GroupId,
  slotIndex: number,
  index: number,
): number {
  return placement === 'scattered'
    ? shuffledIndex(deriveRandom(slotIndex >> 1, ~group), hosts, index)
    : (index + hosts - (group % hosts)) % hosts;
}
