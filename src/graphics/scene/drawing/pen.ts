import { graphemes } from '../../../text/graphemes.ts';
import { type CanvasFont, type CanvasFontName, canvasFonts } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type {
  DisplayItem,
  ItemRole,
  LinesItem,
  MeasureText,
  PaintStyle,
  PatternItem,
  PolyItem,
  Rect,
  StrokeStyle,
} from './display-list.ts';

export type LineStyle = StrokeStyle & Pick<LinesItem, 'cap'>;

export interface TextStyle {
  readonly face: CanvasFontName | CanvasFont;
  readonly fill: string;
  readonly align?: 'left' | 'center' | 'right';
  /**
   * Longer text is truncated with an ellipsis, or omitted if fewer than two characters would
   * remain.
   */
  readonly maxWidth?: number;
  readonly role?: ItemRole;
  readonly alpha?: number;
}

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
  #add(item: DisplayItem, alpha = 1): void {
    const fields: { id: string; of?: string; alpha?: number } = item;
    if (this.owner) {
      fields.id = `${this.owner}.${item.id}`;
      fields.of = this.owner;
    }
    if (this.alpha * alpha < 1) fields.alpha ??= this.alpha * alpha;
    this.items.push(item);
  }

  rect(
    name: string,
    role: ItemRole,
    box: Rect,
    r: number,
    style: PaintStyle,
    alpha?: number,
  ): void {
    const { x, y, w, h } = box;
    this.#add({ kind: 'rect', id: name, role, x, y, w, h, r: validRadius(r), ...style }, alpha);
  }

  circle(name: string, role: ItemRole, x: number, y: number, r: number, style: PaintStyle): void {
    this.#add({ kind: 'circle', id: name, role, x, y, r: validRadius(r), ...style });
  }

  path(
    name: string,
    role: ItemRole,
    d: string,
    at: readonly [number, number, number],
    style: PaintStyle & { readonly clip?: Rect },
    alpha?: number,
  ): void {
    const [x, y, scale] = at;
    this.#add({ kind: 'path', id: name, role, d, x, y, scale, ...style }, alpha);
  }

  lines(
    name: string,
    role: ItemRole,
    points: readonly number[],
    stroke: LineStyle,
    alpha?: number,
  ): void {
    if (points.length > 0) {
      this.#add({ kind: 'lines', id: name, role, points, ...stroke }, alpha);
    }
  }

  poly(
    name: string,
    role: ItemRole,
    points: readonly number[],
    style: PaintStyle & Pick<PolyItem, 'fade'>,
    closed = false,
  ): void {
    this.#add({ kind: 'poly', id: name, role, points, ...style, closed });
  }

  hatch(name: string, box: Rect, r: number, stroke: string, alpha: number, pitch = 6): void {
    const { x, y, w, h } = box;
    this.#add(
      {
        kind: 'hatch',
        id: name,
        role: 'state',
        x,
        y,
        w,
        h,
        r: validRadius(r),
        stroke,
        pitch,
        width: 1.5,
      },
      alpha,
    );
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

  /**
   * Returns the first alternative that fits in `maxWidth`, or the last if none fits. Pass the
   * alternatives longest first.
   */
  pickFittingText(
    alternatives: readonly string[],
    face: CanvasFontName | CanvasFont,
    maxWidth: number,
  ): string {
    const { font } = typeof face === 'string' ? canvasFonts[face] : face;
    return (
      alternatives.find((each) => this.measure(each, font) <= maxWidth) ?? alternatives.at(-1) ?? ''
    );
  }

  /** Draws text with its baseline at `y`. Returns the width drawn, or 0 if the text was omitted. */
  text(name: string, text: string, x: number, y: number, style: TextStyle): number {
    const { font, size } = typeof style.face === 'string' ? canvasFonts[style.face] : style.face;
    const visibleText =
      style.maxWidth === undefined ? text : this.truncate(text, font, style.maxWidth, this.measure);
    if (!visibleText) return 0;
    const w = this.measure(visibleText, font);
    this.#add(
      {
        kind: 'text',
        id: name,
        role: style.role ?? 'label',
        x,
        y,
        text: visibleText,
        font,
        size,
        fill: style.fill,
        align: style.align ?? 'left',
        w,
      },
      style.alpha,
    );
    return w;
  }
}
