/**
 * The followed write is most of the cost of a frame. Once its messages have arrived it only scrolls,
 * so it is built once and painted as sprites. The other messages are redrawn on every frame, because
 * without a GPU, scrolling the canvas costs more than painting those few thin lines again.
 */

import type { FollowedWrite } from '../../../analysis/spacetime/messages/followed-write.ts';
import type { DisplayItem } from '../drawing/display-list.ts';
import { Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { DiagramCache, WriteLayers } from './diagram-cache.ts';
import { drawFollowedWrite, drawRoundTripAreas } from './draw-write.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

type PenStyle = Pick<Pen, 'colors' | 'measure'>;

export function drawWriteLayers(
  { colors, measure }: PenStyle,
  layout: SpacetimeLayout,
): WriteLayers {
  const [areas, marks] = [new Pen(colors, measure), new Pen(colors, measure)];
  drawRoundTripAreas(areas, layout);
  drawFollowedWrite(marks, layout);
  return { areas: areas.items, marks: marks.items };
}

/** Returns the times of the write's first and last marks, including those still in the future. */
function writeSpanUs({ commit, query, reply, roundTrips }: FollowedWrite): [Micros, Micros] {
  let endUs = Math.max(commit.durableUs ?? commit.interruptedUs ?? 0, reply?.dueUs ?? 0);
  for (const { redo, ack } of roundTrips)
    endUs = Math.max(endUs, redo?.dueUs ?? 0, ack?.dueUs ?? 0);
  return [query?.sentUs ?? commit.closedUs, endUs];
}

const toSprite = (id: string, x: number, items: readonly DisplayItem[]): readonly DisplayItem[] =>
  items.length > 0 ? [{ kind: 'sprite', id, role: 'flight', x, items }] : [];

/**
 * Returns the followed write as sprites. Returns null if it is still changing, or if it is wider
 * than the viewport, which bounds the size of the bitmaps.
 */
export function settledWriteSprites(
  style: PenStyle,
  layout: SpacetimeLayout,
  cache: DiagramCache,
): WriteLayers | null {
  const { write, lanes, axis, options, widthPx, xOf } = layout;
  if (!write?.reply) return null;
  const [startUs, endUs] = writeSpanUs(write);
  const x = xOf(startUs);
  if (endUs > options.nowUs || xOf(endUs) - x > widthPx) return null;
  const inputs = [write, lanes, style.colors, axis.pxPerUs, options.collapseIdle];
  const { areas, marks } = cache.writeSprites(inputs, () =>
    // Rounding removes floating-point noise, so that a rebuild yields equal items and the painter
    // keeps its bitmaps.
    drawWriteLayers(style, { ...layout, xOf: (us) => Math.round((xOf(us) - x) * 64) / 64 }),
  );
  return { areas: toSprite('write areas', x, areas), marks: toSprite('write marks', x, marks) };
}
