/** The axis widens the first write after an action. Unmarked, those few milliseconds would look like an outage. */
import { pairs } from 'd3-array';
import type { Period, Tracks } from '../../../analysis/tracks/tracks.ts';
import { formatSpan } from '../../../text/span.ts';
import { right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { TracksLayout } from './layout.ts';
import type { TrackLabels } from './track-pen.ts';

/** A time counts as widened if it is drawn this many times as wide as the run's average. */
const MIN_MAGNIFICATION = 12;
const MIN_WIDTH_PX = 24;

function findWidenedTimes({ untilUs, outages }: Tracks, { knotsUs, xOf }: TracksLayout): Period[] {
  const averagePxPerUs = (xOf(untilUs) - xOf(0)) / untilUs;
  const periods: Period[] = [];
  for (const [fromUs, toUs] of pairs(knotsUs)) {
    const isWide = xOf(toUs) - xOf(fromUs) > MIN_MAGNIFICATION * averagePxPerUs * (toUs - fromUs);
    const isRed = outages.some((each) => each.fromUs < toUs && fromUs < each.toUs);
    if (isWide && !isRed && toUs <= untilUs) periods.push({ fromUs, toUs, isOpen: false });
  }
  return periods.filter(({ fromUs, toUs }) => xOf(toUs) - xOf(fromUs) >= MIN_WIDTH_PX);
}

export function markWidenedTimes(
  pen: Pen,
  labels: TrackLabels,
  tracks: Tracks,
  layout: TracksLayout,
): void {
  const { muted } = pen.colors;
  const y = layout.commit.y + 14.5;
  const brackets = findWidenedTimes(tracks, layout).flatMap((period) => {
    const box = layout.boxOf(period, layout.commit);
    const time = formatSpan(period.toUs - period.fromUs);
    if (!labels.putWithin([`only ${time}`, time], muted, box, [y + 14])) return [];
    const [from, to] = [box.x + 2.5, right(box) - 2.5];
    return [from, y, to, y, from, y - 3, from, y + 3, to, y - 3, to, y + 3];
  });
  pen.lines('widened', 'ruler', brackets, { stroke: muted, width: 1, cap: 'butt' });
}
