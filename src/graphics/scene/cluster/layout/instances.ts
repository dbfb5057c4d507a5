import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import { HEXAGON_ASPECT } from '../../drawing/hexagon.ts';
import { hasManyInstances } from './frame.ts';
import { placeOpenHeader } from './nodes.ts';
import {
  GAP_PX,
  layoutGrid,
  MIN_CARD,
  MIN_ROW_PX,
  minGridPx,
  placeChip,
  slotHeightPx,
} from './replica-grid.ts';
import type { ClusterShape, Frame, InstancePlace, ZonePlace, ZoneShape } from './types.ts';
import { withContents } from './value-page.ts';

const MAX_WRITER_PX = 156;
/** The count is at least as wide as the word “replies”. */
const MIN_COUNT_PX = 50;
/** On a phone, a writer this high has its page and its count under its name. */
const MIN_STACKED_WRITER_PX = 52;
/** The writer gives up height to its zone's replicas: readily down to `usual`, and at most to `min`. */
const WRITER_PX = {
  narrow: { usual: MIN_STACKED_WRITER_PX, min: 24 },
  wide: { usual: 64, min: 52 },
};
/** A replica this high, with its gap, has a line for its page. */
const USUAL_REPLICA_PX = 48;
/** The width of the writer's name and both of its icons. */
const WRITER_TEXT_PX = 110;
/** A narrower writer has no space for its icons beside a count with a number. */
const MIN_CROWDED_WRITER_PX = 170;
/** From this height, the count holds its own unit. */
const MIN_LARGE_COUNT_PX = 106;

const TEXT_METRICS = {
  roomy: { pad: 14, iconPx: 32, namePx: 21, linePx: 13 },
  tight: { pad: 7, iconPx: 22, namePx: 15, linePx: 8 },
};

/** The width that a word such as "Writer", or an ID such as "R12", keeps before any icon gets space. */
const MIN_NAME_PX = { word: 46, perIdCharacter: 9 };

/** Puts the name, the power icon and the magnifier on one line, and the note under them. */
function placeText(box: Rect, textW: number, maxNamePx: number, nameW = MIN_NAME_PX.word) {
  const { x, y, h } = box;
  const { pad, iconPx, namePx, linePx } = TEXT_METRICS[textW >= 150 && h >= 64 ? 'roomy' : 'tight'];
  const lineY = h >= 40 ? y + clamp(h * 0.18, 12, linePx + 8) : y + h / 2;
  const iconCount = clamp(Math.floor((textW - pad - nameW - 4) / iconPx), 0, 2);
  const iconAt = (k: number) => ({ x: x + textW - 4 - (k + 0.5) * iconPx, y: lineY });
  return {
    isOpen: false,
    name: rect(x + pad, lineY - 11, textW - pad - 4 - iconCount * iconPx, 22),
    namePx: Math.min(maxNamePx, h < 30 ? 13 : namePx),
    note: h >= 40 ? rect(x + pad, lineY + linePx, textW - pad - 4, 16) : null,
    power: iconCount > 0 ? iconAt(iconCount - 1) : null,
    magnifier: iconCount > 1 ? iconAt(0) : null,
  };
}

function placePages(box: Rect, note: Rect | null, hasLabel: boolean): Rect | null {
  if (!note) return null;
  const end = bottom(box) - (hasLabel ? 24 : 7);
  const h = Math.min(32, end - bottom(note) - 5);
  return h < 20 ? null : rect(note.x, end - h, note.w, h);
}

function placeWriter(
  id: string,
  box: Rect,
  { isNarrow }: Frame,
  { hasValues, disk }: ClusterShape,
): InstancePlace {
  const base = { id, kind: 'instance', box } as const;
  if (isNarrow && box.h >= (hasValues ? MIN_STACKED_WRITER_PX : 84)) {
    const text = placeText(box, box.w, 15);
    const count = rect(box.x + 4, box.y + 27, box.w - 8, box.h - 30);
    return { ...base, ...text, note: null, pages: null, count };
  }
  const maxW = Math.max(MIN_COUNT_PX, Math.min(box.w * 0.5, box.w - WRITER_TEXT_PX));
  // In a picture about pages, a larger count would outweigh them.
  const maxH =
    hasValues && disk === 'pages' ? clamp(box.h - 12, MIN_LARGE_COUNT_PX, 128) : Infinity;
  const largest = Math.min(box.h - 4, maxW / HEXAGON_ASPECT, maxH);
  // A hexagon that is too small to hold its unit, such as “acks”, has it under or beside it.
  const h = largest >= MIN_LARGE_COUNT_PX ? largest : box.h - 6;
  const w = Math.min(
    maxW,
    Math.max(h * HEXAGON_ASPECT, box.w < 180 ? MIN_COUNT_PX : MIN_LARGE_COUNT_PX),
  );
  const count = rect(right(box) - w - (isNarrow ? 2 : 8), box.y + (box.h - h) / 2, w, h);
  const text = placeText(box, count.x - box.x, 21);
  return { ...base, ...text, pages: placePages(box, text.note, true), count };
}

/** On a phone, while another machine is open, the writer's icons matter more than its number. */
const isCrowded = ({ w, h }: Rect, { openedId }: ClusterShape, { isNarrow }: Frame): boolean =>
  isNarrow && openedId !== null && w < MIN_CROWDED_WRITER_PX && h < 84;

/** Such a writer needs the space of a hidden count for its name and its icons. */
const isCramped = ({ h }: Rect, { openedId }: ClusterShape, { isNarrow }: Frame): boolean =>
  openedId !== null || (isNarrow && h < MIN_STACKED_WRITER_PX);

function placeOpened(id: string, box: Rect, isWriter: boolean): InstancePlace {
  const header = placeOpenHeader(box, isWriter && id === 'W' ? 66 : Math.min(150, box.w * 0.36));
  const size = clamp(box.h * 0.36, 44, 124);
  const count = isWriter ? rect(right(box) - 132, bottom(header.name), 124, size) : null;
  return { id, kind: 'instance', box, ...header, pages: null, count };
}

function placeBareCard(id: string, box: Rect, shape: ClusterShape, frame: Frame): InstancePlace {
  const base = { id, kind: 'instance', box } as const;
  const isWriter = id === shape.writerId;
  if (id === shape.openedId) return placeOpened(id, box, isWriter);
  const keepsCountSpace = isWriter && (shape.hasCount || !isCramped(box, shape, frame));
  if (keepsCountSpace && isCrowded(box, shape, frame)) {
    const count = rect(right(box) - 22, box.y + 2, 20, box.h - 4);
    return { ...base, ...placeText(box, box.w - 20, 15), pages: null, count };
  }
  if (keepsCountSpace) return placeWriter(id, box, frame, shape);
  const text = placeText(
    box,
    box.w,
    box.w < 260 ? 15 : 17,
    MIN_NAME_PX.perIdCharacter * Math.max(2, id.length),
  );
  return { ...base, ...text, pages: placePages(box, text.note, false), count: null };
}

const placeCard = (id: string, box: Rect, shape: ClusterShape, frame: Frame): InstancePlace =>
  withContents(placeBareCard(id, box, shape, frame), shape);

const placeCell = (id: string, box: Rect, shape: ClusterShape, frame: Frame): InstancePlace =>
  id !== shape.writerId && (box.h < MIN_CARD.h || box.w < MIN_CARD.w)
    ? placeChip(id, box, shape)
    : placeCard(id, box, shape, frame);

const writerPx = ({ isNarrow }: Frame) => WRITER_PX[isNarrow ? 'narrow' : 'wide'];

/** Returns the least height of a zone's instances. It allows for the button, so that no band moves for it. */
export function minInstancesPx({ instances }: ZoneShape, shape: ClusterShape, frame: Frame) {
  const hasWriter = instances.includes(shape.writerId ?? '');
  const count = instances.length - Number(hasWriter);
  const gridPx = minGridPx(count, count < 5, frame.instanceW - frame.lanePx, frame);
  return gridPx + (hasWriter ? writerPx(frame).min : -GAP_PX);
}

/** Returns the height that the writer, or an opened instance, leaves to the rest of its zone. */
function gridPx(count: number, hasSlot: boolean, isOpened: boolean, area: Rect, frame: Frame) {
  if (isOpened) return Math.min(count * 34, Math.max(MIN_ROW_PX + GAP_PX, area.h * 0.42));
  const { usual, min } = writerPx(frame);
  const wantedPx = count * USUAL_REPLICA_PX + (hasSlot ? slotHeightPx(count, frame) : 0);
  const neededPx = minGridPx(count, hasSlot, area.w - frame.lanePx, frame);
  const maxPx = Math.max(MIN_ROW_PX + GAP_PX, area.h - min);
  return Math.min(maxPx, Math.max(neededPx, Math.min(wantedPx, area.h - usual)));
}

export interface ZoneInstances extends Pick<ZonePlace, 'overflow' | 'replicaSlot'> {
  readonly places: readonly InstancePlace[];
}

/**
 * Places a zone's only instance, or the button in a zone that has none. The size does not depend on
 * the role, so that a promotion moves nothing. Only the redo stream to a third instance needs a lane.
 */
function placeLone(
  id: string | undefined,
  area: Rect,
  shape: ClusterShape,
  frame: Frame,
): ZoneInstances {
  const hasLane = id !== shape.writerId && hasManyInstances(shape);
  const w = area.w - (hasLane ? frame.lanePx : 0);
  const box = { ...area, w, h: Math.floor(clamp(area.h, MIN_ROW_PX, MAX_WRITER_PX)) };
  return id
    ? {
        places: [(hasLane ? placeCell : placeCard)(id, box, shape, frame)],
        overflow: null,
        replicaSlot: null,
      }
    : { places: [], overflow: null, replicaSlot: area.h < MIN_ROW_PX ? null : box };
}

/** A zone that is too low for two rows has one cell beside its first instance. */
const sideBySide = (area: Rect) => ({
  leadBox: { ...area, w: area.w - 34 },
  cells: [rect(right(area) - 31, area.y, 31, area.h)],
  slot: null,
});

/** The pinned instance and the writer keep a cell, and the last cell counts the rest. */
function hiddenIds(ids: readonly string[], cellCount: number, shape: ClusterShape) {
  const isKept = (id: string): number => Number(id === shape.pinnedId || id === shape.writerId);
  return cellCount < ids.length
    ? ids.toSorted((a, b) => isKept(b) - isKept(a)).slice(cellCount - 1)
    : [];
}

/**
 * Places a zone's instances in `area`. An opened instance, or else the writer, comes first and is
 * the largest. `openedBox` is the place of an opened instance that takes a phone's whole width.
 */
export function layoutInstances(
  { az, instances: ids }: ZoneShape,
  area: Rect,
  shape: ClusterShape,
  frame: Frame,
  openedBox: Rect | null,
): ZoneInstances {
  const { openedId, writerId, offerAz } = shape;
  const leadId = [openedId, writerId].find((id) => ids.includes(id ?? ''));
  const [isOpened, isLow] = [leadId === openedId, area.h < 2 * MIN_ROW_PX + GAP_PX];
  const hasSlot = az === offerAz && !isOpened && !(leadId && isLow);
  if (!isOpened && ids.length + Number(hasSlot) === 1) return placeLone(ids[0], area, shape, frame);
  const others = ids.filter((id) => id !== leadId);
  const leadPx = Math.min(
    isOpened ? Infinity : MAX_WRITER_PX,
    area.h - gridPx(others.length, hasSlot, isOpened, area, frame),
  );
  const above = openedBox ?? { ...area, h: Math.floor(leadPx) };
  const top = leadId && !openedBox ? bottom(above) + GAP_PX : area.y;
  const grid = rect(area.x, top, area.w - frame.lanePx, Math.max(MIN_ROW_PX, bottom(area) - top));
  const isBeside = !openedBox && leadId !== undefined && others.length > 0 && isLow;
  const { leadBox, cells, slot } = isBeside
    ? sideBySide(area)
    : { leadBox: above, ...layoutGrid(others.length, hasSlot, grid, frame) };
  const hidden = hiddenIds(others, cells.length, shape);
  const shown = others.filter((id) => !hidden.includes(id));
  const lastCell = cells.at(-1);
  return {
    places: [
      ...ids.filter((id) => id === leadId).map((id) => placeCard(id, leadBox, shape, frame)),
      ...cells.flatMap((cell, k) => (shown[k] ? placeCell(shown[k], cell, shape, frame) : [])),
    ],
    overflow: lastCell && hidden.length > 0 ? { box: lastCell, ids: hidden } : null,
    replicaSlot: slot,
  };
}
