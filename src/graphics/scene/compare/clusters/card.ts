/** What MySQL's machines share in every layout: a card's places, a disk's contents, and a hop's wire. */
import type { MysqlDisk } from '../../../../analysis/two-clusters/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { MachinePlace } from '../../cluster/layout/types.ts';
import { DASH, drawArrowhead, drawPageIcon, font, textColor } from '../../cluster/marks.ts';
import {
  drawValuePage,
  drawValueRecord,
  drawWord,
  recordWordings,
} from '../../cluster/values/word.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { drawLabel } from './label.ts';

export interface CardPlace extends MachinePlace {
  readonly record: Rect;
  readonly page: Rect;
}

const LABEL_PX = 32;
const MIN_LABELED_PX = 94;

export function placeCard(id: string, kind: MachinePlace['kind'], box: Rect): CardPlace {
  const isRoomy = box.w >= 116;
  const [pad, namePx] = [isRoomy ? 9 : 5, box.h < 84 ? 20 : 26];
  const inner = rect(box.x + pad, box.y + namePx, box.w - 2 * pad, Math.max(0, box.h - namePx - 5));
  // A narrow disk's log and page go without their names.
  const labelPx = box.w < MIN_LABELED_PX ? 0 : LABEL_PX;
  const record = rect(inner.x + labelPx, inner.y, inner.w - labelPx, clamp(inner.h / 2 - 2, 0, 20));
  const note = rect(inner.x, bottom(box) - 19, inner.w, 16);
  return {
    id,
    kind,
    box,
    isOpen: false,
    name: rect(inner.x, box.y + 1, inner.w - 15, namePx),
    namePx: isRoomy ? 15 : 14,
    note: kind === 'instance' ? note : null,
    power: { x: right(inner) - 6, y: box.y + 1 + namePx / 2 },
    magnifier: null,
    record,
    page:
      kind === 'instance'
        ? { ...inner, w: Math.min(inner.w, 72), h: clamp(note.y - inner.y - 3, 0, 52) }
        : { ...record, y: bottom(record) + 4, h: clamp(inner.h - record.h - 5, 0, 52) },
  };
}

export function drawDisk(pen: Pen, disk: MysqlDisk, place: CardPlace, isStale: boolean): void {
  const { record, recordCount, page, note } = disk;
  const { colors } = pen;
  const leftOf = (box: Rect) => ({ ...box, x: place.name.x, w: place.record.x - place.name.x });
  drawLabel(pen, 'log-label', ['log'], leftOf(place.record));
  drawLabel(pen, 'page-label', ['page'], leftOf(place.page));
  const contents = page ? 'other rows' : formatCount(recordCount, 'record');
  const size = recordCount > 0 ? [contents, '…'] : ['empty'];
  // A checkpoint drops a record once its page is on disk.
  const summary = page?.isChanged ? ['now in page', 'in page', '…'] : size;
  if (!record) drawLabel(pen, 'log-size', summary, place.record, { align: 'center' });
  else if (isStale) {
    // The primary may never have had this record, so it is neither durable nor on its way to that.
    pen.rect('record', 'pip', place.record, 3, { fill: colors.line });
    drawWord(pen, 'record', recordWordings(record.value), place.record, colors.text);
  } else
    drawValueRecord(pen, 'record', record.isDurable ? 'durable' : 'pending', record.value, {
      ...place.record,
      ...center(place.record),
    });
  if (page) drawValuePage(pen, 'page', page, place.page, colors.lineStrong);
  else
    drawPageIcon(pen, 'page', center(place.page), Math.min(place.page.h, 30), {
      stroke: colors.lineStrong,
    });
  if (!note) return;
  const tag = rect(place.box.x + 4, bottom(place.box) - 11, 40, 16);
  const fill = textColor(colors, note.tone);
  pen.rect('state-plate', 'label', tag, 4, { fill: colors.card, stroke: fill });
  drawLabel(pen, 'state', note.wordings, tag, { face: font(12, 600), fill, align: 'center' });
}

export type HopState = 'idle' | 'done' | 'broken';

export function drawHopWire(pen: Pen, [from, to]: readonly [Point, Point], state: HopState): void {
  const { colors } = pen;
  const style = {
    idle: { stroke: colors.lineStrong, width: 1.5 },
    done: { stroke: colors.ackStroke, width: 2.5 },
    broken: { stroke: colors.failStroke, width: 1.5, dash: DASH },
  }[state];
  pen.lines('wire', 'edge', [from.x, from.y, to.x, to.y], style);
  drawArrowhead(pen, from, to, style.stroke, style.width);
}
