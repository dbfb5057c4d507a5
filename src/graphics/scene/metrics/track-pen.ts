/** What the tracks share: a logarithmic value axis, dots, and labels that avoid each other. */

import { cross, range } from 'd3-array';
import { type ScaleLogarithmic, scaleLog } from 'd3-scale';
import { formatMillis, formatSeconds } from '../../../text/time.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, encloses, overlaps, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';

export type DurationScale = ScaleLogarithmic<number, number>;

const PADDING_PX = 7;
const MIN_TICK_GAP_PX = 15;
const LABEL_PX = 13;

/** The scale grows by whole decades, so that its marks stand still while a run plays. */
export function durationScale(track: Rect, minUs: number, maxUs: number): DurationScale {
  const high = 10 ** Math.ceil(Math.log10(Math.max(maxUs, 10 * minUs)));
  return scaleLog([minUs, high], [bottom(track) - PADDING_PX, track.y + PADDING_PX]).clamp(true);
}

const formatDecade = (us: number): string => (us < 1e6 ? formatMillis(us) : formatSeconds(us));

/** Places the labels of one track. A label that finds no free place is left out. */
export class TrackLabels {
  readonly #pen: Pen;
  readonly #track: Rect;
  readonly #taken: Rect[] = [];

  constructor(pen: Pen, track: Rect) {
    this.#pen = pen;
    this.#track = track;
  }

  widthOf(text: string): number {
    return this.#pen.widthOf(text);
  }

  /**
   * Draws the text at the first free one of `places`, which are left ends of its baseline. With a
   * `backing`, it hides the lines behind it.
   */
  put(
    text: string,
    fill: string,
    places: readonly (readonly [x: number, y: number])[],
    backing?: string,
  ): boolean {
    const w = this.widthOf(text);
    for (const [x, y] of places) {
      const box = rect(x - 2, y - LABEL_PX + 3, w + 4, LABEL_PX);
      if (!encloses(this.#track, box) || this.#taken.some((each) => overlaps(each, box))) continue;
      const name = `label ${this.#taken.push(box)}`;
      if (backing)
        this.#pen.rect(`${name} backing`, 'label', box, 2, { fill: backing, alpha: 0.85 });
      this.#pen.text(name, text, x, y, { face: 'caption', fill });
      return true;
    }
    return false;
  }

  /** Draws the track's title beside the top of its value axis, and returns where it ends. */
  putTitle(text: string): number {
    const { x, y } = this.#track;
    const { band, text: fill } = this.#pen.colors;
    const box = rect(x, y + 2, this.#pen.widthOf(text, 'name') + 6, LABEL_PX);
    this.#taken.push(box);
    this.#pen.rect('title backing', 'label', box, 2, { fill: band, alpha: 0.85 });
    this.#pen.text('title', text, x + 4, y + LABEL_PX - 1, { face: 'name', fill });
    return right(box);
  }

  /** Centers the first of `texts` that fits in a box, on the first free one of `baselines`. */
  putWithin(
    texts: readonly string[],
    fill: string,
    box: Rect,
    baselines: readonly number[],
    backing?: string,
  ) {
    const text = texts.find((each) => each && this.widthOf(each) + 6 <= box.w);
    if (!text) return false;
    const x = Math.round(box.x + (box.w - this.widthOf(text)) / 2);
    return this.put(text, fill, cross([x], baselines), backing);
  }
}

/** Labels a value to the left of its track. */
export function drawTick(pen: Pen, { x }: Rect, text: string, y: number): void {
  pen.text(`tick ${text}`, text, x - 5, y + 4, { align: 'right' });
}

export function drawDecades(pen: Pen, track: Rect, scale: DurationScale): void {
  const [low = 1, high = 1] = scale.domain();
  const decadePx = scale(high / 10) - scale(high);
  const step = Math.max(1, Math.ceil(MIN_TICK_GAP_PX / decadePx));
  const exponents = range(Math.round(Math.log10(high)), Math.log10(low) - 0.01, -step);
  const ticks = exponents.map((exponent) => 10 ** exponent);
  const lines = ticks.flatMap((us) => {
    const y = Math.round(scale(us)) + 0.5;
    return [track.x, y, right(track), y];
  });
  pen.lines('grid', 'ruler', lines, { stroke: pen.colors.line, width: 1, cap: 'butt' });
  for (const us of ticks) drawTick(pen, track, formatDecade(us), scale(us));
}

/** Draws many dots as one item. A crowd gets squares, which are much faster to paint. */
export function drawDots(
  pen: Pen,
  name: string,
  dots: readonly (readonly [x: number, y: number])[],
  stroke: string,
  size: number,
): void {
  const isRound = size > 3;
  const half = isRound ? 0.01 : size / 2;
  const points = dots.flatMap(([x, y]) => [x - half, y, x + half, y]);
  pen.lines(name, 'mark', points, { stroke, width: size, ...(!isRound && { cap: 'butt' }) });
}
