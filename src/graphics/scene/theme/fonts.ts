import { fontFamilies, typeScale as scale } from './tokens.ts';

export interface CanvasFont {
  readonly font: string;
  readonly size: number;
}

/** Text widths are looked up by font, which is much faster for a string that has been used before. */
const fontCache = new Map<string, CanvasFont>();
const MAX_CACHED_FONTS = 500;

/** Creates a font of any size, for pictures whose text scales with the viewport. */
export function createCanvasFont(
  family: keyof typeof fontFamilies,
  size: number,
  weight: number,
): CanvasFont {
  const key = `${family}${weight} ${size}`;
  const cached = fontCache.get(key);
  if (cached) return cached;
  if (fontCache.size >= MAX_CACHED_FONTS) fontCache.clear();
  const created = { font: `${weight} ${size}px ${fontFamilies[family]}`, size };
  fontCache.set(key, created);
  return created;
}

/**
 * The fonts used on the canvas. `microMono` is only for text that the user can also read
 * elsewhere.
 */
export const canvasFonts = {
  microMono: createCanvasFont('mono', 11, 500),
  caption: createCanvasFont('ui', 12, scale.caption.weight),
  figure: createCanvasFont('mono', scale.dense.size, 500),
  name: createCanvasFont('ui', scale.dense.size, 650),
  dense: createCanvasFont('ui', scale.dense.size, scale.dense.weight),
  title: createCanvasFont('ui', scale.body.size, 650),
  reading: createCanvasFont('mono', scale.body.size, 600),
  countSmall: createCanvasFont('ui', 16, 700),
  count: createCanvasFont('ui', scale.chapter.size, 700),
  countLarge: createCanvasFont('ui', scale.hero.size, 700),
  cardTitle: createCanvasFont('ui', 20, 650),
  client: createCanvasFont('ui', 15, 500),
} as const;

export type CanvasFontName = keyof typeof canvasFonts;
