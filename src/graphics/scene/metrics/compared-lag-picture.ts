/** Draws both systems' replica lag as one track. Its lines change with the run, its labels with the playhead. */
import { cross, sum } from 'd3-array';
import type { ComparedLag, LagReadout } from '../../../analysis/metrics/compared-lag.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../drawing/geometry.ts';
import { createSceneLayers, NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Picture, Viewport } from '../drawing/picture.ts';
import { drawClimb, drawLine, lagScaleOf } from './lag-track.ts';
import { layOutAxis, type TimeAxis } from './layout.ts';
import { type DurationScale, drawDecades, TrackLabels } from './track-pen.ts';

interface LagFocus {
  readonly timeUs: number;
  readonly readouts: readonly LagReadout[];
  readonly description: string;
}

const ROW_PX = 14;
/** The room that the whole title needs. */
const TITLE_PX = 80;
/** A label stands this far above its value, and this far from the playhead. */
const CLEARANCE_PX = 6;

const inkOf = ({ colors }: Pen, side: LagReadout['side']): string =>
  side === 'mysql' ? colors.warnText : colors.pageText;

/** Each label stands beside the playhead: after it at the height of its value, or else above its line. */
function drawReadouts(
  pen: Pen,
  labels: TrackLabels,
  readouts: readonly LagReadout[],
  playheadX: number,
  area: Rect,
  y: DurationScale,
): void {
  const [top, low] = [area.y + ROW_PX - 2, bottom(area) - 3];
  const within = (baseline: number): number => clamp(baseline, top, low);
  const widthPx = Math.max(...readouts.map(({ text }) => labels.widthOf(text)));
  const isAfter = playheadX + widthPx + 2 * CLEARANCE_PX <= right(area);
  for (const { side, text, lagUs } of readouts.toReversed()) {
    const idle = side === 'mysql' ? top : low;
    const wanted = lagUs === null ? idle : y(Math.max(1, lagUs)) + (isAfter ? 4 : -CLEARANCE_PX);
    const x = isAfter ? playheadX + CLEARANCE_PX : playheadX - CLEARANCE_PX - labels.widthOf(text);
    const offsets = [0, -4, -8, -ROW_PX, -ROW_PX - 4, ROW_PX, 2 * ROW_PX];
    const places = offsets.map((offset) => [x, within(within(wanted) + offset)] as const);
    labels.put(text, inkOf(pen, side), places, pen.colors.band);
  }
}

/** On a narrow track, labels beside the playhead would hide the lines, so they share the top row. */
function drawReadoutRow(
  pen: Pen,
  labels: TrackLabels,
  readouts: readonly LagReadout[],
  track: Rect,
) {
  let x = right(track) + CLEARANCE_PX - 3;
  for (const { side, text } of readouts.toReversed()) {
    x -= labels.widthOf(text) + CLEARANCE_PX;
    const places = cross(
      [Math.max(x, track.x + 2)],
      [track.y + ROW_PX - 2, track.y + 2 * ROW_PX - 2],
    );
    labels.put(text, inkOf(pen, side), places, pen.colors.band);
  }
}

export function renderComparedLag(
  lag: ComparedLag,
  axis: TimeAxis,
  untilUs: number,
  viewport: Viewport,
): (focus: LagFocus) => Picture {
  const track = rect(axis.leftPx, 1, axis.widthPx, viewport.heightPx - 3);
  const layout = { ...layOutAxis(axis, untilUs), lag: track };
  const { ground, actors, scene } = createSceneLayers(viewport);
  const { colors } = ground;
  const y = lagScaleOf([...lag.aurora, lag.mysql], track);
  ground.rect('track', 'band', track, 3, { fill: colors.band });
  drawDecades(actors, track, y);
  for (const line of [...lag.aurora, lag.mysql]) {
    const stroke = line === lag.mysql ? colors.warnText : colors.page;
    const canvas = { pen: actors, layout, y };
    drawLine(canvas, line, { stroke, width: line.isFeatured ? 2 : 1 });
    for (const [k, climb] of line.climbs.entries())
      drawClimb(canvas, `${line.id} climb ${k}`, climb, stroke);
  }
  return ({ timeUs, readouts, description }) => {
    const { front: pen } = createSceneLayers(viewport);
    const area = { ...track, w: viewport.widthPx - track.x };
    const labels = new TrackLabels(pen, area);
    const isNarrow = viewport.widthPx < NARROW_VIEWPORT_PX;
    const readoutsPx = sum(readouts, ({ text }) => labels.widthOf(text) + CLEARANCE_PX);
    const isTight = isNarrow && readoutsPx > track.w - TITLE_PX;
    const titleEndX = labels.putTitle(isTight ? 'Lag' : 'Replica lag');
    if (isNarrow) drawReadoutRow(pen, labels, readouts, track);
    else drawReadouts(pen, labels, readouts, layout.xOf(timeUs), area, y);
    const baseline = track.y + ROW_PX - 2;
    // Beside the track, the definition hides none of the highest lags.
    const asideX = right(area) - labels.widthOf(lag.definition) - 2 * CLEARANCE_PX;
    const asides = [baseline, bottom(area) - 3].map((y) => [asideX, y] as const);
    const isAside = asideX > right(track) && labels.put(lag.definition, colors.muted, asides);
    lag.subtitles
      .slice(Number(isAside))
      .some((text) =>
        labels.put(text, colors.muted, [[titleEndX + CLEARANCE_PX, baseline]], colors.band),
      );
    for (const gap of lag.gaps.filter(({ isOpen }) => !isOpen)) {
      const texts = [`MySQL: ${gap.label}`];
      const baselines = [baseline + ROW_PX, baseline];
      labels.putWithin(texts, colors.warnText, layout.boxOf(gap, track), baselines, colors.band);
    }
    // The first replica's line begins before the one that the readout names.
    const first = lag.aurora.find(({ isFeatured }) => !isFeatured);
    const start = first?.pieces[0]?.[0];
    if (first && start && readouts.every(({ text }) => !text.includes(first.id)))
      labels.put(first.id, colors.pageText, [[layout.xOf(start.timeUs) + 4, y(start.maxUs) - 5]]);
    return { scene: { ...scene, front: pen.items }, hitTargets: [], description };
  };
}
