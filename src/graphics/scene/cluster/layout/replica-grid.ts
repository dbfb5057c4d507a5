/** Divides a zone's space between its replicas and the button that adds one, and lays out small cards. */
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import type { ClusterShape, Frame, InstancePlace } from './types.ts';

export const GAP_PX = 4;
/** With the gap, a row has the 24 px that WCAG 2.2 asks of a target. */
export const MIN_ROW_PX = 20;
const MAX_ROW_PX = 100;
/** A phone's card holds at least an ID. Any other also holds the page and the menu. */
const MIN_CELL_PX = { narrow: 34, wide: 100 };
/** Beside or under replicas, the button takes little, so that they have space for their pages. */
const SLOT = { minW: 70, h: 24, touchH: 44 };

/** Returns the height that the button wants, with its gap. Without replicas, a phone's fits a finger. */
export const slotHeightPx = (count: number, { isNarrow }: Frame): number =>
  (isNarrow && count === 0 ? SLOT.touchH : SLOT.h) + GAP_PX;

const fitCount = (px: number, minPx: number): number =>
  Math.floor((px + GAP_PX) / (minPx + GAP_PX));

const maxColumns = (w: number, { isNarrow }: Frame): number =>
  Math.max(1, fitCount(w, MIN_CELL_PX[isNarrow ? 'narrow' : 'wide']));

/** Returns the number of cells that the button needs in a grid of this many columns. */
const slotSpan = (w: number, columns: number): number =>
  Math.min(columns, Math.ceil(((SLOT.minW + GAP_PX) * columns) / (w + GAP_PX)));

const rowCount = (count: number, hasSlot: boolean, w: number, columns: number): number =>
  Math.ceil((count + (hasSlot ? slotSpan(w, columns) : 0)) / columns);

/** Returns the least height of a grid, including a gap above it. */
export const minGridPx = (count: number, hasSlot: boolean, w: number, frame: Frame): number =>
  rowCount(count, hasSlot, w, maxColumns(w, frame)) * (MIN_ROW_PX + GAP_PX);

/**
 * Returns as many of `count` cells as fit in `area`, with as few columns as possible. The button
 * takes the rest of the last row, unless that would leave no cell.
 */
export function layoutGrid(
  count: number,
  wantsSlot: boolean,
  area: Rect,
  frame: Frame,
): { readonly cells: readonly Rect[]; readonly slot: Rect | null } {
  const maxRows = Math.max(1, fitCount(area.h, MIN_ROW_PX));
  const rowsWith = (columns: number) => rowCount(count, wantsSlot, area.w, columns);
  let columns = 1;
  while (rowsWith(columns) > maxRows && columns < maxColumns(area.w, frame)) columns++;
  const rows = Math.min(maxRows, rowsWith(columns));
  const shown = Math.min(count, rows * columns - (wantsSlot ? slotSpan(area.w, columns) : 0));
  if (wantsSlot && count > 0 && shown < 1) return layoutGrid(count, false, area, frame);
  const cardRows = Math.ceil(shown / columns);
  const totalPx = area.h + GAP_PX;
  const slotPx =
    rows > cardRows ? Math.min(slotHeightPx(count, frame), Math.floor(totalPx / rows)) : 0;
  const w = Math.floor((area.w + GAP_PX) / columns);
  const h = Math.min(MAX_ROW_PX, Math.floor((totalPx - slotPx) / Math.max(1, cardRows)));
  const cellAt = (k: number): Rect =>
    rect(area.x + (k % columns) * w, area.y + Math.floor(k / columns) * h, w - GAP_PX, h - GAP_PX);
  const next = cellAt(slotPx > 0 ? cardRows * columns : shown);
  return {
    cells: Array.from({ length: shown }, (_, k) => cellAt(k)),
    slot: wantsSlot ? { ...next, w: right(area) - next.x, h: (slotPx || h) - GAP_PX } : null,
  };
}

/** A lower or narrower card is laid out by `placeChip`. */
export const MIN_CARD = { w: 110, h: 72 };

const ID_PX = 26;
const LINE_PX = 16;
const PAGE_PX = { icon: 9, min: 46, max: 62 };
/** From this width, the note stands beside the page instead of under it. */
const WIDE_PX = 200;

/** Returns the page in a line of its own under the name, and the note beside it or under it. */
function underName(box: Rect, x: number) {
  const [y, end] = [box.y + 21, right(box) - 6];
  if (box.w >= WIDE_PX) {
    const page = rect(x, y, PAGE_PX.max + 8, Math.min(40, bottom(box) - y - 4));
    const noteX = right(page) + 8;
    return { page, note: rect(noteX, y + (page.h - LINE_PX) / 2, end - noteX, LINE_PX) };
  }
  const note = rect(x, bottom(box) - LINE_PX - 2, end - x, LINE_PX);
  return { page: rect(x, y, Math.min(PAGE_PX.max, end - x + 2), note.y - y - 1), note };
}

/** Returns the page in the name's line, which is only an icon if its word does not fit. */
function besideName(box: Rect, line: Rect, hasNoteLine: boolean, isWordMinor: boolean) {
  const freePx = line.w - ID_PX;
  const w =
    freePx >= PAGE_PX.min && !isWordMinor ? Math.min(freePx - 2, PAGE_PX.max) : PAGE_PX.icon;
  const h = w === PAGE_PX.icon ? 12 : Math.min(line.h - 4, 24);
  const x = Math.min(line.x + ID_PX + 2, right(line) - w);
  const page = rect(x, line.y + (line.h - h) / 2, w, h);
  const note = hasNoteLine
    ? rect(line.x, bottom(box) - LINE_PX - 1, right(box) - line.x - 5, LINE_PX)
    : rect(
        right(page) + 7,
        line.y + (line.h - LINE_PX) / 2,
        right(line) - right(page) - 9,
        LINE_PX,
      );
  return { page, note };
}

/** By the card's least width: the size of its name, and the space for its icon. */
const TINY = { minW: 0, namePx: 12, iconPx: 0 };
const SIZES = [
  { minW: 70, namePx: 13, iconPx: 23 },
  { minW: 50, namePx: 12, iconPx: 17 },
];

function linesOf({ w, h }: Rect, hasValues: boolean) {
  const isWide = w >= WIDE_PX;
  return {
    hasPageLine: hasValues && w >= 50 && h >= (isWide ? 42 : 56),
    hasNoteLine: h >= 36 && !(isWide && hasValues),
  };
}

/** Lays out a small replica: its name and one icon, its page, and a note if there is space. */
export function placeChip(
  id: string,
  box: Rect,
  { hasValues, wiredIds }: ClusterShape,
): InstancePlace {
  const x = box.x + clamp(Math.floor(box.w / 16), 2, 7);
  const { namePx, iconPx } = SIZES.find(({ minW }) => box.w >= minW) ?? TINY;
  const { hasPageLine, hasNoteLine } = linesOf(box, hasValues);
  const end = right(box) - Math.max(2, iconPx);
  const line = rect(x, box.y, end - x, hasPageLine || hasNoteLine ? 22 : box.h);
  // Among tiles, a replica seldom has the row's page, so its figures matter more than the word.
  const isWordMinor = !hasValues || (!!wiredIds && !hasNoteLine && box.w < WIDE_PX);
  const { page, note } = hasPageLine
    ? underName(box, x)
    : besideName(box, line, hasNoteLine, isWordMinor);
  const hasOwnLine = hasValues ? hasPageLine : hasNoteLine;
  return {
    id,
    kind: 'instance',
    box,
    isOpen: false,
    name: hasOwnLine ? line : { ...line, w: page.x - x },
    namePx,
    note: note.w < ID_PX ? null : note,
    power: iconPx > 0 ? { x: right(box) - iconPx / 2 - 1, y: line.y + line.h / 2 } : null,
    magnifier: null,
    pages: null,
    count: null,
    ...(hasValues && { value: { page, text: null } }),
  };
}
