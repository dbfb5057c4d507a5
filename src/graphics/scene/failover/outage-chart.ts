/** Charts both outages to one scale, as far as they have come, and says what they leave out. */

import { scaleLinear } from 'd3-scale';
import type { Wordings } from '../../../analysis/cluster/model.ts';
import type { FailoverModel, FailoverResult } from '../../../analysis/failover/model.ts';
import { formatSeconds } from '../../../text/time.ts';
import type { Rect } from '../drawing/display-list.ts';
import { after, insetRect, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { wrapText } from '../drawing/wrap-text.ts';
import { blend } from '../theme/color.ts';
import type { FailoverLayout } from './layout.ts';

/** The scale is the same for every load, and fits the replay of a full log. */
const AXIS_US = 28_000_000;

/** Aurora User Guide, “High availability”, and Amazon RDS User Guide, “Multi-AZ DB instances”. */
export const PUBLISHED_TIMES = [
  'AWS reports under 60\u00a0s for Aurora, and 60 to 120\u00a0s for RDS Multi-AZ. Replay is the only part of that gap that we simulate.',
  'AWS reports under 60\u00a0s against 60 to 120\u00a0s. Of that gap, we simulate only replay.',
] as const;

/** Only MySQL's recovery is scaled up to a real database's, so Aurora's gets the paper's time and not ours. */
const AURORA_OPEN = [
  'open (paper: recovery alone is generally under 10\u00a0s)',
  'open (paper: generally under 10\u00a0s)',
  'open',
];

/** Draws the longest wording that fits a box in one line or several. */
export function drawParagraph(
  pen: Pen,
  name: string,
  wordings: Wordings,
  box: Rect,
  { face }: FailoverLayout,
): void {
  const { font, size } = face(14);
  const linePx = size + 2;
  const lines =
    wordings
      .map((text) => wrapText(text, font, box.w, pen.measure))
      .find(({ length }) => length * linePx <= box.h) ?? [];
  const top = box.y + (box.h - lines.length * linePx) / 2;
  lines.forEach((line, k) => {
    pen.labelIn(`${name}-${k}`, line, rect(box.x, top + k * linePx, box.w, linePx), {
      face: face(14),
    });
  });
}

function drawOutage(
  pen: Pen,
  { face, px }: FailoverLayout,
  track: Rect,
  { crashUs, restartedUs, openUs, replayedRecords }: FailoverResult,
  timeUs: number,
): void {
  const { colors } = pen;
  const xOf = scaleLinear([crashUs, crashUs + AXIS_US], [track.x, right(track)]).clamp(true);
  /** Returns the bar so far, which is visible however short it is. */
  const drawBar = (name: string, fromUs: number, toUs: number, fill: string): Rect => {
    const bar = {
      ...track,
      x: xOf(fromUs),
      w: Math.max(2, xOf(Math.min(toUs, timeUs)) - xOf(fromUs)),
    };
    pen.rect(name, 'mark', bar, 2, { fill });
    return bar;
  };
  const label = (name: string, wordings: Wordings, box: Rect, fill: string): number =>
    pen.labelIn(`${name}-label`, wordings, insetRect(box, px(8), 0), { face: face(14, 600), fill });
  const length = formatSeconds(Math.min(restartedUs, timeUs) - crashUs, 1);
  const waits = [
    `noticing the crash and restarting: ${length}, which we set equal`,
    `noticing, restarting: ${length}, set equal`,
    `waits, set equal: ${length}`,
    'waits, set equal',
  ];
  const waitsBar = drawBar(
    'waits',
    crashUs,
    restartedUs,
    blend(colors.surface, colors.muted, 0.25),
  );
  label('waits', waits, waitsBar, colors.text);
  if (timeUs < restartedUs) return;
  const hasReplay = replayedRecords > 0;
  const bar = drawBar('recovery', restartedUs, openUs, hasReplay ? colors.fail : colors.ack);
  const rest = after(track, right(bar) - track.x);
  const isNamed = !hasReplay || label('replay', ['replay'], bar, colors.onFail) > 0;
  if (timeUs < openUs) label('result', isNamed ? [] : ['replay'], rest, colors.failText);
  else if (hasReplay)
    label('result', [isNamed ? 'open' : 'replay, then open', 'open'], rest, colors.ackText);
  else label('result', AURORA_OPEN, rest, colors.ackText);
}

export function drawOutages(
  pen: Pen,
  layout: FailoverLayout,
  { aurora, mysql, timeUs }: FailoverModel,
): void {
  const { chart, face, px } = layout;
  const gapPx = px(4);
  const h = (chart.h - gapPx) / 2;
  Object.entries({ Aurora: aurora, MySQL: mysql }).forEach(([name, side], k) => {
    const line = { ...chart, y: chart.y + k * (h + gapPx), h };
    const result = side?.recording.result;
    pen.labelIn(name, name, line, { face: face(15, 650), fill: pen.colors.text });
    if (result)
      pen.withOwner(name, 1, () =>
        drawOutage(pen, layout, after(line, Math.max(48, px(66))), result, timeUs),
      );
  });
}
