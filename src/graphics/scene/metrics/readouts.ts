/** Draws each track's title at the head of its value axis, and its value at one moment. */
import type { Moment, Readout } from '../../../analysis/metrics/moment.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { MARKS_PX, TRACK_IDS, type TrackId, type TracksLayout } from './layout.ts';
import { baselineOf, laneRow } from './machine-lanes.ts';

/** A title begins this far left of its track, above the labels of the value axis. */
const TITLE_INDENT_PX = 46;

type Column = NonNullable<TracksLayout['readouts']>;

const inkOf = ({ colors }: Pen, { isFault }: Readout): string =>
  isFault ? colors.failText : colors.text;

/** Returns where the title ends. It hides the lines of any actions behind it. */
function drawTitle(pen: Pen, id: TrackId, name: string, track: Rect): number {
  const x = Math.max(2, track.x - TITLE_INDENT_PX);
  const box = rect(x, track.y - 16, pen.widthOf(name, 'name'), 15);
  pen.rect(`${id} name backing`, 'label', box, 0, { fill: pen.colors.stage });
  pen.text(`${id} name`, name, x, track.y - 4, { face: 'name', fill: pen.colors.text });
  return right(box);
}

function drawAbove(pen: Pen, id: TrackId, readout: Readout, track: Rect, x: number): void {
  const maxWidth = right(track) - x - 4;
  const { value, detail } = readout;
  const text = [detail ? `${value} (${detail})` : value, value];
  pen.text(`${id} value`, text, x, track.y - 4, { fill: inkOf(pen, readout), maxWidth });
}

function drawBeside(pen: Pen, id: TrackId, readout: Readout, track: Rect, { x, w }: Column) {
  const y = track.y + 13;
  pen.text(`${id} value`, readout.value, x, y, {
    face: 'countSmall',
    fill: inkOf(pen, readout),
    maxWidth: w,
  });
  pen.text(`${id} detail`, readout.detail, x, y + 18, { face: 'dense', maxWidth: w });
}

function drawCommitKey(
  pen: Pen,
  { commits }: Tracks,
  { commit: track, widened }: TracksLayout,
  { x, w }: Column,
): void {
  const hasBar = widened.some(({ isRead, isHeld }) => !isRead && !isHeld);
  const isCrowded = commits.committed.some(({ count }) => count > 1);
  const lines = [
    'A dot is a write’s whole wait, for its client.',
    ...(hasBar ? ['A bar is one write, magnified in time.'] : []),
    ...(isCrowded ? ['In a crowd: the median, with a line up to the longest.'] : []),
  ].filter((line) => pen.widthOf(line, 'caption') <= w);
  if (track.h < 40 + 16 * lines.length) return;
  for (const [k, line] of lines.toReversed().entries())
    pen.text(`key ${k}`, line, x, bottom(track) - 5 - 16 * k);
}

export function drawReadouts(pen: Pen, tracks: Tracks, moment: Moment, layout: TracksLayout): void {
  const { readouts } = layout;
  for (const id of TRACK_IDS) {
    const endX = drawTitle(pen, id, tracks.names[id], layout[id]);
    if (readouts) drawBeside(pen, id, moment[id], layout[id], readouts);
    else drawAbove(pen, id, moment[id], layout[id], endX + 8);
  }
  if (!readouts) return;
  const { x, w: maxWidth } = readouts;
  pen.text('clock', `At ${moment.clock}, simulated`, x, MARKS_PX - 7, { face: 'dense' });
  drawCommitKey(pen, tracks, layout, readouts);
  for (const [k, { name, label }] of moment.lanes.entries())
    if (label)
      pen.text(`${name} state`, `${name}: ${label}`, x, baselineOf(laneRow(layout, k)), {
        face: 'dense',
        fill: pen.colors.text,
        maxWidth,
      });
}
