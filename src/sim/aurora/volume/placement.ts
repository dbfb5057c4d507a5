import type { GroupId } from './record.ts';

/**
 * How far down the line a host of a zone stands for a group, by its number in the zone from 0: groups start
 * counting at different hosts, so that load and risk, and what one host lost, are spread over many
 * (SIGMOD'17 §2.2, §3.3: high entropy; the order is a protocol choice).
 */
export const hostPlacementRank = (hostsPerZone: number, group: GroupId, index: number): number =>
  (index + hostsPerZone - (group % hostsPerZone)) % hostsPerZone;
