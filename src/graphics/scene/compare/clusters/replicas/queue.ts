/** Draws the binlog's entries on their way through MySQL's replica: the queue, and then the appliers. */
import { range } from 'd3-array';
import type { Wordings } from '../../../../../analysis/cluster/model.ts';
import type { MysqlReplica } from '../../../../../analysis/compare/clusters/model.ts';
import { formatCount } from '../../../../../text/format.ts';
import { DASH } from '../../../cluster/marks.ts';
import { drawValueRecord, recordWidth } from '../../../cluster/values/word.ts';
import type { Rect } from '../../../drawing/display-list.ts';
import { center, clamp, insetRect, levelLine, right } from '../../../drawing/geometry.ts';
import type { Pen } from '../../../drawing/pen.ts';
import { drawHopWire } from '../card.ts';
import type { ReplicaCard } from './layout.ts';

const BINLOG = ['binlog: writes to repeat', 'binlog to repeat', 'binlog'];
/** The marks move closer as the queue grows. Beyond that, one mark stands for several entries. */
const PITCH_PX = { usual: 6, min: 2.5 };
const CHIP_PX = 20;

/** Draws one mark for each of `count` entries, leftward from `x`, and returns where they end. */
function drawMarks(pen: Pen, name: string, count: number, x: number, lane: Rect, pitch: number) {
  const points = range(count).flatMap((k) => {
    const markX = x - (k + 0.5) * pitch;
    return [markX, lane.y, markX, lane.y + lane.h];
  });
  pen.lines(name, 'pip', points, { stroke: pen.colors.redo, width: pitch * 0.66, cap: 'butt' });
  return x - count * pitch;
}

/** The oldest entry is on the right, next to the appliers. */
function drawQueue(pen: Pen, { waiting, marked }: MysqlReplica['queue'], box: Rect): void {
  const { colors } = pen;
  pen.rect('queue', 'band', box, 4, { fill: colors.zone });
  if (waiting === 0) pen.labelIn('queue-empty', 'no queue', box, { align: 'center' });
  const lane = insetRect(box, 3, Math.max(1, (box.h - CHIP_PX) / 2));
  const word = marked && marked.ahead !== null ? { ...marked, ahead: marked.ahead } : null;
  const chipPx = word ? Math.min(recordWidth(pen, word.value, 13), lane.w * 0.7) + 4 : 0;
  const [others, freePx] = [waiting - Number(!!word), lane.w - chipPx];
  const pitch = clamp(freePx / Math.max(1, others), PITCH_PX.min, PITCH_PX.usual);
  const shown = clamp(Math.floor(freePx / pitch), 0, others);
  const ahead = word ? Math.ceil((shown * word.ahead) / Math.max(1, others)) : shown;
  const x = drawMarks(pen, 'ahead', ahead, right(lane), lane, pitch);
  if (!word) return;
  const chip = { x: x - chipPx / 2, y: center(box).y, w: chipPx - 4, h: Math.min(box.h, CHIP_PX) };
  drawValueRecord(pen, 'word', 'pending', word.value, chip);
  drawMarks(pen, 'behind', shown - ahead, x - chipPx, lane, pitch);
}

/** Each applier is a slot, which is filled while its commit waits for the disk. */
function drawAppliers(pen: Pen, { appliers, applying, marked }: MysqlReplica['queue'], box: Rect) {
  const { redo, redoStroke, lineStrong } = pen.colors;
  const pitch = Math.min(box.h / appliers, 12);
  const top = center(box).y - (pitch * appliers) / 2;
  for (const k of range(appliers)) {
    const slot = { ...box, y: top + k * pitch + 1, h: Math.max(2, pitch - 2) };
    const style = k < applying ? { fill: redo, stroke: redoStroke } : { stroke: lineStrong };
    pen.rect(`applier-${k}`, 'pip', slot, 2, style);
  }
  if (marked?.ahead !== null || !marked) return;
  const w = Math.min(recordWidth(pen, marked.value, 13), 64);
  const at = { x: Math.min(center(box).x, right(box) + 8 - w / 2), y: center(box).y };
  drawValueRecord(pen, 'word', 'pending', marked.value, { ...at, w, h: Math.min(box.h, CHIP_PX) });
}

export function drawApplying(pen: Pen, queue: MysqlReplica['queue'], card: ReplicaCard): void {
  const { captions, appliers, page } = card;
  const { y } = center(appliers);
  const steps = [
    levelLine(right(card.queue), appliers.x - 1, y),
    levelLine(right(appliers), page.x - 1, y),
  ];
  for (const [k, wire] of steps.entries())
    pen.withOwner(`${card.id}:step-${k}`, 1, () => drawHopWire(pen, wire, 'idle'));
  drawQueue(pen, queue, card.queue);
  drawAppliers(pen, queue, appliers);
  if (!captions) return;
  const names = [formatCount(queue.appliers, 'applier')];
  const px = pen.labelIn('appliers', names, captions, { align: 'right' });
  pen.labelIn('binlog', BINLOG, { ...captions, w: captions.w - px - 8 });
}

/** Until the replica opens, the queue's place says what it is waiting for. */
export function drawClosed(pen: Pen, activity: Wordings, card: ReplicaCard): void {
  const { queue, page } = card;
  const box = { ...page, x: queue.x, w: page.x - queue.x - 8 };
  pen.rect('queue', 'band', box, 4, { stroke: pen.colors.ghost, dash: DASH });
  pen.labelIn('activity', activity, insetRect(box, 3, 0), { align: 'center' });
}
