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
const VALUE_PAGE_PX = { narrow: 56, wide: 92 };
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

function narrowMargins(shape: ClusterShape, nodeW: number) {
  const isSubject = shape.zones.some(({ nodes }) =>
    nodes.some((id) => shape.pageSubjects.includes(id)),
  );
  const hasPage = hasValuePages(shape) && (nodeW >= 200 || isSubject);
  const after =
    NARROW_MAGNIFIER_PX + (hasPage ? VALUE_PAGE_PX.narrow + 2 : narrowSegmentsPx(shape, nodeW));
  return [nodeW - after < 234 ? NARROW_NAME_PX : 112, after];
}

function diskWidthPx({ disk, hasValues }: ClusterShape, nodeW: number): number {
  if (disk === 'nothing') return 0;
  // From 116 px, two segments have space to spell out “group”.
  if (disk === 'segments') return nodeW < 480 ? 98 : nodeW < 620 ? 116 : 144;
  if (!hasValues) return nodeW < 480 ? 44 : 56;
  return 6 + clamp(Math.round(nodeW * 0.19), VALUE_PAGE_PX.narrow, VALUE_PAGE_PX.wide);
}

/** Two segments have space to spell out “group”. */
function segmentPx({ segmentCount }: ClusterShape, isNarrow: boolean): number {
  return segmentCount > 2 || isNarrow ? 42 : 62;
}

/** Returns the width left of the logs, for names, and right of them, for pages and the magnifier. */
function margins(shape: ClusterShape, { isNarrow, nodeW }: Frame, isStacked: boolean) {
  const { disk, segmentCount } = shape;
  const segmentsPx = Math.min(
    segmentCount * segmentPx(shape, isNarrow),
    nodeW * (isNarrow ? 0.58 : 0.44),
    isNarrow ? Infinity : nodeW - 240,
  );
  if (isStacked && hasValuePages(shape)) return [6, VALUE_PAGE_PX.narrow + 2 + NARROW_MAGNIFIER_PX];
  if (isStacked) return [6, disk === 'nothing' ? 6 : Math.max(32, segmentsPx + 5)];
  if (isNarrow) return narrowMargins(shape, nodeW);
  return [
    clamp(Math.round(nodeW * (segmentCount > 0 ? 0.26 : 0.22)), nodeW < 420 ? 104 : 124, 136),
    Math.max(diskWidthPx(shape, nodeW), segmentsPx) + 44,
  ];
}

const logOnlyMargins = ({ isNarrow, nodeW }: Frame) => [
  isNarrow ? 80 : nodeW < 1_000 ? 124 : 220,
  8,
];

export function layoutColumns(
  shape: ClusterShape,
  frame: Frame,
  isStacked: boolean,
  rowPx: number,
): LogColumns {
  const [before = 0, after = 0] = shape.isLogOnly
    ? logOnlyMargins(frame)
    : margins(shape, frame, isStacked);
  // An opened node lines its log up with the others, and keeps a page with its rows right of it.
  const hasOpenedNode = shape.zones.some(({ nodes }) => nodes.includes(shape.openedId ?? ''));
  const openedPx = hasOpenedNode && !frame.isNarrow ? Math.min(172, frame.nodeW * 0.27) : 0;
  const [left, end] = [frame.nodeX + before, frame.nodeX + frame.nodeW - Math.max(after, openedPx)];
  const [extra, narrowPx] = shape.hasValues ? [WHOLE_LOG_EXTRA_COLUMNS, 12] : [0, 19];
  const minPitch = Math.min(
    clamp(rowPx * 0.6, 15, hasValuePages(shape) ? 18 : 24),
    frame.isNarrow ? narrowPx : Infinity,
  );
  const fitting = clamp(Math.floor((end - left) / minPitch - 0.5), 3, MAX_COLUMNS + extra);
  const count = shape.columnCount === null ? fitting : shape.columnCount + extra;
  // Half a column stays free on the right, for a line after the last record.
  const pitch = (end - left) / (count + 0.5);
  return { firstX: left + pitch / 2, pitch, count, left, right: end };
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

/** Places the pages or segments of a one-line row. On a phone, there may be no space for them. */
function placeDisk(box: Rect, columns: LogColumns, { isNarrow }: Frame): Rect | null {
  const [before, after] = isNarrow ? [2, NARROW_MAGNIFIER_PX] : [8, 42];
  const w = right(box) - after - before - columns.right;
  return w > 0 ? rect(columns.right + before, box.y + 3, w, box.h - 6) : null;
}

function placeValuePage(shape: ClusterShape, area: Rect | null) {
  if (!hasValuePages(shape) || !area || area.w < VALUE_PAGE_PX.narrow || area.h < 7) return {};
  const h = clamp(area.h > 44 ? area.h - 6 : area.h, 14, 62);
  const w = Math.min(VALUE_PAGE_PX.wide, area.w);
  return { valuePage: rect(area.x, area.y + (area.h - h) / 2, w, h) };
}

/** On a phone, the name stands above the log. A page with a value takes the height of both. */
function placeStacked(
  box: Rect,
  recordH: number,
  shape: ClusterShape,
  frame: Frame,
  columns: LogColumns,
) {
  const { y, h } = box;
  const logY = Math.round(bottom(box) - h * 0.28);
  const labels = placeStackedLabels({ ...box, y: y - clamp((52 - h) / 3, 0, 6) });
  if (!hasValuePages(shape)) {
    const w = right(box) - columns.right - 5;
    const disk = rect(columns.right + 2, logY - recordH / 2 - 1, w, recordH + 2);
    return { ...labels, logY, disk: shape.disk === 'nothing' ? null : disk };
  }
  const disk = placeDisk(box, columns, frame);
  const note = { ...labels.note, w: columns.right - labels.note.x };
  const magnifier = { x: right(box) - NARROW_MAGNIFIER_PX / 2, y: y + h / 2 };
  return { ...labels, note, magnifier, logY, disk, ...placeValuePage(shape, disk) };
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
  const record = { w: Math.round(Math.min(columns.pitch * 0.56, recordH * 0.7, 17)), h: recordH };
  const base = { id, kind: 'node', box, record, isOpen: false, logY: y + h / 2 } as const;
  if (id === shape.openedId) return { ...base, ...placeOpenHeader(box, 34), disk: null };
  if (isStacked) return { ...base, ...placeStacked(box, recordH, shape, frame, columns) };
  const disk = shape.disk === 'nothing' ? null : placeDisk(box, columns, frame);
  const isTall = h >= TWO_LINE_ROW_PX && columns.left - box.x > 60;
  const magnifier = { x: right(box) - (frame.isNarrow ? 12 : 22), y: y + h / 2 };
  return {
    ...base,
    ...(isTall ? placeTallLabels : placeThinLabels)(box, columns.left),
    magnifier: h < MIN_ICON_ROW_PX ? null : magnifier,
    disk,
    ...placeValuePage(shape, disk),
  };
}
