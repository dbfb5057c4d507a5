/** Draws the followed row's record in an opened storage node, and its page on disk. */
import { interpolateNumber } from 'd3-interpolate';
import type { NodeInterior, RowInNode } from '../../../../analysis/cluster/interior-model.ts';
import type { RecordMark } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { FrameDisplay } from '../display.ts';
import { drawValuePage, drawValueRecord } from '../values/word.ts';
import type { LaneLayout, NodeLayout } from './node-layout.ts';
import { type Labels, progressSince, SMALL_FONT } from './parts.ts';

/** A record with any other mark is not the followed write's, or its column is out of view. */
const FULL_MARKS: readonly RecordMark[] = [
  'pending',
  'durable',
  'beyond gap',
  'annulled',
  'copied',
];

/** Draws the record in the queue or in the log, or the place from which it was discarded. */
export function drawRowRecord(
  pen: Pen,
  labels: Labels,
  { word, memory, logY, markH }: NodeLayout,
  { queued, logged }: RowInNode,
  mark: RecordMark | undefined,
): void {
  if (!word) return;
  const { x, w } = word;
  const at = rect(x, queued ? center(memory).y : logY, w, markH);
  const shown = FULL_MARKS.find((each) => each === mark) ?? 'earlier';
  if (queued) drawValueRecord(pen, 'queued-row', 'pending', queued.value, at);
  else drawValueRecord(pen, 'logged-row', logged ? shown : 'collected', logged?.value ?? null, at);
  labels.reserve({ ...at, x: x - w / 2, y: at.y - markH / 2 });
}

const storedBox = ({ pagesX, pageH, wordPageW }: NodeLayout, lane: LaneLayout) =>
  rect(pagesX, center(lane.box).y - pageH / 2, wordPageW, pageH);

/** Draws the page's newest version, with any older ones stacked behind it. */
export function drawRowPage(
  pen: Pen,
  labels: Labels,
  layout: NodeLayout,
  lane: LaneLayout,
  { stored, isUpToDate }: RowInNode,
): void {
  const { colors } = pen;
  const box = storedBox(layout, lane);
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
