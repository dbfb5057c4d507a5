import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import { HEXAGON_ASPECT } from '../../drawing/hexagon.ts';
import { placeOpenHeader } from './nodes.ts';
import type { ClusterShape, Frame, InstancePlace, ZonePlace } from './types.ts';

const MAX_WRITER_PX = 156;
const MAX_REPLICA_PX = 100;
/** The count is at least as wide as the word “replies”. */
const MIN_COUNT_PX = 50;
const MIN_CHIP = { w: 44, h: 20 };
/** On a phone, a writer this high has its page and its count under its name. */
const MIN_STACKED_WRITER_PX = 52;
const GAP_PX = 5;
/** The width of the writer's name and both of its icons. */
const WRITER_TEXT_PX = 110;
/** A narrower writer has no space for its icons beside a count with a number. */
const MIN_CROWDED_WRITER_PX = 170;
/** From this height, the count holds its own unit, and may extend above and below the card. */
const MIN_OVERHANGING_PX = 106;

/** The width of the lane beside the replicas, in which the writer's redo stream runs. */
export const streamLanePx = ({ isNarrow }: Frame): number => (isNarrow ? 12 : 40);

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
  isAlone: boolean,
  { hasValues, disk }: ClusterShape,
): InstancePlace {
  // Under a wider card, the redo stream's label would be in the way of a longer overhang.
  const maxOverhangPx = box.w < 280 ? 23 : 18;
  const mayOverhang = isAlone && !isNarrow && box.h + 2 * maxOverhangPx >= MIN_OVERHANGING_PX;
  const overhangPx = mayOverhang ? clamp((MIN_OVERHANGING_PX - box.h) / 2, 13, maxOverhangPx) : -2;
  const base = { id, kind: 'instance', box } as const;
  if (isNarrow && box.h >= (hasValues ? MIN_STACKED_WRITER_PX : 84)) {
    const text = placeText(box, box.w, 15);
    const count = rect(box.x + 4, box.y + 27, box.w - 8, box.h - 30);
    return { ...base, ...text, note: null, pages: null, count };
  }
  const maxW = Math.max(MIN_COUNT_PX, Math.min(box.w * 0.5, box.w - WRITER_TEXT_PX));
  // In a picture about pages, a larger count would outweigh them.
  const maxH =
    hasValues && disk === 'pages' ? clamp(box.h - 12, MIN_OVERHANGING_PX, 128) : Infinity;
  const largest = Math.min(box.h + 2 * overhangPx, maxW / HEXAGON_ASPECT, maxH);
  // A hexagon may extend beyond the card only if its unit, such as “acks”, fits inside it. A
  // smaller one has the unit under or beside it.
  const h = largest >= MIN_OVERHANGING_PX ? largest : box.h - 6;
  const w = Math.min(
    maxW,
    Math.max(h * HEXAGON_ASPECT, box.w < 180 ? MIN_COUNT_PX : MIN_OVERHANGING_PX),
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

function placeCard(
  id: string,
  box: Rect,
  shape: ClusterShape,
  frame: Frame,
  isAlone: boolean,
): InstancePlace {
  const base = { id, kind: 'instance', box } as const;
  const isWriter = id === shape.writerId;
  if (id === shape.openedId) return placeOpened(id, box, isWriter);
  const keepsCountSpace = isWriter && (shape.hasCount || !isCramped(box, shape, frame));
  if (keepsCountSpace && isCrowded(box, shape, frame)) {
    const count = rect(right(box) - 22, box.y + 2, 20, box.h - 4);
    return { ...base, ...placeText(box, box.w - 20, 15), pages: null, count };
  }
  if (keepsCountSpace) return placeWriter(id, box, frame, isAlone, shape);
  const text = placeText(
    box,
    box.w,
    box.w < 260 ? 15 : 17,
    MIN_NAME_PX.perIdCharacter * Math.max(2, id.length),
  );
  return { ...base, ...text, pages: placePages(box, text.note, false), count: null };
}

/** Returns a grid of as many of `count` cells as fit in `area`, with as few columns as possible. */
function gridCells(count: number, area: Rect): readonly Rect[] {
  const maxRows = Math.floor((area.h + GAP_PX) / (MIN_CHIP.h + GAP_PX));
  const maxColumns = Math.max(1, Math.floor((area.w + GAP_PX) / (MIN_CHIP.w + GAP_PX)));
  if (count === 0 || maxRows < 1) return [];
  const columns = Math.min(maxColumns, Math.ceil(count / maxRows));
  const rows = Math.min(maxRows, Math.ceil(count / columns));
  const w = Math.floor((area.w + GAP_PX) / columns);
  const h = Math.min(MAX_REPLICA_PX + GAP_PX, Math.floor((area.h + GAP_PX) / rows));
  return Array.from({ length: Math.min(count, rows * columns) }, (_, k) =>
    rect(area.x + (k % columns) * w, area.y + Math.floor(k / columns) * h, w - GAP_PX, h - GAP_PX),
  );
}

/**
 * Places a zone's only instance. Its size does not depend on its role, so that a promotion moves
 * nothing. Only the redo stream to a third instance needs a lane beside the card.
 */
export function placeLoneInstance(
  id: string,
  area: Rect,
  shape: ClusterShape,
  frame: Frame,
): InstancePlace {
  const hasLane =
    id !== shape.writerId && shape.zones.flatMap(({ instances }) => instances).length > 2;
  const w = area.w - (hasLane ? streamLanePx(frame) : 0);
  const h = Math.floor(clamp(area.h, MIN_CHIP.h, MAX_WRITER_PX));
  return placeCard(id, { ...area, w, h }, shape, frame, true);
}

/**
 * Places a zone's instances in `area`. An opened instance, or else the writer, comes first and is
 * the largest. `openedBox` is the place of an opened instance that takes a phone's whole width.
 */
export function layoutInstances(
  ids: readonly string[],
  area: Rect,
  shape: ClusterShape,
  frame: Frame,
  openedBox: Rect | null,
): { readonly places: readonly InstancePlace[]; readonly overflow: ZonePlace['overflow'] } {
  const { openedId, writerId, pinnedId } = shape;
  const leadId = [openedId, writerId].find((id) => ids.includes(id ?? ''));
  const others = ids.filter((id) => id !== leadId);
  const othersPx = Math.min(others.length * 34, Math.max(MIN_CHIP.h + GAP_PX, area.h * 0.42));
  const maxPx = leadId === openedId ? Infinity : MAX_WRITER_PX;
  const isBeside =
    !openedBox && leadId !== undefined && others.length > 0 && area.h < 2 * MIN_CHIP.h + GAP_PX;
  const leadBox = isBeside
    ? { ...area, w: area.w - 34 }
    : (openedBox ?? { ...area, h: Math.floor(Math.min(maxPx, area.h - othersPx)) });
  const top = leadId && !openedBox ? bottom(leadBox) + GAP_PX : area.y;
  const cells = isBeside
    ? [rect(right(leadBox) + 3, area.y, 31, area.h)]
    : gridCells(
        others.length,
        rect(area.x, top, area.w - streamLanePx(frame), Math.max(MIN_CHIP.h, bottom(area) - top)),
      );
  const isPriority = (id: string): number => Number(id === pinnedId || id === writerId);
  const hidden =
    cells.length < others.length
      ? others.toSorted((a, b) => isPriority(b) - isPriority(a)).slice(cells.length - 1)
      : [];
  const shown = others.filter((id) => !hidden.includes(id));
  const lastCell = cells.at(-1);
  return {
    places: [
      ...(leadId ? [placeCard(leadId, leadBox, shape, frame, others.length === 0)] : []),
      ...shown.flatMap((id, k) => (cells[k] ? placeCard(id, cells[k], shape, frame, false) : [])),
    ],
    overflow: lastCell && hidden.length > 0 ? { box: lastCell, ids: hidden } : null,
  };
}
