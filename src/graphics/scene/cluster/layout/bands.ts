import { sum } from 'd3-array';
import type { Rect } from '../../drawing/display-list.ts';
import { clamp, rect } from '../../drawing/geometry.ts';
import { thinRowPx } from './frame.ts';
import { minInstancesPx } from './instances.ts';
import type { ClusterShape, Frame } from './types.ts';

/** The zone with an opened machine gets at least this share of the bands' total height. */
const MIN_OPENED_SHARE = 0.52;

/** The height of a crowded zone's label and margin. */
const ZONE_MARGINS_PX = 24;
/** A crowded zone takes at most this many times its share. */
const MAX_GROWTH = 1.35;

/** Replicas move no storage node until they no longer fit, and then their zone takes only what they need. */
function closedHeights(shape: ClusterShape, frame: Frame, totalPx: number) {
  const { zones } = shape;
  // On a phone, a zone that has gained rows needs its full share, or no row has space for its page.
  const evenness = frame.isNarrow && zones.some((zone) => zone.nodes.length > 2) ? 0 : 2;
  const weights = zones.map(({ nodes }) => evenness + Math.max(2, nodes.length));
  const shares = weights.map((weight) => (totalPx * weight) / sum(weights));
  const extras = zones.map((zone, k) => {
    const share = shares[k] ?? 0;
    const needPx = Math.ceil(minInstancesPx(zone, shape, frame)) + ZONE_MARGINS_PX + 0.5;
    return zone.instances.length > 1 ? clamp(needPx - share, 0, share * (MAX_GROWTH - 1)) : 0;
  });
  const donorsPx = sum(shares, (share, k) => (extras[k] ? 0 : share));
  // If most zones are crowded, none has height to give.
  if (donorsPx < totalPx / 2) return shares;
  return shares.map((share, k) => share + (extras[k] || (-share * sum(extras)) / donorsPx));
}

function bandHeights(shape: ClusterShape, frame: Frame, totalPx: number) {
  const { zones, openedId } = shape;
  const opened = zones.find(({ nodes, instances }) =>
    [...nodes, ...instances].includes(openedId ?? ''),
  );
  if (!opened) return closedHeights(shape, frame, totalPx);
  const thinPx = thinRowPx(frame);
  const [gapPx, padPx] = frame.isTight ? [2, 2] : [3, 7];
  const needs = zones.map((zone) =>
    zone === opened ? 0 : Math.max(2, zone.nodes.length) * (thinPx + gapPx) + padPx,
  );
  const shrink = Math.min(1, (totalPx * (1 - MIN_OPENED_SHARE)) / sum(needs));
  return needs.map((need) => (need || (totalPx - sum(needs) * shrink) / shrink) * shrink);
}

/** Returns one band per zone. A zone's height grows with its nodes, or to hold an opened machine. */
export function layoutBands(shape: ClusterShape, frame: Frame): readonly Rect[] {
  const { bands } = frame;
  const gapPx = bands.h < 300 ? 4 : frame.isNarrow ? 6 : 8;
  let y = bands.y;
  return bandHeights(shape, frame, bands.h - gapPx * (shape.zones.length - 1)).map((h) => {
    // Equal zones get equal heights, so that their rows are laid out alike.
    const band = rect(bands.x, Math.round(y), bands.w, Math.floor(h));
    y += h + gapPx;
    return band;
  });
}
