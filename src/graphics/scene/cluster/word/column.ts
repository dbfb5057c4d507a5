/**
 * Gives the reader's word a column between the nodes' names and their pages. The pages move right,
 * and the logs cede their oldest end to them and keep their pitch.
 */
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import { shortWordPx, textPx } from '../columns/widths.ts';
import { hasWordLane } from '../layout/nodes.ts';
import type { ClusterLayout, ClusterShape, NodePlace } from '../layout/types.ts';
import { MAX_WORDS } from '../values/word.ts';

const PILL_PX = { min: 58, usual: 66, max: 124 };
const PILL_HEIGHT_PX = { min: 14, max: 24 };
/** A line in this gap keeps the word from reading as the row's oldest value. */
export const GAP_PX = 14;
/** A note such as “partitioned” ends here, from the left edge of its row. */
const NOTE_END_PX = 94;
/** The label of the LSN axis stands left of the logs, and must not seem to name the column. */
const AXIS_LABEL_PX = 24;
/** A shorter log could not show two values. */
const MIN_LOG_PX = 124;
/** What an opened node's header keeps for its own labels. */
const MIN_HEADER_PX = 110;

const pillPx = (word: string): number => clamp(textPx(word) + 21, PILL_PX.usual, PILL_PX.max);

const hasNoteBelow = ({ name, note }: NodePlace): boolean => !!note && note.y >= bottom(name);

/** Returns the layout unchanged if it has no space for the column. Small marks then take its place. */
export function withWordColumn(layout: ClusterLayout, { word }: ClusterShape): ClusterLayout {
  const { columns, nodeX, isNarrow } = layout;
  const rows = [...layout.nodes.values()].filter(({ isOpen }) => !isOpen);
  if (!word || isNarrow || rows.some(({ box }) => box.h <= PILL_HEIGHT_PX.min)) return layout;
  const startX = columns.page?.x ?? columns.left;
  const x = rows.every(hasNoteBelow) ? Math.min(startX, nodeX + NOTE_END_PX) : startX;
  const afterPx = GAP_PX + (word.hasAxis && !columns.page ? AXIS_LABEL_PX : 0);
  const [wantedPx, freePx] = [pillPx(word.text), startX - x - afterPx];
  // A slightly narrower pill is better than a log that shows one value less.
  const sparePx = Math.floor(
    freePx + columns.pitch * columns.count - MAX_WORDS * shortWordPx(layout),
  );
  const isClose = sparePx < wantedPx && sparePx >= wantedPx - (PILL_PX.usual - PILL_PX.min);
  const w = Math.min(
    isClose ? sparePx : wantedPx,
    freePx + columns.right - columns.left - MIN_LOG_PX,
  );
  if (w < PILL_PX.min) return layout;
  const cededPx = x + w + afterPx - startX;
  const withShorterNote = (place: NodePlace): NodePlace =>
    place.note &&
    !place.isOpen &&
    !hasWordLane(place) &&
    word.nodes.includes(place.id) &&
    right(place.note) > x
      ? { ...place, note: { ...place.note, w: x - place.note.x } }
      : place;
  const shifted = <T extends { x: number }>(box: T): T => ({ ...box, x: box.x + cededPx });
  const withPageShifted = (place: NodePlace): NodePlace => ({
    ...place,
    ...(columns.page && place.disk && { disk: shifted(place.disk) }),
    ...(place.valuePage && { valuePage: shifted(place.valuePage) }),
    ...(columns.page &&
      place.menu &&
      !place.isOpen &&
      place.magnifier && { magnifier: shifted(place.magnifier) }),
  });
  return {
    ...layout,
    wordColumn: { x, w },
    nodes: new Map(
      [...layout.nodes].map(([id, place]) => [id, withPageShifted(withShorterNote(place))]),
    ),
    columns: {
      ...columns,
      cededPx,
      ...(columns.page && { page: shifted(columns.page) }),
      left: columns.left + cededPx,
      firstX: columns.firstX + cededPx,
      count: columns.count - cededPx / columns.pitch,
    },
  };
}

export function pillInRow({ box, logY }: NodePlace, { wordColumn }: ClusterLayout): Rect | null {
  const h = clamp(box.h - 6, PILL_HEIGHT_PX.min, PILL_HEIGHT_PX.max);
  return wordColumn ? rect(wordColumn.x, logY - h / 2, wordColumn.w, h) : null;
}

/** An opened node has the word at the start of its header's free part. */
export function pillInHeader(word: string, header: Rect): Rect | null {
  const w = Math.min(pillPx(word), header.w - MIN_HEADER_PX);
  const h = Math.min(PILL_HEIGHT_PX.max, header.h - 6);
  return w < PILL_PX.min ? null : rect(header.x, header.y + (header.h - h) / 2, w, h);
}
