import type { Measure } from '../scene/drawing/display.ts';

/** More texts than this are not remembered: most would never be asked for again. */
const MAX_CACHED_WIDTHS = 4_000;

interface Ruler {
  readonly measure: Measure;
  /** What was measured with a font that had not arrived yet is measured again. */
  forget(): void;
}

/** Widths of texts, remembered: the same names and figures are measured at every event. */
export function createRuler(): Ruler {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('This browser cannot measure text.');
  const cache = new Map<string, number>();
  const measure = (text: string, font: string): number => {
    const key = `${font}|${text}`;
    const found = cache.get(key);
    if (found !== undefined) return found;
    if (cache.size > MAX_CACHED_WIDTHS) cache.clear();
    context.font = font;
    const { width } = context.measureText(text);
    cache.set(key, width);
    return width;
  };
  return { measure, forget: () => cache.clear() };
}
