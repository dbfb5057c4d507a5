/** Draws each write at the time of its answer, as high as its whole wait. A held write also spans that wait. */

import { cross, max, min, pairs, sort, zip } from 'd3-array';
import type { Column } from '../../../analysis/metrics/columns.ts';
import type { HeldWrite } from '../../../analysis/metrics/commit-time.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { TracksLayout } from './layout.ts';
import {
  type DurationScale,
  drawDecades,
  drawDots,
  durationScale,
  TrackLabels,
} from './track-pen.ts';
import { drawWidenedRequests } from './widened-requests.ts';

const USUAL_MIN_US = 700;
const LOWEST_US = 100;
/** With fewer pixels than this for each dot, the dots are small. */
const ROOMY_PX = 5;
const WIDENED_PX = 12;
const MIN_LINE_PX = 4;
/** Only the longest waits get a line. The others have their dots. */
const MAX_LINES = 32;

const waitOf = ({ fromUs, toUs }: HeldWrite): number => toUs - fromUs;

export function commitScaleOf({ commits }: Tracks, { commit }: TracksLayout): DurationScale {
  const { committed, held } = commits;
  const lowUs = min(committed, ({ medianUs }) => medianUs) ?? USUAL_MIN_US;
  const highUs = max([...committed.map(({ maxUs }) => maxUs), ...held.map(waitOf)]) ?? 0;
  return durationScale(commit, lowUs < USUAL_MIN_US ? LOWEST_US : USUAL_MIN_US, highUs);
}

/** A pixel with several commits has a dot at their median, and a line up to the longest. */
function drawCommits(pen: Pen, columns: readonly Column[], layout: TracksLayout, y: DurationScale) {
  const x = ({ timeUs }: Column): number => Math.round(layout.xOf(timeUs)) + 0.5;
  const spreads = columns
    .filter(({ count }) => count > 1)
    .flatMap((each) => [x(each), y(each.medianUs), x(each), y(each.maxUs) - 1]);
  const faint = { stroke: pen.colors.ack, width: 1, cap: 'butt', alpha: 0.5 } as const;
  pen.lines('maxima', 'mark', spreads, faint);
  // Where the axis is stretched, a wait would otherwise look like a gap.
  const waits = columns.flatMap((each) => {
    const [fromX, height] = [layout.xOf(each.timeUs - each.maxUs), y(each.maxUs)];
    return x(each) - fromX >= WIDENED_PX ? [fromX, height, x(each), height] : [];
  });
  pen.lines('waits', 'mark', waits, faint);
  const dots = columns.map((each) => [x(each), y(each.medianUs)] as const);
  const size = columns.length * ROOMY_PX > layout.commit.w ? 3 : 5;
  drawDots(pen, 'commits', dots, pen.colors.ack, size);
}

function drawUncommitted(
  pen: Pen,
  labels: TrackLabels,
  { commits: { failed, unknown } }: Tracks,
  { xOf }: TracksLayout,
  y: DurationScale,
): void {
  const stroke = pen.colors.failText;
  const at = ({ timeUs, maxUs }: Column) => [xOf(timeUs), y(maxUs)] as const;
  const crosses = failed
    .map(at)
    .flatMap(([x, y]) => [x - 3, y - 3, x + 3, y + 3, x - 3, y + 3, x + 3, y - 3]);
  pen.lines('failed', 'mark', crosses, { stroke, width: 1.5, cap: 'butt' });
  const diamonds = unknown.map(at).flatMap(([x, y]) => {
    const corners = zip([x - 4, x, x + 4, x, x - 4], [y, y - 4, y, y + 4, y]);
    return pairs(corners).flat(2);
  });
  pen.lines('unknown', 'mark', diamonds, { stroke, width: 1.5, cap: 'butt' });
  for (const [text, [first]] of [
    ['failed', failed],
    ['no answer', unknown],
  ] as const) {
    if (!first) continue;
    const [x, y] = at(first);
    const before = x - labels.widthOf(text) - 8;
    labels.put(text, stroke, cross([x + 8, before], [y - 7, y + 15]));
  }
}

function labelHeldWrite(labels: TrackLabels, write: HeldWrite, box: Rect, y: number, fill: string) {
  const { cause, isOpen } = write;
  const time = formatSpan(waitOf(write));
  const waited = isOpen ? `waiting for ${time}` : `waited ${time}`;
  const baselines = [y + 15, y - 6];
  if (cause && labels.putWithin([`${waited}: ${cause}`], fill, box, baselines)) return;
  const beside = cross([right(box) + 8, box.x - labels.widthOf(time) - 6], [y + 4]);
  if (!labels.putWithin([waited, time], fill, box, baselines)) labels.put(time, fill, beside);
  else if (cause) labels.putWithin([cause], fill, box, [y + 29, y + 15]);
}

function drawWait(pen: Pen, name: string, { isOpen, outcome }: HeldWrite, box: Rect, y: number) {
  const { failText: stroke, stage, ack } = pen.colors;
  const style = { stroke, width: 2, cap: 'butt', ...(isOpen && { dash: [5, 3] }) } as const;
  if (box.w >= MIN_LINE_PX) pen.lines(name, 'mark', [box.x, y, right(box), y], style);
  if (!isOpen && outcome !== 'committed') return;
  pen.circle(`${name} end`, 'mark', right(box), y, 4, {
    fill: isOpen ? stage : ack,
    stroke,
    width: 1.5,
  });
}

function drawHeldWrites(
  pen: Pen,
  labels: TrackLabels,
  held: readonly HeldWrite[],
  layout: TracksLayout,
  scale: DurationScale,
): void {
  const longest = sort(held, (write) => -waitOf(write)).slice(0, MAX_LINES);
  for (const [k, write] of longest.entries()) {
    const [box, y] = [layout.boxOf(write, layout.commit), Math.round(scale(waitOf(write)))];
    drawWait(pen, `wait ${k}`, write, box, y);
    // Writes that waited together share the longest one's label.
    const isNamed = longest
      .slice(0, k)
      .some((each) => each.fromUs < write.toUs && write.fromUs < each.toUs);
    if (!isNamed) labelHeldWrite(labels, write, box, y, pen.colors.failText);
  }
}

export function drawCommitTrack(pen: Pen, tracks: Tracks, layout: TracksLayout): void {
  const [scale, labels] = [commitScaleOf(tracks, layout), new TrackLabels(pen, layout.commit)];
  drawDecades(pen, layout.commit, scale);
  drawCommits(pen, tracks.commits.committed, layout, scale);
  drawHeldWrites(pen, labels, tracks.commits.held, layout, scale);
  drawUncommitted(pen, labels, tracks, layout, scale);
  drawWidenedRequests(pen, labels, layout, scale);
  drawOutageLabels(pen, labels, tracks, layout);
}

/** A failover's phases take the place of its outage's label. */
function drawOutageLabels(pen: Pen, labels: TrackLabels, tracks: Tracks, layout: TracksLayout) {
  const { commit: track } = layout;
  const [y, stroke] = [bottom(track) - 5, pen.colors.failText];
  const phases = tracks.phases.map((each) => ({ ...each, box: layout.boxOf(each, track) }));
  const borders = phases.flatMap(({ box: { x } }) => [x, y - 12, x, bottom(track)]);
  pen.lines('phases', 'mark', borders, { stroke, width: 1, cap: 'butt' });
  const narrow = phases.filter((each) => !labels.putWithin(each.labels, stroke, each.box, [y]));
  for (const { labels: texts, box } of narrow.toReversed()) {
    const [text] = texts;
    const before = box.x - labels.widthOf(`${text} →`) - 4;
    if (!labels.put(`${text} →`, stroke, cross([before], [y, y - 14])))
      labels.put(`← ${text}`, stroke, [[right(box) + 4, y - 14]]);
  }
  for (const outage of tracks.outages) {
    if (phases.some(({ fromUs, toUs }) => fromUs <= outage.toUs && outage.fromUs <= toUs)) continue;
    const texts = outage.kind === 'stopped' ? ['writes stopped', 'stopped'] : ['cannot commit'];
    labels.putWithin(texts, stroke, layout.boxOf(outage, track), [y, y - 14]);
  }
}
