import type { Fleet, FleetSegment } from '../../../analysis/history/fleet/fleet.ts';
import {
  capitalize,
  formatCount,
  formatList,
  formatNumber,
  plural,
  spellNumber,
} from '../../../text/format.ts';

import { describePageOwners } from './owner-words.ts';

/** Whether writes go on, in words, in the order of `HEALTHS`. */
const HEALTH_LABELS = [
  'the read quorum is lost',
  'writes are blocked',
  'writes continue',
  'writes continue',
  'writes continue',
] as const;

/** One group in a sentence: how it fares, whose its pages are, and how far it has come. */
export function describeGroup(fleet: Fleet, group: number): string {
  const pages = fleet.pages(group);
  const parts = [
    describeGroupHealth(fleet, group),
    ...(pages ? [describePageOwners(pages)] : []),
    describeGroupProgress(fleet, group),
  ];
  return `PG ${group}: ${parts.join(' ')}`;
}

/** How many copies of a group answer and what follows from it. */
function describeGroupHealth(fleet: Fleet, group: number): string {
  const held = fleet.held[group] ?? 0;
  const health = HEALTH_LABELS[fleet.health[group] ?? 0];
  return `${held} of ${countedIn(fleet, group)} segments are available, so ${health}.`;
}

function describeGroupProgress(fleet: Fleet, group: number): string {
  const live = fleet.detail(group);
  return live
    ? `PGCL ${live.pgcl}, membership epoch ${live.membershipEpoch}.`
    : 'Extrapolated, not simulated.';
}

function countedIn(fleet: Fleet, group: number): number {
  const segments = [0, 1, 2, 3, 4, 5].map((k) => fleet.segmentAt(group, k));
  return segments.filter((segment) => segment !== null && segment.status.name !== 'not counted')
    .length;
}

/** One copy of a group in a sentence. */
export function describeSegment(fleet: Fleet, group: number, segment: FleetSegment): string {
  return `PG ${group}, segment ${segment.slot} on ${segment.host.id}: ${describeSegmentState(fleet, group, segment)}. ${describeGroupHealth(fleet, group)} ${describeGroupProgress(fleet, group)}`;
}

/** The state of a copy, and who is on the way to take its place. */
export function describeSegmentState(
  fleet: Fleet,
  group: number,
  { slot, status, host }: FleetSegment,
): string {
  const place = fleet.detail(group)?.places.find((each) => each.slot === slot);
  const coming = place?.replacement;
  if (!coming) return status.label;
  const filled = coming.hydrated ? 'fully copied' : `${coming.percent}% copied`;
  if (coming.host === host.id) return `${filled}, replacing segment ${place?.member}`;
  return `${status.label}; its replacement on ${coming.host} is ${filled}`;
}

interface Left {
  readonly segments: number;
  readonly minCopies: number;
  /** How many groups have how many copies left. */
  readonly tally: readonly number[];
  /** Why none of them answers already; null while one does. */
  readonly away: string | null;
}

/** What the loss of a node, or of several, would leave. */
export function describeNodeLoss(name: string, { segments, minCopies, tally, away }: Left): string {
  const held = formatCount(segments, 'segment');
  const all = tally.reduce((sum, count) => sum + count, 0);
  const few = tally[minCopies] ?? 0;
  const them = few === all ? '' : ` (${formatCount(few, 'has', 'have')} exactly ${minCopies})`;
  const left = `every protection group has at least ${minCopies} of 6 segments${them}`;
  return away === null
    ? `Losing ${name} takes away ${held}. Then ${left}.`
    : `${name} (${held}): ${away}. Now ${left}.`;
}

const FULL_HEALTH = HEALTH_LABELS.length - 1;
const descriptionCache = new WeakMap<Fleet, string>();

/** What the fleet says first: what is away, and how far harm or healing has come. */
export function describeFleet(fleet: Fleet): string {
  const text =
    descriptionCache.get(fleet) ??
    `${describeUnavailableNodes(fleet)}${describeAffectedGroups(fleet)}`;
  descriptionCache.set(fleet, text);
  return text;
}

function describeUnavailableNodes({ hosts, extrapolated }: Fleet): string {
  const away = hosts.filter((host) => host.away !== null);
  const zones = [...new Set(away.map(({ az }) => az))].filter((az) =>
    hosts.every((host) => host.az !== az || host.away !== null),
  );
  const single = away.filter(({ az }) => !zones.includes(az)).map(({ id }) => id);
  const names = [
    ...zones.map((az) => `AZ ${az}`),
    ...(single.length + zones.length > 2 && single.length > 1
      ? [`${spellNumber(single.length)} storage nodes`]
      : single),
  ];
  if (names.length === 0) return '';

  const starting = away.filter((host) => host.isRestarting);
  // Nodes that the run does not have go with their zone.
  const isStarting = away.every(
    (host) =>
      starting.includes(host) ||
      (extrapolated && zones.includes(host.az) && starting.some(({ az }) => az === host.az)),
  );
  return `${capitalize(formatList(names))} ${plural(zones.length + single.length, 'is', 'are')} ${isStarting ? 'restarting' : 'unavailable'}. `;
}

function describeAffectedGroups(fleet: Fleet): string {
  const { size, writesOk, health } = fleet;
  const count = (is: (group: number) => boolean): number =>
    writesOk.reduce((sum, _, group) => sum + Number(is(group)), 0);
  const some = (part: number): string => {
    if (size === 1) return 'The protection group';
    return part === size
      ? `All ${formatNumber(size)} protection groups`
      : `${formatNumber(part)} of ${formatNumber(size)} protection groups`;
  };
  const waiting = count((group) => writesOk[group] === 0);
  if (waiting > 0) return `${some(waiting)} cannot accept writes.`;
  const healing = count((group) => fleet.healing[group] !== 0);
  if (healing > 0) return `${some(healing)} ${plural(healing, 'is', 'are')} being repaired.`;
  const harmed = count((group) => health[group] !== FULL_HEALTH);
  if (harmed === 0) return `${some(size)} ${plural(size, 'is', 'are')} healthy.`;
  if (harmed === size)
    return `${some(size)} ${plural(size, 'keeps its', 'keep their')} write quorum.`;
  return `${some(harmed)} ${plural(harmed, 'is', 'are')} degraded, but writes continue.`;
}
