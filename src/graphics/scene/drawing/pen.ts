import { graphemes } from '../../../text/graphemes.ts';
import {
  type CanvasFont,
  type CanvasFontName,
  canvasFonts,
  createCanvasFont,
} from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type {
  DisplayItem,
  ItemRole,
  LinesItem,
  MeasureText,
  PaintStyle,
  PathItem,
  PatternItem,
  PolyItem,
  Rect,
  StrokeStyle,
  TextItem,
} from './display-list.ts';
import { ALIGN_SHARES } from './geometry.ts';

export type LineStyle = StrokeStyle & Pick<LinesItem, 'cap' | 'alpha'>;
type PolyStyle = PaintStyle & Pick<PolyItem, 'fade' | 'alpha'>;

export interface TextStyle {
  /** The default is the `caption` font, in the theme's `muted` color. */
  readonly face?: CanvasFontName | CanvasFont;
  readonly fill?: string;
  readonly align?: TextItem['align'];
  /** If no wording fits, the last is truncated (`truncateToWidth`). */
  readonly maxWidth?: number;
  /** If no wording fits, the text is omitted. */
  readonly fitWidth?: number;
}

/** A text, or its alternative wordings from the longest to the shortest. */
type Text = string | readonly string[];
type Opacity = Pick<DisplayItem, 'alpha'>;

export const font = (size: number, weight = 500): CanvasFont =>
  createCanvasFont('ui', size, weight);

const resolveFont = (face: TextStyle['face'] = canvasFonts.caption): CanvasFont =>
  typeof face === 'string' ? canvasFonts[face] : face;

/** Returns the baseline that centers a line of text on `y`. */
export const baselineAt = (y: number, { size }: CanvasFont): number => Math.round(y + size * 0.35);

const ELLIPSIS = '…';
const MIN_VISIBLE_CHARS = 2;

/**
 * Returns the text if it fits, or else its longest prefix that fits with an ellipsis. Returns an
 * empty string if fewer than two characters would remain.
 */
export function truncateToWidth(
  text: string,
  font: string,
  maxWidth: number,
  measure: MeasureText,
): string {
  if (measure(text, font) <= maxWidth) return text;
  const characters = graphemes(text);
  for (let n = characters.length - 1; n >= MIN_VISIBLE_CHARS; n--) {
    const truncated = characters.slice(0, n).join('').trimEnd() + ELLIPSIS;
    if (measure(truncated, font) <= maxWidth) return truncated;
  }
  return '';
}

export type Truncate = typeof truncateToWidth;

/** A layout with no space left has negative sizes, and a canvas throws on a negative radius. */
const validRadius = (r: number): number => Math.max(0, r);

/**
 * Collects the display items of one layer. Each item is tagged with the current `owner`, the ID of
 * the entity being drawn.
 */
export class Pen {
  readonly items: DisplayItem[];
  readonly colors: SceneColors;
  readonly measure: MeasureText;
  owner = '';
  alpha = 1;
  /** Cuts text to its `maxWidth`. A picture of a row's values replaces it. */
  truncate = truncateToWidth;

  constructor(style: SceneColors, measure: MeasureText, items: DisplayItem[] = []) {
    this.items = items;
    this.colors = style;
    this.measure = measure;
  }

  /** Returns a pen that adds to the same items, with some colors replaced. */
  recolored(colors: Partial<SceneColors>): Pen {
    const pen = new Pen({ ...this.colors, ...colors }, this.measure, this.items);
    pen.truncate = this.truncate;
    pen.owner = this.owner;
    pen.alpha = this.alpha;
    return pen;
  }

  /**
   * Calls `draw` with the given owner and with the opacity multiplied by `alpha`, then restores
   * both.
   */
  withOwner(owner: string, alpha: number, draw: () => void): void {
    const { owner: previousOwner, alpha: opacity } = this;
    this.owner = owner;
    this.alpha = opacity * alpha;
    draw();
    this.owner = previousOwner;
    this.alpha = opacity;
  }

  /**
   * Adds a new item under the current owner and opacity. An absent owner and full opacity are omitted.
   * Assigning these fields is much faster than spreading them into each item.
   */
  #add(item: DisplayItem): void {
    const fields: { id: string; of?: string; alpha?: number } = item;
    if (this.owner) {
      fields.id = `${this.owner}.${item.id}`;
      fields.of = this.owner;
    }
    const alpha = this.alpha * (item.alpha ?? 1);
    if (alpha < 1) fields.alpha = alpha;
    else if (item.alpha !== undefined) delete fields.alpha;
    this.items.push(item);
  }

  rect(name: string, role: ItemRole, box: Rect, r: number, style: PaintStyle & Opacity): void {
    const { x, y, w, h } = box;
    this.#add({ kind: 'rect', id: name, role, x, y, w, h, r: validRadius(r), ...style });
  }

  circle(name: string, role: ItemRole, x: number, y: number, r: number, style: PaintStyle): void {
    this.#add({ kind: 'circle', id: name, role, x, y, r: validRadius(r), ...style });
  }

  path(
    name: string,
    role: ItemRole,
    d: string,
    at: readonly [number, number, number],
    style: PaintStyle & Pick<PathItem, 'clip' | 'alpha'>,
  ): void {
    const [x, y, scale] = at;
    this.#add({ kind: 'path', id: name, role, d, x, y, scale, ...style });
  }

  lines(name: string, role: ItemRole, points: readonly number[], style: LineStyle): void {
    if (points.length > 0) this.#add({ kind: 'lines', id: name, role, points, ...style });
  }

  poly(name: string, role: ItemRole, points: readonly number[], style: PolyStyle): void {
    this.#add({ kind: 'poly', id: name, role, points, ...style, closed: false });
  }

  polygon(name: string, role: ItemRole, points: readonly number[], style: PolyStyle): void {
    this.#add({ kind: 'poly', id: name, role, points, ...style, closed: true });
  }

  hatch(name: string, box: Rect, r: number, stroke: string, alpha: number, pitch = 6): void {
    const { x, y, w, h } = box;
    const style = { stroke, pitch, width: 1.5, alpha };
    this.#add({ kind: 'hatch', id: name, role: 'state', x, y, w, h, r: validRadius(r), ...style });
  }

  pattern(
    name: string,
    role: ItemRole,
    area: Rect,
    tile: Pick<PatternItem, 'at' | 'tileW' | 'tileH' | 'parts'>,
  ): void {
    const { x, y, w, h } = area;
    this.#add({ kind: 'weave', id: name, role, x, y, w, h, ...tile });
  }

  widthOf(text: string, face?: TextStyle['face']): number {
    return this.measure(text, resolveFont(face).font);
  }

  /** Returns the first wording that fits, or else `fallback`. */
  fit(wordings: readonly string[], face: TextStyle['face'], maxWidth: number, fallback = '') {
    return wordings.find((each) => this.widthOf(each, face) <= maxWidth) ?? fallback;
  }

  /** Returns the first wording that fits, or else the last. */
  pickFittingText(wordings: readonly string[], face: TextStyle['face'], maxWidth: number): string {
    return this.fit(wordings, face, maxWidth, wordings.at(-1));
  }

  #wording(text: Text, { face, fitWidth, maxWidth = Infinity }: TextStyle): string {
    if (fitWidth !== undefined)
      return this.fit(typeof text === 'string' ? [text] : text, face, fitWidth);
    return typeof text === 'string' ? text : this.pickFittingText(text, face, maxWidth);
  }

  /** Draws text with its baseline at `y`. Returns the width drawn, or 0 if the text was omitted. */
  text(id: string, wordings: Text, x: number, y: number, style: TextStyle = {}): number {
    const { face, fill = this.colors.muted, align = 'left', maxWidth } = style;
    const { font, size } = resolveFont(face);
    const whole = this.#wording(wordings, style);
    const text =
      maxWidth === undefined ? whole : this.truncate(whole, font, maxWidth, this.measure);
    if (!text) return 0;
    const w = this.measure(text, font);
    this.#add({ kind: 'text', id, role: 'label', x, y, text, font, size, fill, align, w });
    return w;
  }

  /** Like `text`, but vertically centered on `y`. */
  label(name: string, wordings: Text, x: number, y: number, style: TextStyle = {}): number {
    return this.text(name, wordings, x, baselineAt(y, resolveFont(style.face)), style);
  }

  /** Draws the longest wording that fits in a box, if any does, and returns its width. */
  labelIn(name: string, wordings: Text, box: Rect, style: TextStyle = {}): number {
    if (box.h < resolveFont(style.face).size) return 0;
    const x = box.x + box.w * ALIGN_SHARES[style.align ?? 'left'];
    return this.label(name, wordings, x, box.y + box.h / 2, { ...style, fitWidth: box.w });
  }
}
