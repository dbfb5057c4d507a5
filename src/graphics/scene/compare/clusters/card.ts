/** What MySQL's machines share in every layout: a card's places, a disk's contents, and a hop's wire. */
import type { Note, Wordings } from '../../../../analysis/cluster/model.ts';
import type { PageValue } from '../../../../analysis/cluster/value-model.ts';
import type { MysqlBacklog, MysqlDisk } from '../../../../analysis/compare/clusters/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { MachinePlace } from '../../cluster/layout/types.ts';
import { DASH, drawArrowLine, drawChevron, drawPageIcon, textColor } from '../../cluster/marks.ts';
import {
  drawValuePage,
  drawValueRecord,
  drawWord,
  recordWordings,
} from '../../cluster/values/word.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, type LineEnds, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { drawPile } from './pile.ts';

export interface CardPlace extends MachinePlace {
  readonly record: Rect;
  readonly page: Rect;
}

const LABEL_PX = 32;
const MIN_LABELED_PX = 94;

/** By the card's least height: the name's line, the gap between its contents, and the note's line. */
const LOW_CARD = { minH: 0, namePx: 17, gapPx: 1, notePx: 14 };
const CARD_METRICS = [
  { minH: 84, namePx: 26, gapPx: 4, notePx: 16 },
  { minH: 64, namePx: 20, gapPx: 4, notePx: 16 },
];

export function placeCard(id: string, kind: MachinePlace['kind'], box: Rect): CardPlace {
  const isRoomy = box.w >= 116;
  const pad = isRoomy ? 9 : 5;
  const { namePx, gapPx, notePx } = CARD_METRICS.find(({ minH }) => box.h >= minH) ?? LOW_CARD;
  const inner = rect(
    box.x + pad,
    box.y + namePx,
    box.w - 2 * pad,
    Math.max(0, box.h - namePx - gapPx - 1),
  );
  // A narrow disk's log and page go without their names.
  const labelPx = box.w < MIN_LABELED_PX ? 0 : LABEL_PX;
  const recordPx = clamp((inner.h - gapPx) / 2 - (gapPx > 1 ? 0 : 1), 0, 20);
  // As on a storage node, the page comes before its log.
  const pagePx = clamp(inner.h - recordPx - gapPx - Number(gapPx > 1), 0, 52);
  const page = rect(inner.x + labelPx, inner.y, inner.w - labelPx, pagePx);
  const record = { ...page, y: bottom(page) + gapPx, h: recordPx };
  const note = rect(inner.x, bottom(box) - notePx - gapPx + 1, inner.w, notePx);
  return {
    id,
    kind,
    box,
    isOpen: false,
    name: rect(inner.x, box.y + 1, inner.w - 15, namePx),
    namePx: isRoomy && gapPx > 1 ? 15 : 14,
    note: kind === 'instance' ? note : null,
    power: { x: right(inner) - 6, y: box.y + 1 + namePx / 2 },
    magnifier: null,
    record,
    page:
      kind === 'instance'
        ? { ...inner, w: Math.min(inner.w, 72), h: clamp(note.y - inner.y - gapPx + 1, 0, 52) }
        : page,
  };
}

function drawLog(pen: Pen, disk: MysqlDisk, place: CardPlace, isStale: boolean): void {
  const { record, recordCount, page } = disk;
  const { colors } = pen;
  const contents = page ? 'other rows' : formatCount(recordCount, 'record');
  const isNamed = place.record.x > place.name.x;
  const empty = isNamed ? ['empty'] : ['empty log', 'log'];
  const size = recordCount > 0 ? [contents, isNamed ? '…' : 'log'] : empty;
  // A checkpoint drops a record once its page is on disk.
  const summary = page?.isChanged ? ['now in page', 'in page', '…'] : size;
  if (!record) pen.labelIn('log-size', summary, place.record, { align: 'center' });
  else if (isStale) {
    // The primary may never have had this record, so it is neither durable nor on its way to that.
    drawChevron(pen, 'record', place.record, { fill: colors.line });
    drawWord(pen, 'record', recordWordings(record.value), place.record, colors.text);
  } else
    drawValueRecord(pen, 'record', record.isDurable ? 'durable' : 'pending', record.value, {
      ...place.record,
      ...center(place.record),
    });
}

function drawState(pen: Pen, { wordings, tone }: Note, tag: Rect): void {
  const fill = textColor(pen.colors, tone);
  pen.rect('state-plate', 'label', tag, 4, { fill: pen.colors.card, stroke: fill });
  pen.labelIn('state', wordings, tag, { face: font(12, 600), fill, align: 'center' });
}

const tagWidthPx = ({ repair }: MysqlDisk): number =>
  repair === 'under way' || repair === 'done' ? 64 : 40;

export function drawDisk(pen: Pen, disk: MysqlDisk, place: CardPlace, isStale: boolean): void {
  const { page, note } = disk;
  const { box, name, record } = place;
  const stroke = pen.colors.lineStrong;
  const leftOf = (line: Rect) => ({ ...line, x: name.x, w: record.x - name.x });
  pen.labelIn('log-label', 'log', leftOf(record));
  drawLog(pen, disk, place, isStale);
  // A small card has space for either its page or its state, and only a problem matters more.
  const isSmall = box.h < 64 || box.w < 70;
  if (isSmall && note && note.tone !== 'plain') {
    const h = clamp(place.page.h, 12, 18);
    drawState(pen, note, rect(name.x, place.page.y, right(record) - name.x, h));
    return;
  }
  pen.labelIn('page-label', 'page', leftOf(place.page));
  if (page) drawValuePage(pen, 'page', page, place.page, stroke);
  else drawPageIcon(pen, 'page', center(place.page), Math.min(place.page.h, 30), { stroke });
  if (note && !isSmall)
    drawState(pen, note, rect(box.x + 4, bottom(box) - 11, tagWidthPx(disk), 16));
}

const BACKLOG_GRID = { pitchX: 9, pitchY: 9, markPx: 7 };

/** Fills a disk's card with its log, in the place of the followed row. */
export function drawBacklog(pen: Pen, { pile, maxRecords }: MysqlBacklog, place: CardPlace): void {
  const { box, name, page } = place;
  const floor = rect(name.x, page.y, right(page) - name.x, bottom(box) - page.y - 5);
  const [columns, rows] = [
    Math.floor(floor.w / BACKLOG_GRID.pitchX),
    Math.floor(floor.h / BACKLOG_GRID.pitchY),
  ];
  const all = pile.records + pile.replayed;
  const recordsPerMark = Math.max(1, Math.max(maxRecords, all) / (columns * Math.max(1, rows)));
  const count = (records: number) => Math.ceil(records / recordsPerMark);
  const firstLine = { ...floor, h: BACKLOG_GRID.pitchY };
  drawPile(pen, { ...BACKLOG_GRID, columns }, firstLine, count(pile.records), count(all));
}

export type HopState = 'idle' | 'done' | 'broken';

export function drawHopWire(pen: Pen, wire: LineEnds, state: HopState): void {
  const { colors } = pen;
  const style = {
    idle: { stroke: colors.lineStrong, width: 1.5 },
    done: { stroke: colors.ackStroke, width: 2.5 },
    broken: { stroke: colors.failStroke, width: 1.5, dash: DASH },
  }[state];
  drawArrowLine(pen, wire, style);
}

/** Draws an instance's page in memory, or else an outline that says what is `absent`. */
export function drawCachedPage(pen: Pen, page: PageValue | null, box: Rect, absent: Wordings) {
  drawValuePage(pen, 'page', page, box, page ? pen.colors.pageStroke : pen.colors.lineStrong);
  if (!page) pen.labelIn('no-page', absent, box, { align: 'center' });
}
