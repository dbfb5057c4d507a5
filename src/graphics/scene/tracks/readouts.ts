/** Draws each track's name with its value at one moment, beside the track or above it. */
import type { Moment, Readout } from '../../../analysis/tracks/moment.ts';
import type { Tracks } from '../../../analysis/tracks/tracks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { MARKS_PX, TRACK_IDS, type TrackId, type TracksLayout } from './layout.ts';
import { baselineOf, laneRow } from './machine-lanes.ts';

type Column = NonNullable<TracksLayout['readouts']>;

const inkOf = ({ colors }: Pen, { isFault }: Readout): string =>
  isFault ? colors.failText : colors.text;

function drawAbove(pen: Pen, id: TrackId, name: string, readout: Readout, track: Rect): void {
  const y = track.y - 4;
  const namePx = pen.text(`${id} name`, name, track.x, y, { face: 'name', fill: pen.colors.text });
  const maxWidth = track.w - namePx - 12;
  const { value, detail } = readout;
  const text = pen.pickFittingText(
    [detail ? `${value} (${detail})` : value, value],
    'caption',
    maxWidth,
  );
  const style = { face: 'caption', fill: inkOf(pen, readout), maxWidth } as const;
  pen.text(`${id} value`, text, track.x + namePx + 8, y, style);
}

function drawBeside(
  pen: Pen,
  id: TrackId,
  name: string,
  readout: Readout,
  track: Rect,
  { x, w }: Column,
) {
  const { text, muted } = pen.colors;
  pen.text(`${id} name`, name, x, track.y + 13, { face: 'name', fill: text, maxWidth: w });
  const isLow = track.h < 54;
  const y = track.y + (isLow ? 32 : 35);
  const valuePx = pen.text(`${id} value`, readout.value, x, y, {
    face: 'countSmall',
    fill: inkOf(pen, readout),
    maxWidth: w,
  });
  const [detailX, detailY] = isLow ? [x + valuePx + 8, y] : [x, y + 18];
  pen.text(`${id} detail`, readout.detail, detailX, detailY, {
    face: 'dense',
    fill: muted,
    maxWidth: x + w - detailX,
  });
}

function drawCommitKey(pen: Pen, { commits }: Tracks, track: Rect, { x, w }: Column): void {
  const isCrowded = commits.committed.some(({ count }) => count > 1);
  const lines = [
    'A dot is a write’s whole wait, for its client.',
    ...(isCrowded ? ['In a crowd: the median, with a line up to the longest.'] : []),
  ].filter((line) => pen.measure(line, canvasFonts.caption.font) <= w);
  if (track.h < 60 + 16 * lines.length) return;
  for (const [k, line] of lines.toReversed().entries())
    pen.text(`key ${k}`, line, x, bottom(track) - 5 - 16 * k, {
      face: 'caption',
      fill: pen.colors.muted,
    });
}

export function drawReadouts(pen: Pen, tracks: Tracks, moment: Moment, layout: TracksLayout): void {
  const { readouts } = layout;
  const { muted } = pen.colors;
  for (const id of TRACK_IDS)
    if (readouts) drawBeside(pen, id, tracks.names[id], moment[id], layout[id], readouts);
    else drawAbove(pen, id, tracks.names[id], moment[id], layout[id]);
  if (!readouts) return;
  const { x, w: maxWidth } = readouts;
  pen.text('clock', `At ${moment.clock}, simulated`, x, MARKS_PX - 7, {
    face: 'dense',
    fill: muted,
  });
  drawCommitKey(pen, tracks, layout.commit, readouts);
  for (const [k, { name, label }] of moment.lanes.entries())
    if (label)
      pen.text(`${name} state`, `${name}: ${label}`, x, baselineOf(laneRow(layout, k)), {
        face: 'dense',
        fill: pen.colors.text,
        maxWidth,
      });
}
