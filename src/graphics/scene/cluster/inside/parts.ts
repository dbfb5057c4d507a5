/** The parts that the insides of storage nodes and instances share. */

import type {
  PageImage,
  PageLine,
  PageRecord,
} from '../../../../analysis/cluster/interior-model.ts';
import type { Wordings } from '../../../../analysis/cluster/model.ts';
import { markRowId } from '../../../../text/word.ts';
import type { Point, Rect, StrokeStyle } from '../../drawing/display-list.ts';
import {
  ALIGN_SHARES,
  center,
  encloses,
  overlaps,
  rect,
  rectAround,
  right,
} from '../../drawing/geometry.ts';
import { type CustomIcon, drawIcon } from '../../drawing/icons.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { Micros } from '../../drawing/view-types.ts';
import { type CanvasFont, createCanvasFont } from '../../theme/fonts.ts';
import type { ClusterTarget, FrameDisplay } from '../display.ts';
import { pageOutline } from '../marks.ts';
import type { InteriorFrame } from './frame.ts';

export const SMALL_FONT = font(12);
export const STRONG_FONT = font(13, 650);
export const mono = (size: number, weight = 500) => createCanvasFont('mono', size, weight);

interface LabelStyle {
  readonly face?: CanvasFont;
  readonly fill?: string;
  readonly align?: 'left' | 'center' | 'right';
  /** The area that the text must stay in, if it is smaller than the card. */
  readonly within?: Rect;
  /** Draws behind the text, given its bounds. */
  readonly drawBacking?: (box: Rect) => void;
}

/** Draws labels in order of importance, and leaves out those that have no room. */
export class Labels {
  readonly pen: Pen;
  readonly frame: InteriorFrame;
  readonly #taken: Rect[] = [];

  constructor(pen: Pen, frame: InteriorFrame) {
    this.pen = pen;
    this.frame = frame;
    if (frame.countBox) this.reserve(frame.countBox);
  }

  reserve(box: Rect): void {
    this.#taken.push(box);
  }

  /** Draws the first wording that fits, vertically centered on `y`, and returns its bounds. */
  put(wordings: Wordings, x: number, y: number, style: LabelStyle = {}): Rect | null {
    const { pen } = this;
    const { face = font(13), fill = pen.colors.muted, align = 'left' } = style;
    for (const text of wordings) {
      const w = pen.widthOf(text, face);
      const left = x - w * ALIGN_SHARES[align];
      const box = rect(left - 2, y - face.size / 2, w + 4, face.size);
      if (!encloses(style.within ?? this.frame.box, box)) continue;
      if (this.#taken.some((each) => overlaps(each, box))) continue;
      style.drawBacking?.(box);
      pen.label(`label-${this.#taken.push(box)}`, text, x, y, { face, fill, align });
      return box;
    }
    return null;
  }
}

/** Draws a line through `points`, with an arrowhead on its last, horizontal part. */
export function drawArrow(pen: Pen, name: string, points: readonly number[], style: StrokeStyle) {
  const [fromX = 0, , x = 0, y = 0] = points.slice(-4);
  const back = x + 6 * Math.sign(fromX - x);
  pen.poly(name, 'edge', points, style);
  pen.poly(`${name}-head`, 'edge', [back, y - 4, x, y, back, y + 4], { ...style, dash: [] });
}

type Tier = 'memory' | 'disk';

const TIER_ICONS: Readonly<Record<Tier, CustomIcon>> = {
  memory: ['memory', 'M6 6h12v12H6zM10 2v4M14 2v4M10 18v4M14 18v4M2 10h4M2 14h4M18 10h4M18 14h4'],
  disk: ['disk', 'M4 6a8 3 0 0 0 16 0A8 3 0 0 0 4 6v12a8 3 0 0 0 16 0V6M4 12a8 3 0 0 0 16 0'],
};

/** Draws the area of a machine's memory or disk. Memory is tinted, and a disk is outlined. */
export function drawTier(pen: Pen, tier: Tier, box: Rect, isLost = false): void {
  const { dark, card, raised, chipFocus, nodeLine, failStroke } = pen.colors;
  const intact =
    tier === 'memory'
      ? { fill: dark ? chipFocus : raised }
      : { fill: card, stroke: nodeLine, width: 1.25 };
  pen.rect(tier, 'band', box, 8, isLost ? { stroke: failStroke, dash: [3, 4] } : intact);
}

/** Names a tier at its left edge. Other `wordings` than the usual one must fit within the tier. */
export function labelTier(labels: Labels, tier: Tier, box: Rect, y: number, wordings?: Wordings) {
  const [{ pen }, x] = [labels, box.x + 15];
  const style = { face: STRONG_FONT, fill: pen.colors.text, ...(wordings && { within: box }) };
  drawIcon(pen, TIER_ICONS[tier], x, y, 14, pen.colors.muted);
  labels.reserve(rectAround({ x, y }, 14));
  labels.put(wordings ?? [tier === 'memory' ? 'in memory' : 'on disk'], x + 12, y, style);
}

/** A page that is opened to its lines. */
export interface Sheet {
  readonly box: Rect;
  readonly titleH: number;
  readonly rowH: number;
  /** The IDs of the lines that have room, in order. */
  readonly ids: readonly string[];
}

const MIN_ROW_PX = 16;
const MAX_ROW_PX = 32;

/** Fits a page into `area`. If it has too many lines, the pinned one and those nearest to a change stay. */
export function layoutSheet(
  area: Rect,
  all: readonly PageLine[],
  changedIds: readonly (string | null)[],
  pinnedId: string | null = null,
): Sheet {
  const titleH = area.h < 120 ? 18 : 26;
  const room = area.h - titleH - 4;
  const count = Math.floor(room / (area.h < 120 ? MIN_ROW_PX : MIN_ROW_PX + 3));
  const changed = all.flatMap(({ id }, k) => (id === pinnedId || changedIds.includes(id) ? k : []));
  const distance = (k: number) =>
    all[k]?.id === pinnedId ? -1 : Math.min(all.length, ...changed.map((at) => Math.abs(at - k)));
  const kept = [...all.keys()].sort((a, b) => distance(a) - distance(b)).slice(0, count);
  const ids = all.filter((_, k) => kept.includes(k)).map(({ id }) => id);
  const rowH = Math.min(MAX_ROW_PX, Math.floor(room / Math.max(1, ids.length)));
  const h = Math.min(area.h, titleH + 4 + rowH * Math.max(3, ids.length));
  return { box: { ...area, h }, titleH, rowH, ids };
}

export function rowBox({ box, titleH, rowH, ids }: Sheet, id: string | null): Rect | null {
  const k = ids.indexOf(id ?? '');
  return k < 0 ? null : rect(box.x + 1, box.y + titleH + k * rowH + 1, box.w - 2, rowH - 2);
}

interface SheetStyle {
  readonly title: Wordings;
  readonly stroke: string;
  readonly changedIds?: readonly (string | null)[];
  /** The followed row, which stands out whether or not it has changed. */
  readonly pinnedId?: string | null;
}

function drawLine(
  pen: Pen,
  name: string,
  { key, text }: PageLine,
  row: Rect,
  { isChanged, isPinned }: { isChanged: boolean; isPinned: boolean },
): void {
  const { colors } = pen;
  if (isChanged)
    pen.rect(`${name}-tint`, 'state', row, 0, { fill: colors.redo, alpha: isPinned ? 1 : 0.28 });
  else if (isPinned)
    pen.rect(`${name}-tint`, 'state', row, 0, { fill: colors.record, alpha: 0.35 });
  const face = mono(row.h >= 20 && row.w >= 138 ? 14 : 12, isChanged || isPinned ? 700 : 500);
  const [plain, changed] = isPinned
    ? [colors.text, colors.onRedo]
    : [colors.muted, colors.redoText];
  const maxWidth = row.w - 14;
  // The key is left out if it would crowd out the values.
  const hasKey = isPinned
    ? pen.widthOf(`${key} ${text}`, face) <= maxWidth
    : pen.widthOf(key, face) < row.w / 2;
  const style = { face, fill: isChanged ? changed : plain, maxWidth };
  pen.label(name, hasKey ? `${key} ${text}` : text, row.x + 9, center(row).y, style);
}

/** Draws a page with its lines, or a dashed outline if there is no page. */
export function drawSheet(
  pen: Pen,
  labels: Labels,
  name: string,
  sheet: Sheet,
  page: PageImage | null,
  { title, stroke, changedIds = [], pinnedId }: SheetStyle,
): void {
  const { colors } = pen;
  const { box, titleH } = sheet;
  const { x, y } = box;
  const edge = page ? { fill: colors.card, width: 1.5 } : { dash: [4, 4] };
  pen.polygon(name, 'chip', pageOutline(box), { stroke, ...edge });
  const heading = { face: font(12, 650), fill: stroke, within: { ...box, w: box.w - 8 } };
  labels.put(title, x + 10, y + titleH / 2 + 1, heading);
  for (const line of page?.lines ?? []) {
    const { id } = line;
    const row = rowBox(sheet, id);
    if (!row) continue;
    const key = page?.kind === 'space map' ? line.key : markRowId(line.key);
    drawLine(pen, `${name}-${id}`, { ...line, key }, row, {
      isChanged: changedIds.includes(id),
      isPinned: id === pinnedId,
    });
    labels.reserve(row);
  }
}

export const pageName = ({ no, kind }: Pick<PageImage, 'no' | 'kind'>): Wordings => [
  ...(kind ? [`${kind} page ${no}`, `${kind} ${no}`] : []),
  `page ${no}`,
];

export const pageTarget = (id: string, page: number, box: Rect, suffix = ''): ClusterTarget => ({
  ...box,
  id: `open-page:${page}${suffix}`,
  name: `Open page ${page}${suffix}`,
  entity: null,
  opens: { id, page },
});

const BACK_WIDTH_PX = 84;

/** The button in the header that closes an opened page. */
export const backTarget = (id: string, { header }: InteriorFrame): ClusterTarget => ({
  ...rect(header.x, center(header).y - 22, Math.min(header.w, BACK_WIDTH_PX), 44),
  id: 'close-page',
  name: `Back to all pages of ${id}`,
  entity: null,
  opens: { id },
});

export function drawBackButton(labels: Labels): void {
  const { pen, frame } = labels;
  const { header } = frame;
  const style = { face: STRONG_FONT, fill: pen.colors.primary, within: header };
  labels.put(['‹ all pages', '‹ back', '‹'], header.x + 4, center(header).y, style);
}

/** Writes a status line at the right end of the header. */
export function putHeadline(labels: Labels, wordings: Wordings, style: LabelStyle): void {
  const { header } = labels.frame;
  const place = { align: 'right', within: header } as const;
  labels.put(wordings, right(header) - 6, center(header).y, { ...style, ...place });
}

const ANIMATION_SECONDS = 0.6;

/** Returns the progress of a short animation from 0 to 1, or null if it is not running. */
export function progressSince(atUs: Micros, display: FrameDisplay): number | null {
  const t = (display.shownUs - atUs) / (display.rateUs * ANIMATION_SECONDS);
  return display.isPlaying && !display.reducedMotion && t >= 0 && t < 1 ? t : null;
}

/** Draws a ring that widens and fades, to mark what has just happened. */
export function drawPulse(pen: Pen, name: string, at: Point, t: number, stroke: string): void {
  pen.withOwner(pen.owner, 1 - t, () =>
    pen.circle(name, 'light', at.x, at.y, 9 + 10 * t, { stroke, width: 2 }),
  );
}

/** Returns a record's change, such as "chair → lamp". */
export const changeText = ({ oldText, text }: Pick<PageRecord, 'oldText' | 'text'>): string =>
  oldText === undefined ? text : `${oldText} → ${text}`;
