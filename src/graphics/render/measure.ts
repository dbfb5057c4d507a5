import type { MeasureText } from '../scene/drawing/display-list.ts';

/** More texts than this are not remembered: most would never be asked for again. */
const MAX_CACHED_WIDTHS = 4_000;

interface TextMeasurer {
  readonly measure: MeasureText;
  /** What was measured with a font that had not arrived yet is measured again. */
  clearCache(): void;
}

/** Widths of texts, remembered: the same names and figures are measured at every event. */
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
