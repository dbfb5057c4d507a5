import { min, range } from 'd3-array';
import type { FleetSegment, StorageFleet } from '../../../analysis/fleet/fleet.ts';
import { isOneSubject, nameGroups, spellCopies } from '../../../analysis/wording/causes.ts';
import { groupStatusText } from '../../../analysis/wording/group-status.ts';
import { capitalize, formatCount } from '../../../text/format.ts';
import type { FleetCursor } from './layout.ts';
import { isDegraded } from './layout.ts';
import { describePageOwners } from './page-owner-text.ts';

/** Describes a protection group: its health, the owners of its pages, and its PGCL and epoch. */
export function describeGroup(fleet: StorageFleet, group: number): string {
  const pages = fleet.pages(group);
  const parts = [
    describeGroupHealth(fleet, group),
    ...(pages ? [describePageOwners(pages)] : []),
    describeGroupProgress(fleet, group),
  ];
  return `Group ${group}: ${parts.join(' ')}`;
}

/** Describes how many of a group's segments are available, and what that means for writes. */
function describeGroupHealth(fleet: StorageFleet, group: number): string {
  const available = fleet.healthyCounts[group] ?? 0;
  const live = fleet.groupView(group);
  const status = fleet.view && live ? `: ${groupStatusText(fleet.view, live)}` : '';
  return `${available} of ${countMembers(fleet, group)} copies are available${status}.`;
}

function describeGroupProgress(fleet: StorageFleet, group: number): string {
  const live = fleet.groupView(group);
  return live
    ? `PGCL ${live.pgcl}, membership epoch ${live.membershipEpoch}.`
    : 'Extrapolated, not simulated.';
}

function countMembers(fleet: StorageFleet, group: number): number {
  const segments = [0, 1, 2, 3, 4, 5].map((k) => fleet.segmentAt(group, k));
  return segments.filter((segment) => segment !== null && segment.status.name !== 'not counted')
    .length;
}

/** Describes a segment's state, followed by its group's health and progress. */
function describeSegment(fleet: StorageFleet, group: number, segment: FleetSegment): string {
  return `Group ${group}, copy ${segment.slot} on ${segment.host.id}: ${describeSegmentState(fleet, group, segment)}. ${describeGroupHealth(fleet, group)} ${describeGroupProgress(fleet, group)}`;
}

/** Describes a segment's state and the progress of its replacement, if it has one. */
export function describeSegmentState(
  fleet: StorageFleet,
  group: number,
  { slot, status, host }: FleetSegment,
): string {
  const place = fleet.groupView(group)?.places.find((each) => each.slot === slot);
  const replacement = place?.replacement;
  if (!replacement) return status.label;
  const source = fleet.groupView(group)?.segments.find(({ id }) => id === replacement.source);
  const progress = replacement.hydrated
    ? 'fully copied'
    : `${replacement.percent}% copied${source ? ` from ${source.host}` : ''}`;
  if (replacement.host === host.id) return `${progress}, replacing copy ${place?.member}`;
  return `${status.label}; its replacement on ${replacement.host} is ${progress}`;
}

interface LossImpact {
  readonly segments: number;
  readonly minCopies: number;
  /** The number of groups, indexed by how many segments they have left. */
  readonly histogram: readonly number[];
  /**
   * The reason that the nodes are already unavailable, or null if any of them is still available.
   */
  readonly downReason: string | null;
}

/** Describes the effect on the protection groups of losing one or more storage nodes. */
export function describeNodeLoss(
  name: string,
  { segments, minCopies, histogram, downReason }: LossImpact,
): string {
  const segmentsText = formatCount(segments, 'copy', 'copies');
  const all = histogram.reduce((sum, count) => sum + count, 0);
  const worstCount = histogram[minCopies] ?? 0;
  const worstText =
    worstCount === all ? '' : ` (${formatCount(worstCount, 'has', 'have')} exactly ${minCopies})`;
  const remainder = `every protection group has at least ${minCopies} of 6 copies${worstText}`;
  return downReason === null
    ? `Losing ${name} takes away ${segmentsText}. Then ${remainder}.`
    : `${name} (${segmentsText}): ${downReason}. Now ${remainder}.`;
}

const descriptionCache = new WeakMap<StorageFleet, string>();

/** Describes the groups that are drawn. Whether writes continue is for the diagnosis to say. */
export function describeFleet(fleet: StorageFleet): string {
  const text = descriptionCache.get(fleet) ?? `${capitalize(describeWorstGroups(fleet))}.`;
  descriptionCache.set(fleet, text);
  return text;
}

function describeWorstGroups(fleet: StorageFleet): string {
  const { groupCount, writesOk, healthyCounts } = fleet;
  const subject = (groups: readonly number[]): string => {
    const count = { groups, groupCount };
    return `${nameGroups(count)} ${isOneSubject(count) ? 'has' : 'have'}`;
  };
  const degraded = range(groupCount).filter((group) => isDegraded(fleet, group));
  const blocked = degraded.filter((group) => writesOk[group] === 0);
  if (blocked.length > 0) return `${subject(blocked)} no write quorum`;
  const left = min(degraded, (group) => healthyCounts[group]);
  if (left === undefined) return `${subject(range(groupCount))} all its copies`;
  return `${subject(degraded.filter((group) => healthyCounts[group] === left))} ${spellCopies(left)} left`;
}

export const describeCursor = (fleet: StorageFleet, { group, slotIndex }: FleetCursor): string => {
  const segment = slotIndex === null ? null : fleet.segmentAt(group, slotIndex);
  return segment ? describeSegment(fleet, group, segment) : describeGroup(fleet, group);
};
