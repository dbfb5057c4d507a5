import { cross, max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { CopiesStep } from '../../../analysis/metrics/copies.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import { formatCount } from '../../../text/format.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { TracksLayout } from './layout.ts';
import { drawTick, TrackLabels } from './track-pen.ts';

const PADDING_PX = 7;
const MIN_TICK_GAP_PX = 12;

type CopiesScale = (copies: number) => number;

function drawSteps(pen: Pen, steps: readonly CopiesStep[], layout: TracksLayout, y: CopiesScale) {
  const { failText, text } = pen.colors;
  const line: number[] = [];
  const quorum: number[] = [];
  for (const [k, step] of steps.entries()) {
    const box = layout.boxOf(step, layout.copies);
    const [leftY, needY] = [y(step.count.left), y(step.count.writeQuorum)];
    const endX = step.isOpen ? right(box) : Math.round(layout.xOf(step.toUs));
    line.push(box.x, leftY, endX, leftY);
    quorum.push(box.x, needY + 0.5, step.isOpen ? right(layout.copies) : endX, needY + 0.5);
    if (leftY > needY)
      pen.hatch(`short ${k}`, rect(box.x, needY, box.w, leftY - needY), 0, failText, 0.5);
  }
  pen.lines('quorum', 'ruler', quorum, { stroke: failText, width: 1, dash: [4, 4], cap: 'butt' });
  pen.poly('copies', 'mark', line, { stroke: text, width: 2 });
}

/** Returns the values, in order of importance, that have room for their labels. */
function spaceOut(values: readonly number[], y: CopiesScale): readonly number[] {
  const kept: number[] = [];
  for (const value of values)
    if (kept.every((other) => Math.abs(y(other) - y(value)) >= MIN_TICK_GAP_PX)) kept.push(value);
  return kept;
}

function labelsOf({ count, isOpen }: CopiesStep, lostCount: number): readonly string[] {
  const text = `${count.left} of ${count.copies}`;
  const losses = [
    ...(isOpen && lostCount > 0 ? [`${formatCount(lostCount, 'commit')} lost`] : []),
    ...(count.isRecoverable ? [] : ['beyond repair']),
  ];
  return [...losses.map((loss) => `${text}: ${loss}`), text, String(count.left)];
}

/** Draws the worst group's copies as steps, with the write quorum. A shortfall is hatched. */
export function drawCopiesTrack(
  pen: Pen,
  { copies: steps, lostCount }: Tracks,
  layout: TracksLayout,
): void {
  const { copies: track } = layout;
  const { failText, text } = pen.colors;
  const labels = new TrackLabels(pen, track);
  const lefts = steps.map(({ count }) => count.left);
  const needed = steps[0]?.count.writeQuorum ?? 1;
  const [low, high] = [
    Math.min(needed - 1, ...lefts),
    max(steps, ({ count }) => count.copies) ?? 0,
  ];
  const scale = scaleLinear([low, high], [bottom(track) - PADDING_PX, track.y + PADDING_PX]);
  const y = (copies: number): number => Math.round(scale(copies));
  drawSteps(pen, steps, layout, y);
  for (const value of spaceOut([high, low, needed, ...lefts], y))
    drawTick(pen, layout.copies, String(value), y(value));
  const places = cross([track.x + 4], [y(needed) + 13, y(needed) - 3]);
  labels.put(`writes need ${needed}`, failText, places, pen.colors.band);
  for (const step of steps) {
    const { left, copies, writeQuorum, shortfall } = step.count;
    // A label keeps off the hatching and the quorum's line.
    const above = y(Math.max(left, writeQuorum)) - 5;
    const baselines = left === copies ? [y(left) + 14] : [above, y(left) + 14];
    const box = layout.boxOf(step, track);
    labels.putWithin(labelsOf(step, lostCount), shortfall > 0 ? failText : text, box, baselines);
  }
}
