import { type Face, type FaceName, faces } from '../theme/fonts.ts';
import type { Shades } from '../theme/shades.ts';
import type {
  DisplayItem,
  ItemRole,
  Measure,
  PaintStyle,
  PolyItem,
  Rect,
  Stroke,
  WeaveItem,
} from './display.ts';

export interface Lettering {
  readonly face: FaceName | Face;
  readonly fill: string;
  readonly align?: 'left' | 'center' | 'right';
  /** Longer texts are cut with an ellipsis; when not even that says anything they are left out. */
  readonly maxWidth?: number;
  readonly role?: ItemRole;
  readonly alpha?: number;
}

const ELLIPSIS = '…';
const MIN_VISIBLE_CHARS = 2;

/** The longest beginning of a text that fits, with an ellipsis; empty when too little would be left. */
export function fitted(text: string, font: string, maxWidth: number, measure: Measure): string {
  if (measure(text, font) <= maxWidth) return text;
  for (let n = text.length - 1; n >= MIN_VISIBLE_CHARS; n--) {
    const cut = text.slice(0, n).trimEnd() + ELLIPSIS;
    if (measure(cut, font) <= maxWidth) return cut;
  }
  return '';
}

/** Collects display items of one layer; `owner` names the thing that is being drawn. */
export class Pen {
  readonly items: DisplayItem[] = [];
  readonly colors: Shades;
  readonly measure: Measure;
  owner = '';
  alpha = 1;

  constructor(style: Shades, measure: Measure) {
    this.colors = style;
    this.measure = measure;
  }

  /** Draws for one thing, fainter by `alpha`, then goes on for the one before. */
  for(owner: string, alpha: number, draw: () => void): void {
    const { owner: before, alpha: strength } = this;
    this.owner = owner;
    this.alpha = strength * alpha;
    draw();
    this.owner = before;
    this.alpha = strength;
  }

  #mark(name: string, role: ItemRole, alpha = 1) {
    const strength = this.alpha * alpha;
    return {
      id: this.owner ? `${this.owner}.${name}` : name,
      role,
      ...(this.owner ? { of: this.owner } : {}),
      ...(strength < 1 ? { alpha: strength } : {}),
    };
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
    this.items.push({ kind: 'rect', ...this.#mark(name, role, alpha), x, y, w, h, r, ...style });
  }

  circle(name: string, role: ItemRole, x: number, y: number, r: number, style: PaintStyle): void {
    this.items.push({ kind: 'circle', ...this.#mark(name, role), x, y, r, ...style });
  }

  path(
    name: string,
    role: ItemRole,
    d: string,
    at: readonly [number, number, number],
    style: PaintStyle,
    alpha?: number,
  ): void {
    const [x, y, scale] = at;
    this.items.push({ kind: 'path', ...this.#mark(name, role, alpha), d, x, y, scale, ...style });
  }

  lines(
    name: string,
    role: ItemRole,
    points: readonly number[],
    stroke: Stroke,
    alpha?: number,
  ): void {
    if (points.length > 0) {
      this.items.push({ kind: 'lines', ...this.#mark(name, role, alpha), points, ...stroke });
    }
  }

  poly(
    name: string,
    role: ItemRole,
    points: readonly number[],
    style: PaintStyle & Pick<PolyItem, 'fade'>,
    closed = false,
  ): void {
    this.items.push({ kind: 'poly', ...this.#mark(name, role), points, ...style, closed });
  }

  glow(name: string, x: number, y: number, r: number, fill: string, alpha: number): void {
    this.items.push({ kind: 'glow', ...this.#mark(name, 'light', alpha), x, y, r, fill });
  }

  hatch(name: string, box: Rect, r: number, stroke: string, alpha: number, pitch = 6): void {
    const { x, y, w, h } = box;
    this.items.push({
      kind: 'hatch',
      ...this.#mark(name, 'state', alpha),
      x,
      y,
      w,
      h,
      r,
      stroke,
      pitch,
      width: 1.5,
    });
  }

  weave(
    name: string,
    role: ItemRole,
    area: Rect,
    tile: Pick<WeaveItem, 'at' | 'tileW' | 'tileH' | 'parts'>,
  ): void {
    const { x, y, w, h } = area;
    this.items.push({ kind: 'weave', ...this.#mark(name, role), x, y, w, h, ...tile });
  }

  /** Of several wordings, longest first, the first that has room; the last where none has. */
  wording(alternatives: readonly string[], face: FaceName | Face, maxWidth: number): string {
    const { font } = typeof face === 'string' ? faces[face] : face;
    return (
      alternatives.find((each) => this.measure(each, font) <= maxWidth) ?? alternatives.at(-1) ?? ''
    );
  }

  /** Writes a text with its baseline at `y`; returns the width it took, 0 when it was left out. */
  text(name: string, text: string, x: number, y: number, how: Lettering): number {
    const { font, size } = typeof how.face === 'string' ? faces[how.face] : how.face;
    const shown =
      how.maxWidth === undefined ? text : fitted(text, font, how.maxWidth, this.measure);
    if (!shown) return 0;
    const w = this.measure(shown, font);
    this.items.push({
      kind: 'text',
      ...this.#mark(name, how.role ?? 'label', how.alpha),
      x,
      y,
      text: shown,
      font,
      size,
      fill: how.fill,
      align: how.align ?? 'left',
      w,
    });
    return w;
  }
}
