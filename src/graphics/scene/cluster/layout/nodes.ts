import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import { thinRowPx } from './frame.ts';
import type { ClusterShape, Frame, LogColumns, NodePlace, ZoneShape } from './types.ts';

const MAX_ROW_PX = 92;
/** A shorter row has its note beside its name. */
const TWO_LINE_ROW_PX = 42;
/** On a phone, a taller row has its name above its log. */
export const stackedRowPx = ({ hasValues }: ClusterShape): number => (hasValues ? 32 : 46);
const MIN_ICON_ROW_PX = 14;
const MAX_COLUMNS = 11;
/** A log that shows every record has this many more columns, for the record with a value. */
export const WHOLE_LOG_EXTRA_COLUMNS = 2;
/** The width of a page that shows a value. */
const VALUE_PAGE_PX = { narrow: 54, wide: 92 };
const PAGE_GAP_PX = 5;
/** The gap before a page in memory holds the line between disk and memory. */
export const MEMORY_GAP_PX = 16;
/** Memory gets a column only if this much is left for the log. */
const MIN_LOG_PX = 160;
/** The height of the lane in a row of at least `rowPx`. Only the first has space for a word. */
const LANES = [
  { rowPx: 58, px: 20 },
  { rowPx: 44, px: 11 },
] as const;
export const hasWordLane = ({ lane }: Pick<NodePlace, 'lane'>): boolean => lane?.h === LANES[0].px;
/** On a phone, a page that shows a value stands beside a name with its power icon below. */
const STACKED_NAME_PX = 30;
const MENU_PX = 34;
/** On a phone, a one-line row has its name in this width, and its magnifier in the other. */
const [NARROW_NAME_PX, NARROW_MAGNIFIER_PX] = [52, 24];

/** Returns the padding around a zone's rows, and the gap between them. */
function rowSpacing(
  pitchPx: number,
  isNarrow: boolean,
  hasOpened: boolean,
): readonly [number, number] {
  if (pitchPx < (isNarrow && !hasOpened ? 42 : 24)) return [2, 2];
  if (hasOpened || pitchPx < 56) return [5, 3];
  return isNarrow ? [7, 6] : [10, 8];
}

/**
 * Returns the bounds of a zone's rows. On a phone, an opened node takes the
 * whole width, and so starts at least `headPx` below the top of the band.
 */
export function layoutRows(
  zone: ZoneShape,
  band: Rect,
  frame: Frame,
  openedId: string | null,
  headPx: number,
): readonly Rect[] {
  const { nodeX, nodeW, isNarrow, instanceX } = frame;
  const count = zone.nodes.length;
  const openedAt = zone.nodes.indexOf(openedId ?? '');
  const [pad, gap] = rowSpacing(band.h / count, isNarrow, openedAt >= 0);
  const spacePx = band.h - 2 * pad - gap * (count - 1);
  if (openedAt < 0) {
    const h = Math.min(MAX_ROW_PX, Math.floor(spacePx / count));
    const top = band.y + pad + Math.round((spacePx - h * count) / 2);
    return Array.from({ length: count }, (_, k) => rect(nodeX, top + k * (h + gap), nodeW, h));
  }
  const thinPx = Math.min(thinRowPx(frame), Math.floor((spacePx * 0.35) / Math.max(1, count - 1)));
  const pitch = thinPx + gap;
  const top = band.y + Math.max(pad + openedAt * pitch, isNarrow ? headPx : 0);
  const end = bottom(band) - pad - (count - 1 - openedAt) * pitch;
  const x = isNarrow ? instanceX : nodeX;
  return Array.from({ length: count }, (_, k) => {
    if (k === openedAt) return rect(x, top, nodeX + nodeW - x, end - top);
    const y = k < openedAt ? top - (openedAt - k) * pitch : end + gap + (k - openedAt - 1) * pitch;
    return rect(nodeX, y, nodeW, thinPx);
  });
}

/** Returns the width that a phone's one-line row gives to its segments. */
function narrowSegmentsPx({ segmentCount }: ClusterShape, nodeW: number): number {
  const freePx = nodeW - NARROW_NAME_PX - NARROW_MAGNIFIER_PX;
  return segmentCount * 18 < freePx / 2 ? segmentCount * 18 : 0;
}

const hasValuePages = ({ hasValues, disk }: ClusterShape): boolean => hasValues && disk === 'pages';

/** Returns the width of the pages' column, or 0 if a row has no space for it. */
function pagePx(shape: ClusterShape, { isNarrow, nodeW }: Frame, isStacked: boolean): number {
  if (shape.disk !== 'pages') return 0;
  if (!shape.hasValues) return isNarrow ? (isStacked ? 18 : 0) : 40;
  const { narrow, wide } = VALUE_PAGE_PX;
  if (!isNarrow) return clamp(Math.round(nodeW * 0.14), narrow, wide);
  const isSubject = shape.zones.some(({ nodes }) =>
    nodes.some((id) => shape.pageSubjects.includes(id)),
  );
  return isStacked || nodeW >= 200 || isSubject ? narrow : 0;
}

/** From 116 px, two segments have space to spell out “group”. */
const minSegmentsPx = ({ disk }: ClusterShape, nodeW: number): number =>
  disk !== 'segments' ? 0 : nodeW < 480 ? 98 : nodeW < 620 ? 116 : 144;

/** Two segments have space to spell out “group”. */
function segmentPx({ segmentCount }: ClusterShape, isNarrow: boolean): number {
  return segmentCount > 2 || isNarrow ? 42 : 62;
}

function wideNamePx(shape: ClusterShape, nodeW: number, rowPx: number): number {
  // A note that stands in the lane needs no width beside the page.
  if (hasValuePages(shape) && rowPx >= LANES[0].rowPx) return 88;
  const share = shape.segmentCount > 0 ? 0.26 : 0.22;
  return clamp(Math.round(nodeW * share), nodeW < 420 ? 104 : 124, 136);
}

function narrowMargins(shape: ClusterShape, frame: Frame, isStacked: boolean) {
  const { nodeW } = frame;
  const segmentsPx = Math.min(shape.segmentCount * segmentPx(shape, true), nodeW * 0.58);
  if (isStacked && hasValuePages(shape)) return [STACKED_NAME_PX, 1];
  // The labels of two lines near the end of the log need this margin.
  const pagesPx = shape.disk === 'pages' ? 26 : 6;
  if (isStacked) return [6, shape.disk === 'segments' ? Math.max(32, segmentsPx + 5) : pagesPx];
  const after = NARROW_MAGNIFIER_PX + narrowSegmentsPx(shape, nodeW);
  return [nodeW - after - pagePx(shape, frame, false) < 234 ? NARROW_NAME_PX : 112, after];
}

/** Returns the width for a row's name, and the width at its end for segments and the magnifier. */
function margins(shape: ClusterShape, frame: Frame, isStacked: boolean, rowPx: number) {
  const { isNarrow, nodeW } = frame;
  if (shape.isLogOnly) return [isNarrow ? 80 : nodeW < 1_000 ? 124 : 220, 8];
  if (isNarrow) return narrowMargins(shape, frame, isStacked);
  const segmentsPx = Math.min(
    shape.segmentCount * segmentPx(shape, false),
    nodeW * 0.44,
    nodeW - 240,
  );
  const diskPx = Math.max(minSegmentsPx(shape, nodeW), segmentsPx);
  return [wideNamePx(shape, nodeW, rowPx), hasValuePages(shape) ? MENU_PX : diskPx + 44];
}

/** Divides a row from left to right: the old page, its redo log, and the page in memory. */
function splitRow(shape: ClusterShape, frame: Frame, isStacked: boolean, rowPx: number) {
  const { nodeX, nodeW, isNarrow } = frame;
  const [before = 0, after = 0] = margins(shape, frame, isStacked, rowPx);
  const page = { x: nodeX + before, w: pagePx(shape, frame, isStacked) };
  const left = page.x + (page.w && page.w + PAGE_GAP_PX);
  const memory = { x: nodeX + nodeW - after - page.w, w: page.w };
  const hasMemory =
    hasValuePages(shape) && !isNarrow && memory.x - MEMORY_GAP_PX - left >= MIN_LOG_PX;
  // An opened node lines its log up with the others, and keeps a page with its rows on either side.
  const hasOpenedNode = shape.zones.some(({ nodes }) => nodes.includes(shape.openedId ?? ''));
  const openedPx = hasOpenedNode && !isNarrow ? Math.min(208, nodeW * 0.31) : 0;
  const usedPx = after + (hasMemory ? memory.w + MEMORY_GAP_PX : 0);
  return {
    left,
    right: nodeX + nodeW - Math.max(usedPx, openedPx),
    ...(page.w > 0 && { page }),
    ...(hasMemory && { memory }),
  };
}

export function layoutColumns(
  shape: ClusterShape,
  frame: Frame,
  isStacked: boolean,
  rowPx: number,
): LogColumns {
  const row = splitRow(shape, frame, isStacked, rowPx);
  const { left, right: end } = row;
  const [extra, narrowPx] = shape.hasValues ? [WHOLE_LOG_EXTRA_COLUMNS, 12] : [0, 19];
  const minPitch = Math.min(
    clamp(rowPx * 0.6, 15, hasValuePages(shape) ? 18 : 24),
    frame.isNarrow ? narrowPx : Infinity,
  );
  const fitting = clamp(Math.floor((end - left) / minPitch - 0.5), 3, MAX_COLUMNS + extra);
  const count = shape.columnCount === null ? fitting : shape.columnCount + extra;
  // Half a column stays free on the right, for a line after the last record.
  const pitch = (end - left) / (count + 0.5);
  return { ...row, firstX: left + pitch / 2, pitch, count };
}

/** Places the header of an opened machine. */
export function placeOpenHeader({ x, y, w, h }: Rect, nameW: number) {
  const headerPx = h < 170 ? 24 : 36;
  const middle = y + headerPx / 2 + 1;
  return {
    isOpen: true,
    name: rect(x + 14, y + 1, nameW, headerPx),
    namePx: headerPx < 30 ? 14 : 19,
    note: rect(x + nameW + 48, y + 1, Math.min(150, w - nameW - 92), headerPx),
    power: { x: x + nameW + 28, y: middle },
    magnifier: { x: x + w - 22, y: middle },
  };
}

const placeStackedLabels = ({ x, y, w }: Rect) => ({
  name: rect(x + 9, y + 4, 27, 22),
  namePx: 15,
  power: { x: x + 42, y: y + 15 },
  note: rect(x + 53, y + 4, w - 53 - 30, 22),
  magnifier: { x: x + w - 17, y: y + 15 },
});

/** The name sits above the middle, so that it need not move when a note appears under it. */
const placeTallLabels = ({ x, y, h }: Rect, logLeft: number) => ({
  name: rect(x + 14, y + h / 2 - 18, 44, 22),
  namePx: h < 56 ? 17 : 20,
  power: { x: x + 70, y: y + h / 2 - 7 },
  note: rect(x + 14, y + h / 2 + 4, logLeft - x - 14, 16),
});

const placeThinLabels = ({ x, y, h }: Rect, logLeft: number) => ({
  name: rect(x + 8, y + h / 2 - 11, 28, 22),
  namePx: h < 20 ? 12 : 14,
  power: h < MIN_ICON_ROW_PX ? null : { x: x + 44, y: y + h / 2 },
  note: logLeft - x < 86 ? null : rect(x + 55, y + h / 2 - 8, logLeft - x - 55, 16),
});

/** Places the pages before the log, or the segments after it. On a phone, there may be no space. */
function placeDisk(box: Rect, { disk }: ClusterShape, columns: LogColumns, { isNarrow }: Frame) {
  const [y, h] = [box.y + 3, box.h - 6];
  if (disk !== 'segments') return columns.page ? { ...columns.page, y, h } : null;
  const [before, after] = isNarrow ? [2, NARROW_MAGNIFIER_PX] : [8, 42];
  const w = right(box) - after - before - columns.right;
  return w > 0 ? rect(columns.right + before, y, w, h) : null;
}

/** The pages and the log stand above the lane, so that nothing in it touches them. */
function placeValuePages(box: Rect, { page, memory }: LogColumns) {
  if (!page || box.h < 13) return null;
  const lanePx = LANES.find(({ rowPx }) => box.h >= rowPx)?.px ?? 0;
  const spacePx = box.h - (lanePx ? lanePx + 2 : 0);
  const h = clamp(spacePx - (lanePx ? 4 : 6), 14, 58);
  const y = box.y + (spacePx - h) / 2 + (lanePx ? 2 : 0);
  return {
    disk: { ...page, y, h },
    valuePage: { ...page, y, h },
    logY: y + h / 2,
    ...(memory && { memory: { ...memory, y, h } }),
    ...(lanePx > 0 && { lane: rect(box.x, bottom(box) - lanePx - 1, box.w, lanePx) }),
  };
}

/** On a phone, the note stands above the log. A page with a value takes the height of both. */
function placeStacked(box: Rect, recordH: number, shape: ClusterShape, columns: LogColumns) {
  const { x, y, h } = box;
  const pages = hasValuePages(shape) && placeValuePages(box, columns);
  if (pages)
    return {
      ...pages,
      name: rect(x + 6, y + 1, 24, 18),
      namePx: 15,
      power: { x: x + 16, y: y + Math.min(29, h - 8) },
      note: rect(columns.left, y + 1, right(box) - columns.left - NARROW_MAGNIFIER_PX + 2, 14),
      // The log runs to the row's end, so the icon is level with the note.
      magnifier: { x: right(box) - NARROW_MAGNIFIER_PX / 2, y: y + 9 },
      logY: Math.round(Math.max(pages.logY, bottom(pages.valuePage) - recordH / 2)),
    };
  const logY = Math.round(bottom(box) - h * 0.28);
  const labels = placeStackedLabels({ ...box, y: y - clamp((52 - h) / 3, 0, 6) });
  const span = columns.page ?? { x: columns.right + 2, w: right(box) - columns.right - 5 };
  const disk = { ...span, y: logY - recordH / 2 - 1, h: recordH + 2 };
  return { ...labels, logY, disk: shape.disk === 'nothing' ? null : disk };
}

/** With a lane for words, the name is level with the log, and the note stands in the lane. */
function placeLabels(
  box: Rect,
  { page, left }: LogColumns,
  pages: ReturnType<typeof placeValuePages>,
) {
  const endX = page?.x ?? left;
  if (pages?.lane && hasWordLane(pages)) {
    const note = rect(box.x + 14, pages.lane.y + 1, left - box.x - 14, 16);
    const { name, power, namePx } = placeTallLabels(box, endX);
    const y = pages.logY;
    return { name: { ...name, y: y - 11 }, namePx, power: { x: power.x - 4, y }, note };
  }
  const isTall = box.h >= TWO_LINE_ROW_PX && endX - box.x > 60;
  return (isTall ? placeTallLabels : placeThinLabels)(box, endX);
}

export function placeNode(
  id: string,
  box: Rect,
  shape: ClusterShape,
  frame: Frame,
  columns: LogColumns,
  isStacked: boolean,
): NodePlace {
  const { y, h } = box;
  const recordH = Math.round(
    isStacked
      ? Math.min(22, h * 0.36)
      : clamp(h * 0.4, Math.min(h - 5, 13), shape.hasValues ? 26 : 34),
  );
  const record = { w: Math.round(Math.min(columns.pitch * 0.7, recordH * 0.7, 19)), h: recordH };
  const base = { id, kind: 'node', box, record, isOpen: false, logY: y + h / 2 } as const;
  if (id === shape.openedId) return { ...base, ...placeOpenHeader(box, 34), disk: null };
  if (isStacked) return { ...base, ...placeStacked(box, recordH, shape, columns) };
  const pages = hasValuePages(shape) ? placeValuePages(box, columns) : null;
  const insetPx = frame.isNarrow ? 12 : pages ? MENU_PX / 2 + 1 : 22;
  return {
    ...base,
    ...placeLabels(box, columns, pages),
    magnifier: h < MIN_ICON_ROW_PX ? null : { x: right(box) - insetPx, y: y + h / 2 },
    disk: placeDisk(box, shape, columns, frame),
    ...pages,
  };
}
