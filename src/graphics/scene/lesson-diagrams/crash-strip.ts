/** A write's timeline, divided by how a crash at each moment ends, with a handle at the chosen moment. */

import { scaleLinear } from 'd3-scale';
import { createMemo } from '../../../base/memoize.ts';
import { drawGripArrows } from '../cluster/marks.ts';
import { clusterViewportIn } from '../cluster/viewport.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../drawing/geometry.ts';
import { font, Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import { blend } from '../theme/color.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DiagramRenderer } from './diagram.ts';
import type { QuestionViewport } from './question-viewport.ts';

export interface Stretch {
  /** It lasts until the next stretch. */
  readonly fromUs: Micros;
  readonly tone: 'fail' | 'plain' | 'ack';
  /** The wordings of its two lines, longest first. */
  readonly titles: readonly string[];
  readonly details: readonly string[];
}

export interface CrashStrip {
  /** Each stands at its share of the width, and time is linear between them. */
  readonly milestones: readonly {
    readonly timeUs: Micros;
    readonly share: number;
    readonly label: string;
  }[];
  /** The times that the arrow keys visit. */
  readonly stopsUs: readonly Micros[];
  /** Empty while the endings are being simulated. */
  readonly stretches: readonly Stretch[];
  readonly handleUs: Micros;
  readonly handleLabel: string;
  /** True if the stretch under the handle is the ending of the run on screen. */
  readonly isChosen: boolean;
}

const SIZES = {
  compact: { gap: 0, handle: 22, stem: 5, band: 36, title: 13, text: 12 },
  usual: { gap: 6, handle: 30, stem: 8, band: 52, title: 16, text: 14 },
  large: { gap: 8, handle: 38, stem: 10, band: 68, title: 23, text: 19 },
};
const MIN_USUAL = { widthPx: 700, heightPx: 460 };
const MIN_LARGE_HEIGHT_PX = 780;
const MARGIN_PX = 4;
const GAP_PX = 2;

/** The handle rides above the stretches, so that it never covers their words. */
function layOut(viewport: QuestionViewport) {
  const { widthPx, top, bottomY, isPresenting } = viewport;
  const heightPx = bottomY - top;
  const isCompact = widthPx < MIN_USUAL.widthPx || heightPx < MIN_USUAL.heightPx;
  const large = isPresenting || heightPx >= MIN_LARGE_HEIGHT_PX ? SIZES.large : SIZES.usual;
  const size = isCompact ? SIZES.compact : large;
  const { area } = clusterViewportIn(viewport, top, bottomY);
  const h = size.handle + size.stem + size.band;
  const box = rect(area.x, bottom(area) - h - MARGIN_PX, area.w, h);
  const band = rect(box.x, bottom(box) - size.band, box.w, size.band);
  return { size, box, band, above: { ...viewport, bottomY: box.y - size.gap } };
}

type Layout = Omit<ReturnType<typeof layOut>, 'above'>;
type Scale = (timeUs: Micros) => number;

/** Only the chosen stretch has a strong fill, so that no other outweighs it. */
function drawStretch(pen: Pen, stretch: Stretch, box: Rect, isChosen: boolean, { size }: Layout) {
  const { stage, text, failText, ackText } = pen.colors;
  const color = { fail: failText, plain: text, ack: ackText }[stretch.tone];
  pen.rect('box', 'band', box, 2, { fill: isChosen ? color : blend(stage, color, 0.09) });
  const { x, y } = center(box);
  const lines = [
    ['title', stretch.titles, font(size.title, 650), y - size.title * 0.2],
    ['detail', stretch.details, font(size.text), y + size.text * 1.05],
  ] as const;
  const style = { fill: isChosen ? stage : color, align: 'center', maxWidth: box.w - 6 } as const;
  for (const [name, wordings, face, baseline] of lines)
    pen.text(name, wordings, x, baseline, { ...style, face });
}

/** Returns the box of the handle's grip. */
function drawHandle(pen: Pen, label: string, x: number, { size, box, band }: Layout): Rect {
  const { primary, stage } = pen.colors;
  const face = font(size.text, 650);
  // The width ignores which digits are shown, so that the grip does not jitter.
  const w = pen.widthOf(label.replace(/\d/g, '0'), face) + size.handle * 1.7;
  const grip = rect(clamp(x - w / 2, box.x - 4, right(box) + 4 - w), box.y, w, size.handle);
  const [middle, base] = [center(grip), bottom(grip) - 6];
  const [from, to] = [Math.max(grip.x, x - 9), Math.min(right(grip), x + 9)];
  const tip = [from, base, to, base, x, band.y + 3];
  pen.polygon('tip', 'mark', tip, { fill: primary, stroke: stage, width: 1 });
  pen.rect('grip', 'chip', grip, 6, { fill: primary });
  const arm = size.handle / 6;
  drawGripArrows(pen, middle, w / 2 - 2 * arm, arm);
  const baseline = middle.y + face.size * 0.36;
  pen.text('label', label, middle.x, baseline, { face, fill: stage, align: 'center' });
  return grip;
}

/** A milestone's label gives way to the handle. */
function drawAxis(pen: Pen, strip: CrashStrip, xOf: Scale, { size, box, band }: Layout): void {
  const { tick } = pen.colors;
  const ticksAt = (times: readonly Micros[], heightPx: number) =>
    times.slice(1, -1).flatMap((timeUs) => [xOf(timeUs), band.y - heightPx, xOf(timeUs), band.y]);
  const style = { stroke: tick, width: 1 };
  const milestonesUs = strip.milestones.map(({ timeUs }) => timeUs);
  pen.lines('ticks', 'ruler', ticksAt(milestonesUs, size.stem), style);
  const edge = [box.x, band.y, right(box), band.y];
  pen.lines('events', 'ruler', [...edge, ...ticksAt(strip.stopsUs, 3)], style);
  const grip = drawHandle(pen, strip.handleLabel, xOf(strip.handleUs), { size, box, band });
  const face = font(size.text);
  let freeX = -Infinity;
  for (const { timeUs, label } of strip.milestones) {
    const w = pen.widthOf(label, face);
    const x = clamp(xOf(timeUs) - w / 2, box.x, right(box) - w);
    if (x < freeX || (x + w + GAP_PX > grip.x && x - GAP_PX < right(grip))) continue;
    pen.text(label, label, x, band.y - size.stem - 4, { face });
    freeX = x + w + 2 * GAP_PX;
  }
}

const chosenStretch = ({ stretches, handleUs, isChosen }: CrashStrip): Stretch | undefined =>
  isChosen ? stretches.findLast(({ fromUs }) => fromUs <= handleUs) : undefined;

function drawStrip(pen: Pen, strip: CrashStrip, xOf: Scale, layout: Layout): void {
  const { band } = layout;
  const { stretches } = strip;
  if (stretches.length === 0) pen.rect('strip', 'band', band, 2, { fill: pen.colors.zone });
  stretches.forEach((stretch, i) => {
    const next = stretches[i + 1];
    const from = xOf(stretch.fromUs) + (i > 0 ? GAP_PX / 2 : 0);
    const to = next ? xOf(next.fromUs) - GAP_PX / 2 : right(band);
    const box = rect(from, band.y, Math.max(1, to - from), band.h);
    const isChosen = stretch === chosenStretch(strip);
    pen.withOwner(`stretch:${i}`, 1, () => drawStretch(pen, stretch, box, isChosen, layout));
  });
  pen.withOwner('strip', 1, () => drawAxis(pen, strip, xOf, layout));
}

const describeStretch = ({ titles, details }: Stretch): string => `${titles[0]}, ${details[0]}`;

/** Draws the strip below another renderer's picture, and makes it a slider. */
export function withCrashStrip<Data>(
  measure: MeasureText,
  renderAbove: DiagramRenderer<Data>,
  stripAt: (data: Data, shownUs: Micros, isDragged: boolean) => CrashStrip | null,
): DiagramRenderer<Data> {
  const layoutMemo = createMemo<ReturnType<typeof layOut>>();
  return (data, viewport, display) => {
    const layout = layoutMemo([viewport], () => layOut(viewport));
    const { draggedValue, shownUs } = display;
    const isDragged = draggedValue !== undefined;
    // A drag is drawn like playback, in which only messages move between two events.
    const time = { shownUs: draggedValue ?? shownUs, isPlaying: isDragged || !!display.isPlaying };
    const picture = renderAbove(data, layout.above, { ...display, ...time });
    const strip = stripAt(data, time.shownUs, isDragged);
    if (!strip) return picture;
    const { box } = layout;
    const xOf = scaleLinear(
      strip.milestones.map(({ timeUs }) => timeUs),
      strip.milestones.map(({ share }) => box.x + share * box.w),
    ).clamp(true);
    const pen = new Pen(sceneColors(display.theme), measure);
    drawStrip(pen, strip, xOf, layout);
    const { scene, dirty, description } = picture;
    const chosen = chosenStretch(strip);
    const endings = strip.stretches.map(describeStretch).join('; ') || 'being simulated';
    return {
      ...picture,
      scene: { ...scene, front: [...scene.front, ...pen.items] },
      ...(dirty && { dirty: { ...dirty, front: true } }),
      // The handle has the pointer, and buttons that follow the messages would cost a layout per frame.
      ...(isDragged && { messageTargets: undefined }),
      boxes: { ...picture.boxes, strip: box },
      description: `${description} The endings, from the earliest crash to the latest: ${endings}.`,
      slider: {
        box,
        label: 'Moment of the crash',
        value: strip.handleUs,
        valueText: chosen ? `${strip.handleLabel}, ${describeStretch(chosen)}` : strip.handleLabel,
        stops: strip.stopsUs,
        valueAt: (share) => Math.round(xOf.invert(box.x + share * box.w)),
      },
    };
  };
}
