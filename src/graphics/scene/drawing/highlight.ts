import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { DisplayItem, ItemRole } from './display-list.ts';
import type { DisplayOptions } from './display-options.ts';

const DIM_ALPHA = 0.45;
const HIGH_CONTRAST_DIM_ALPHA = 0.7;
/** Wires that lead elsewhere and a dial that nobody reads are hardly there. */
const FAINT_ROLES: readonly ItemRole[] = ['edge', 'sector', 'seal'];
const FAINT_ALPHA_FACTOR = 0.5;
/** Figures and marks that are to be had elsewhere. */
const HIDDEN_ROLES: readonly ItemRole[] = ['detail', 'pip', 'slot'];

/** How strong everything is that is not followed. */
export const dimAlpha = (options: DisplayOptions): number =>
  options.moreContrast ? HIGH_CONTRAST_DIM_ALPHA : DIM_ALPHA;

/** What stays lit while a page read is followed: the reader, the rack and the segment that builds. */
function ownersOnReadPath(
  view: ClusterView,
  read: NonNullable<DisplayOptions['followedRead']>,
): ReadonlySet<string> {
  const owners = new Set<string>([read.instance]);
  for (const { instance, page, segment, host } of view.rebuilds) {
    if (instance !== read.instance || page !== read.page) continue;
    owners.add(segment).add(host);
  }
  for (const end of view.flights.filter((f) => belongsToRead(f, read)).flatMap(endpointsOf))
    owners.add(end);
  return owners;
}

/** What stays lit while a transaction is followed: the writer, its groups' copies and its messages' ends. */
function ownersOnTransactionPath(view: ClusterView, txn: number): ReadonlySet<string> {
  const writers = view.instances.filter(({ role }) => role === 'writer').map(({ id }) => id);
  const owners = new Set<string>(['clients', 'commits', ...writers]);
  const found = view.transactions.find((each) => each.txn === txn);
  for (const group of found?.groups ?? []) {
    for (const { id, host } of view.groups[group]?.segments ?? []) {
      owners.add(id).add(host).add(`wire:${id}`);
    }
  }
  for (const end of view.flights.filter(({ txns }) => txns.includes(txn)).flatMap(endpointsOf)) {
    owners.add(end);
  }
  return owners;
}

const endpointsOf = ({ from, to, fromHost, toHost }: FlightView) => [from, to, fromHost, toHost];

const belongsToRead = (
  flight: FlightView,
  read: NonNullable<DisplayOptions['followedRead']>,
): boolean =>
  flight.page === read.page && (flight.from === read.instance || flight.to === read.instance);

/** Owners that keep their light; null when nothing is followed and all do. */
export function highlightedOwners(
  view: ClusterView,
  options: DisplayOptions,
): ReadonlySet<string> | null {
  if (options.followedRead) return ownersOnReadPath(view, options.followedRead);
  return options.followedTxn === null ? null : ownersOnTransactionPath(view, options.followedTxn);
}

/** Background traffic that is folded into counters unless its end is what one looks at. */
export function isHiddenTraffic(
  { kind, from, to }: FlightView,
  { selection, lod }: DisplayOptions,
): boolean {
  if (selection && [from, to].includes(selection.id)) return false;
  return kind === 'backup' || (kind === 'heartbeat' && lod > 0);
}

/** Messages that are never the subject by themselves: drawn faint. */
export const isBackgroundTraffic = ({ kind }: FlightView): boolean =>
  kind === 'heartbeat' || kind === 'backup' || kind === 'feedback';

/** Whether a message belongs to what is followed. */
export function isFlightHighlighted(flight: FlightView, options: DisplayOptions): boolean {
  if (options.followedRead) return belongsToRead(flight, options.followedRead);
  return options.followedTxn === null || flight.txns.includes(options.followedTxn);
}

function dimItem(item: DisplayItem, alpha: number, colors: SceneColors): DisplayItem {
  // Names stay legible.
  if (item.kind === 'text') return { ...item, fill: colors.faint };
  const factor = FAINT_ROLES.includes(item.role) ? alpha * FAINT_ALPHA_FACTOR : alpha;
  return { ...item, alpha: (item.alpha ?? 1) * factor };
}

/**
 * Dims everything whose owner is not lit; figures and pips, which are to be had elsewhere, go. Zones
 * keep their light: they are the ground one stands on.
 */
export function dimUnhighlightedItems(
  items: readonly DisplayItem[],
  highlighted: ReadonlySet<string> | null,
  options: DisplayOptions,
  colors: SceneColors,
): readonly DisplayItem[] {
  if (!highlighted) return items;
  const alpha = dimAlpha(options);
  return items.flatMap((item) => {
    if (item.role === 'band' || (item.of !== undefined && highlighted.has(item.of))) return [item];
    const isHidden = HIDDEN_ROLES.includes(item.role);
    return isHidden ? [] : [dimItem(item, alpha, colors)];
  });
}
