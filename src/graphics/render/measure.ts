import type { MeasureText } from '../scene/drawing/display-list.ts';

/** The cache is cleared when it exceeds this size, since most entries are never reused. */
const MAX_CACHED_WIDTHS = 4_000;

interface TextMeasurer {
  readonly measure: MeasureText;
  /** Call after a font loads, to discard widths that were measured with a fallback font. */
  clearCache(): void;
}

/**
 * Creates a text measurer that caches widths, because the same labels and numbers are measured
 * after every event.
 */
export function createTextMeasurer(): TextMeasurer {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('This browser cannot measure text.');
  const cache = new Map<string, number>();
  const measure = (text: string, font: string): number => {
    const key = `${font}|${text}`;
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    if (cache.size > MAX_CACHED_WIDTHS) cache.clear();
    context.font = font;
    const { width } = context.measureText(text);
    cache.set(key, width);
    return width;
  };
  return { measure, clearCache: () => cache.clear() };
}
