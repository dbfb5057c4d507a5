import type { FleetSegment, StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import {
  capitalize,
  formatCount,
  formatList,
  formatNumber,
  plural,
  spellNumber,
} from '../../../text/format.ts';
import type { FleetCursor } from './layout.ts';
import { isDegraded } from './layout.ts';
import { describePageOwners } from './page-owner-text.ts';

/** The effect of each health level on reads and writes, in the order of `HEALTH_LEVELS`. */
const HEALTH_LABELS = [
  'the read quorum is lost',
  'writes are blocked',
  'the write quorum is intact',
  'the write quorum is intact',
  'the write quorum is intact',
] as const;

/** Describes a protection group: its health, the owners of its pages, and its PGCL and epoch. */
export function describeGroup(fleet: StorageFleet, group: number): string {
  const pages = fleet.pages(group);
  const parts = [
    describeGroupHealth(fleet, group),
    ...(pages ? [describePageOwners(pages)] : []),
    describeGroupProgress(fleet, group),
  ];
  return `PG ${group}: ${parts.join(' ')}`;
}

/** Describes how many of a group's segments are available, and what that means for writes. */
function describeGroupHealth(fleet: StorageFleet, group: number): string {
  const available = fleet.healthyCounts[group] ?? 0;
  const health = HEALTH_LABELS[fleet.health[group] ?? 0];
  return `${available} of ${countMembers(fleet, group)} segments are available, so ${health}.`;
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
  return `PG ${group}, segment ${segment.slot} on ${segment.host.id}: ${describeSegmentState(fleet, group, segment)}. ${describeGroupHealth(fleet, group)} ${describeGroupProgress(fleet, group)}`;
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
  if (replacement.host === host.id) return `${progress}, replacing segment ${place?.member}`;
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
  const segmentsText = formatCount(segments, 'segment');
  const all = histogram.reduce((sum, count) => sum + count, 0);
  const worstCount = histogram[minCopies] ?? 0;
  const worstText =
    worstCount === all ? '' : ` (${formatCount(worstCount, 'has', 'have')} exactly ${minCopies})`;
  const remainder = `every protection group has at least ${minCopies} of 6 segments${worstText}`;
  return downReason === null
    ? `Losing ${name} takes away ${segmentsText}. Then ${remainder}.`
    : `${name} (${segmentsText}): ${downReason}. Now ${remainder}.`;
}

const descriptionCache = new WeakMap<StorageFleet, string>();

/**
 * Returns the fleet's headline: which nodes are unavailable, and how many groups are blocked, being
 * repaired or degraded.
 */
export function describeFleet(fleet: StorageFleet): string {
  const text =
    descriptionCache.get(fleet) ??
    `${describeUnavailableNodes(fleet)}${describeAffectedGroups(fleet)}`;
  descriptionCache.set(fleet, text);
  return text;
}

function describeUnavailableNodes({ hosts, extrapolated }: StorageFleet): string {
  const unavailable = hosts.filter((host) => host.downReason !== null);
  const zones = [...new Set(unavailable.map(({ az }) => az))].filter((az) =>
    hosts.every((host) => host.az !== az || host.downReason !== null),
  );
  const single = unavailable.filter(({ az }) => !zones.includes(az)).map(({ id }) => id);
  const names = [
    ...zones.map((az) => `AZ ${az}`),
    ...(single.length + zones.length > 2 && single.length > 1
      ? [`${spellNumber(single.length)} storage nodes`]
      : single),
  ];
  if (names.length === 0) return '';

  const starting = unavailable.filter((host) => host.isRestarting);
  // Extrapolated nodes are not simulated, so they count as restarting if their AZ is restarting.
  const isStarting = unavailable.every(
    (host) =>
      starting.includes(host) ||
      (extrapolated && zones.includes(host.az) && starting.some(({ az }) => az === host.az)),
  );
  return `${capitalize(formatList(names))} ${plural(zones.length + single.length, 'is', 'are')} ${isStarting ? 'restarting' : 'unavailable'}. `;
}

function describeAffectedGroups(fleet: StorageFleet): string {
  const { groupCount, writesOk } = fleet;
  const count = (predicate: (group: number) => boolean): number =>
    writesOk.reduce((sum, _, group) => sum + Number(predicate(group)), 0);
  const subject = (part: number): string => {
    if (groupCount === 1) return 'The volume’s only protection group';
    return part === groupCount
      ? `All ${formatNumber(groupCount)} protection groups`
      : `${formatNumber(part)} of ${formatNumber(groupCount)} protection groups`;
  };
  const blocked = count((group) => writesOk[group] === 0);
  if (blocked > 0) return `${subject(blocked)} cannot accept writes.`;
  const repairing = count((group) => fleet.repairingMasks[group] !== 0);
  if (repairing > 0)
    return `${subject(repairing)} ${plural(repairing, 'is', 'are')} being repaired.`;
  const degraded = count((group) => isDegraded(fleet, group));
  if (degraded === 0) return `${subject(groupCount)} ${plural(groupCount, 'is', 'are')} healthy.`;
  if (degraded === groupCount)
    return `${subject(groupCount)} ${plural(groupCount, 'keeps its', 'keep their')} write quorum.`;
  return `${subject(degraded)} ${plural(degraded, 'is', 'are')} degraded, but writes continue.`;
}

export const describeCursor = (fleet: StorageFleet, { group, slotIndex }: FleetCursor): string => {
  const segment = slotIndex === null ? null : fleet.segmentAt(group, slotIndex);
  return segment ? describeSegment(fleet, group, segment) : describeGroup(fleet, group);
};
