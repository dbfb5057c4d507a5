/** The stepper's track: a stopwatch, a request's steps, and a handle at the moment that is shown. */
import { least } from 'd3-array';
import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import type { ClusterViewport } from '../cluster/display.ts';
import { cropToGroup } from '../cluster/layout/omit.ts';
import { drawGripArrows } from '../cluster/marks.ts';
import { formatElapsed } from '../cluster/services.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect, rectAround, right } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { PictureSlider } from './diagram.ts';

/** Each `share` is a place on the track, from 0 to 1. */
export interface StepTrack {
  readonly steps: readonly {
    readonly share: number;
    readonly label: string;
    readonly isFailure: boolean;
  }[];
  readonly acts: readonly { readonly share: number; readonly isFault: boolean }[];
  readonly stops: readonly number[];
  readonly share: number;
  readonly elapsedUs: Micros;
  /** What the time is measured from, such as "the UPDATE". */
  readonly origin: string;
}

const SIZES = {
  low: { h: 24, grip: 20, gripW: 34, text: 12, clockW: 112 },
  compact: { h: 35, grip: 20, gripW: 34, text: 12, clockW: 62 },
  usual: { h: 46, grip: 24, gripW: 68, text: 13, clockW: 200 },
  large: { h: 58, grip: 30, gripW: 84, text: 16, clockW: 246 },
};
/** The height that the cluster's picture keeps below its zones, for a stopwatch or a note. */
const FOOT_PX = 24;
const LABEL_GAP_PX = 6;
/** The handle rests on a step or an act that lies within this share of its own width. */
const SNAP_SHARE = 1 / 6;

function sizeFor({ area: { w, h }, isPresenting }: ClusterViewport) {
  if (h < 300) return SIZES.low;
  if (w < 740 || h < 460) return SIZES.compact;
  return isPresenting || h >= 780 ? SIZES.large : SIZES.usual;
}

/** A small picture gives the row below its zones to the track, unless a note, a link or an LSN may need it. */
export function canTakeFoot(model: ClusterModel, viewport: ClusterViewport): boolean {
  const needsFoot = model.opened || model.wayBack || model.log.markers.length > 0;
  if (needsFoot || sizeFor(viewport).h >= SIZES.usual.h) return false;
  return !cropToGroup(model, layOutTrack(viewport, true).above.area).omitted;
}

export function layOutTrack(viewport: ClusterViewport, takesFoot: boolean) {
  const { area } = viewport;
  const size = sizeFor(viewport);
  const row = rect(area.x + 4, bottom(area) + 2 - size.h, area.w - 8, size.h);
  const box = rect(row.x + size.clockW, row.y, row.w - size.clockW, row.h);
  const rail = rect(box.x + size.gripW / 2, row.y + size.grip / 2 + 1, box.w - size.gripW, 0);
  const coveredPx = takesFoot ? FOOT_PX - 2 : 0;
  const above: ClusterViewport = {
    ...viewport,
    area: { ...area, h: row.y - area.y + coveredPx },
    coveredPx,
  };
  return { size, row, box, rail, above };
}

export type TrackLayout = ReturnType<typeof layOutTrack>;

const xOf = (rail: Rect, share: number): number => rail.x + share * rail.w;
const labelBaseline = ({ row, size }: TrackLayout): number =>
  row.y + size.grip + size.text * 1.3 - 3;

function drawClock(pen: Pen, { elapsedUs, origin }: StepTrack, layout: TrackLayout): void {
  const { row, rail, size } = layout;
  const [strong, face] = [font(size.text * 1.25, 700), font(size.text)];
  const baseline = rail.y + strong.size * 0.36;
  pen.text('time', formatElapsed(elapsedUs), row.x, baseline, {
    face: strong,
    fill: pen.colors.text,
  });
  const wordings = [`since ${origin} (simulated)`, 'simulated'];
  const words = pen.pickFittingText(wordings, face, size.clockW);
  const [x, y] = size === SIZES.low ? [row.x + 54, baseline] : [row.x, labelBaseline(layout)];
  pen.text('since', words, x, y, { face });
}

/** Where not all labels fit, the nearest step's comes first, and then the outcome's. */
function drawLabels(pen: Pen, { steps, share }: StepTrack, layout: TrackLayout): void {
  const { box, rail, size } = layout;
  const { text, muted, failText } = pen.colors;
  const face = font(size.text);
  const nearest = least(steps, (step) => Math.abs(step.share - share));
  const taken: (readonly [number, number])[] = [];
  for (const step of new Set([nearest, ...steps.toReversed()])) {
    if (!step) continue;
    const w = pen.widthOf(step.label, face);
    const x = clamp(xOf(rail, step.share) - w / 2, box.x, right(box) - w);
    if (taken.some(([from, to]) => x < to + LABEL_GAP_PX && from < x + w + LABEL_GAP_PX)) continue;
    taken.push([x, x + w]);
    const fill = step.share === share ? text : muted;
    pen.text(`label-${steps.indexOf(step)}`, step.label, x, labelBaseline(layout), {
      face,
      fill: step.isFailure ? failText : fill,
    });
  }
}

function drawRail(pen: Pen, { steps, share }: StepTrack, { rail, size }: TrackLayout): void {
  const { primary, line, lineStrong, stage, failText } = pen.colors;
  const [{ y }, r] = [rail, size.grip / 4.5];
  if (steps.length > 1) {
    pen.rect('rail', 'ruler', rect(rail.x, y - 2, rail.w, 4), 2, { fill: line });
    pen.rect('passed', 'ruler', rect(rail.x, y - 2, rail.w * share, 4), 2, { fill: primary });
  }
  for (const [k, step] of steps.entries()) {
    const isReached = step.share <= share;
    const usual = isReached ? primary : lineStrong;
    const stroke = step.isFailure ? failText : usual;
    pen.circle(`step-${k}`, 'mark', xOf(rail, step.share), y, r, {
      fill: isReached ? stroke : stage,
      stroke,
      width: 2,
    });
  }
}

/** A fault is a cross, and a restart is a tick. */
function drawActs(pen: Pen, { acts }: StepTrack, { rail, size }: TrackLayout): void {
  const [{ failText, text }, { y }] = [pen.colors, rail];
  for (const [k, act] of acts.entries()) {
    const [x, arm] = [xOf(rail, act.share), size.grip * 0.3];
    const points = act.isFault
      ? [x - arm, y - arm, x + arm, y + arm, x - arm, y + arm, x + arm, y - arm]
      : [x, y - arm, x, y + arm];
    pen.lines(`act-${k}`, 'mark', points, { stroke: act.isFault ? failText : text, width: 2.5 });
  }
}

function drawHandle(pen: Pen, share: number, { rail, size, above }: TrackLayout): void {
  const { primary, stage } = pen.colors;
  const [x, { y }, { grip, gripW }] = [xOf(rail, share), rail, size];
  pen.rect('handle', 'chip', rectAround({ x, y }, gripW, grip), grip / 2, { fill: primary });
  const arm = grip / 6;
  drawGripArrows(pen, { x, y }, gripW / 2 - 2.2 * arm, arm);
  const face = font(size.text, 650);
  // An audience has nothing to drag.
  if (gripW > 2 * grip && !above.isPresenting)
    pen.text('hint', 'drag', x, y + face.size * 0.3, { face, fill: stage, align: 'center' });
}

function describeMoment({ steps, share, elapsedUs }: StepTrack): string {
  const k = steps.findLastIndex((step) => step.share <= share);
  const [from, to] = [steps[k], steps[k + 1]];
  const place =
    to && from?.share !== share ? `between ${from?.label} and ${to.label}` : from?.label;
  return `${formatElapsed(elapsedUs)}, ${place}`;
}

/** Returns the track's slider. A request that is stuck from its start has none. */
export function drawStepTrack(
  pen: Pen,
  track: StepTrack,
  layout: TrackLayout,
): PictureSlider | undefined {
  const { box, rail, size } = layout;
  const { steps, acts, stops, share, origin } = track;
  pen.withOwner('track', 1, () => {
    drawClock(pen, track, layout);
    drawRail(pen, track, layout);
    drawActs(pen, track, layout);
    if (size !== SIZES.low) drawLabels(pen, track, layout);
    if (steps.length > 1) drawHandle(pen, share, layout);
  });
  if (steps.length < 2) return undefined;
  return {
    box,
    label: `Simulated time since ${origin}`,
    value: share,
    valueText: describeMoment(track),
    stops,
    valueAt(boxShare) {
      const at = clamp((xOf(box, boxShare) - rail.x) / rail.w, 0, 1);
      return (
        [...steps, ...acts].find(
          (each) => Math.abs(each.share - at) * rail.w <= size.gripW * SNAP_SHARE,
        )?.share ?? at
      );
    },
  };
}
