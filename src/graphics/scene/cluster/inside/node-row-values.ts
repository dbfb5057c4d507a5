/** Draws the followed row's record in an opened storage node, and its page on disk. */
import { interpolateNumber } from 'd3-interpolate';
import type { NodeInterior, RowInNode } from '../../../../analysis/cluster/interior-model.ts';
import type { RecordMark } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect, rectAround, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { FrameDisplay } from '../display.ts';
import { drawValuePage, drawValueRecord } from '../values/word.ts';
import type { LaneLayout, NodeDrawing, NodeLayout } from './node-layout.ts';
import { progressSince, SMALL_FONT } from './parts.ts';

/** A record with any other mark is not the followed write's, or its column is out of view. */
const FULL_MARKS: readonly RecordMark[] = [
  'pending',
  'durable',
  'beyond gap',
  'annulled',
  'copied',
];

/** Draws the record in the queue or in the log, or the place from which it was discarded. */
export function drawRowRecord(pen: Pen, drawing: NodeDrawing, { queued, logged }: RowInNode): void {
  const { labels, row, word, memory, logY, markH } = drawing;
  if (!word) return;
  const { x, w } = word;
  const at = rect(x, queued ? center(memory).y : logY, w, markH);
  const shown = FULL_MARKS.find((each) => each === row.marks?.[word.column]) ?? 'earlier';
  if (queued) drawValueRecord(pen, 'queued-row', 'pending', queued.value, at);
  else drawValueRecord(pen, 'logged-row', logged ? shown : 'collected', logged?.value ?? null, at);
  labels.reserve(rectAround(at, w, markH));
}

const storedBox = ({ pagesX, pageH, wordPageW }: NodeLayout, lane: LaneLayout) =>
  rect(pagesX, center(lane.box).y - pageH / 2, wordPageW, pageH);

/** Draws the page's newest version, with any older ones stacked behind it. */
export function drawRowPage(drawing: NodeDrawing, lane: LaneLayout, row: RowInNode): void {
  const { pen, labels } = drawing;
  const { colors } = pen;
  const { stored, isUpToDate } = row;
  const box = storedBox(drawing, lane);
  const value = stored.at(-1) ?? null;
  const isWritten = isUpToDate?.stored ?? false;
  if (stored.length > 1) {
    const older = { ...box, x: box.x + 3, y: box.y + 3 };
    pen.rect('older-version', 'chip', older, 0, { stroke: colors.lineStrong });
  }
  const stroke = isWritten ? colors.pageStroke : colors.lineStrong;
  drawValuePage(pen, 'stored-row', { value, isChanged: isWritten, isDurable: true }, box, stroke);
  labels.reserve(box);
  if (!isUpToDate) return;
  const style = { face: SMALL_FONT, fill: isWritten ? colors.pageText : colors.muted };
  const drawBacking = (label: Rect) =>
    pen.rect('stored-age', 'label', label, 0, { fill: colors.card });
  labels.put([isWritten ? 'new' : 'old'], right(box) + 7, center(box).y, { ...style, drawBacking });
}

/** Moves the value along its lane and into the page that has just been coalesced. */
export function drawCoalescing(
  pen: Pen,
  display: FrameDisplay,
  { row, lastRun }: NodeInterior,
  layout: NodeLayout,
): void {
  const { word, lanes } = layout;
  const lane = lanes.find(({ page }) => page === row?.page && page === lastRun?.page);
  if (!word || !lane || !row?.logged?.isMerged || !lastRun?.steps.includes(5)) return;
  const t = progressSince(lastRun.atUs, display);
  if (t === null) return;
  const { x, y } = center(storedBox(layout, lane));
  const at = rect(interpolateNumber(word.x, x)(t), y, word.w, 18);
  drawValueRecord(pen, 'coalescing', 'durable', row.logged.value, at);
}
