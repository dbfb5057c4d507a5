import type { GroupId } from './record.ts';

/**
 * Returns a host's rank (0 is preferred) for a group's segments, given its zero-based index in the
 * zone. Each group starts at a different host, which spreads load, risk and repair work over many
 * hosts (SIGMOD'17 §2.2, §3.3: high-entropy placement; the order is a protocol choice).
 */
export const hostPlacementRank = (hostsPerZone: number, group: GroupId, index: number): number =>
  (index + hostsPerZone - (group % hostsPerZone)) % hostsPerZone;
