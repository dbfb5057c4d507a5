import { sum } from 'd3-array';
import type { Rect } from '../../drawing/display-list.ts';
import { clamp, rect } from '../../drawing/geometry.ts';
import type { ClusterShape, Frame } from './types.ts';

/** The height to which the other rows shrink while a machine is open. */
export const thinRowPx = ({ bands, isTight }: Frame): number =>
  isTight ? 14 : clamp(Math.round(bands.h / 22), 16, 28);

/** The zone with an opened machine gets at least this share of the bands' total height. */
const MIN_OPENED_SHARE = 0.52;

function bandHeights({ zones, openedId }: ClusterShape, frame: Frame, totalPx: number) {
  const opened = zones.find(({ nodes, instances }) =>
    [...nodes, ...instances].includes(openedId ?? ''),
  );
  if (!opened) {
    // On a phone, a zone that has gained rows needs its full share, or no row has space for its page.
    const evenness = frame.isNarrow && zones.some((zone) => zone.nodes.length > 2) ? 0 : 2;
    const weights = zones.map((zone) => {
      // The writer takes the space of two cards. Every zone has it, so that a promotion moves no row.
      const cards = zone.instances.length + 1;
      return evenness + Math.max(2, zone.nodes.length, Math.min(4, cards));
    });
    return weights.map((weight) => (totalPx * weight) / sum(weights));
  }
  const thinPx = thinRowPx(frame);
  const [gapPx, padPx] = frame.isTight ? [2, 2] : [3, 7];
  const needs = zones.map((zone) =>
    zone === opened ? 0 : Math.max(2, zone.nodes.length) * (thinPx + gapPx) + padPx,
  );
  const shrink = Math.min(1, (totalPx * (1 - MIN_OPENED_SHARE)) / sum(needs));
  return needs.map((need) => (need || (totalPx - sum(needs) * shrink) / shrink) * shrink);
}

/** Returns one band per zone. A zone's height grows with its machines, or to hold an opened one. */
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
