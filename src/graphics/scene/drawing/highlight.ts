import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { DisplayItem, ItemRole } from './display-list.ts';
import type { DisplayOptions } from './display-options.ts';

const DIM_ALPHA = 0.45;
const HIGH_CONTRAST_DIM_ALPHA = 0.7;
/** Wires and quorum hexagons outside the followed path are dimmed more than other items. */
const FAINT_ROLES: readonly ItemRole[] = ['edge', 'sector', 'seal'];
const FAINT_ALPHA_FACTOR = 0.5;
/**
 * Items with these roles are hidden instead of dimmed, because their information is available
 * elsewhere.
 */
const HIDDEN_ROLES: readonly ItemRole[] = ['detail', 'pip', 'slot'];

/** Returns the opacity of items outside the followed transaction or read. */
export const dimAlpha = (options: DisplayOptions): number =>
  options.moreContrast ? HIGH_CONTRAST_DIM_ALPHA : DIM_ALPHA;

/**
 * Returns the owners to highlight for a followed page read: the instance, the segment that
 * reconstructs the page, its storage node, and the endpoints of the read's messages.
 */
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

/**
 * Returns the owners to highlight for a followed transaction: the clients, the writer, the segments
 * and nodes of the groups it writes, and the endpoints of its messages.
 */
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

/**
 * Returns the owners to highlight, or null if the user is not following a transaction or a read.
 */
export function highlightedOwners(
  view: ClusterView,
  options: DisplayOptions,
): ReadonlySet<string> | null {
  if (options.followedRead) return ownersOnReadPath(view, options.followedRead);
  return options.followedTxn === null ? null : ownersOnTransactionPath(view, options.followedTxn);
}

/**
 * True for background messages that are counted instead of drawn: backups, and heartbeats at
 * coarser detail levels. They are still drawn if their sender or receiver is selected.
 */
export function isHiddenTraffic(
  { kind, from, to }: FlightView,
  { selection, lod }: DisplayOptions,
): boolean {
  if (selection && [from, to].includes(selection.id)) return false;
  return kind === 'backup' || (kind === 'heartbeat' && lod > 0);
}

/** True for routine background messages, which are drawn faint. */
export const isBackgroundTraffic = ({ kind }: FlightView): boolean =>
  kind === 'heartbeat' || kind === 'backup' || kind === 'feedback';

/** True if the message belongs to the followed read or transaction, or if nothing is followed. */
export function isFlightHighlighted(flight: FlightView, options: DisplayOptions): boolean {
  if (options.followedRead) return belongsToRead(flight, options.followedRead);
  return options.followedTxn === null || flight.txns.includes(options.followedTxn);
}

function dimItem(item: DisplayItem, alpha: number, colors: SceneColors): DisplayItem {
  // Text gets a fainter color instead of a lower opacity, so that it stays legible.
  if (item.kind === 'text') return { ...item, fill: colors.faint };
  const factor = FAINT_ROLES.includes(item.role) ? alpha * FAINT_ALPHA_FACTOR : alpha;
  return { ...item, alpha: (item.alpha ?? 1) * factor };
}

/**
 * Dims the items whose owner is not highlighted, and removes those with a role in `HIDDEN_ROLES`.
 * AZ bands are the background, so they are never dimmed.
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
