/** The cache is cleared when it exceeds this size, since most entries are never reused. */
const MAX_CACHED_WIDTHS = 4_000;

/**
 * Creates a text measurer that caches widths, because the same labels and numbers are measured
 * after every event.
 */
export function createTextMeasurer() {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('This browser cannot measure text.');
  // Nested maps avoid building and hashing a combined key on every call.
  const widthsByFont = new Map<string, Map<string, number>>();
  let cachedCount = 0;
  let currentFont = '';
  /** Call after a font loads, to discard widths that were measured with a fallback font. */
  const clearCache = (): void => {
    widthsByFont.clear();
    cachedCount = 0;
    currentFont = '';
  };
  const measure = (text: string, font: string): number => {
    const cached = widthsByFont.get(font)?.get(text);
    if (cached !== undefined) return cached;
    if (++cachedCount > MAX_CACHED_WIDTHS) clearCache();
    // Setting the font triggers a lookup even if it is unchanged.
    if (font !== currentFont) context.font = font;
    currentFont = font;
    const { width } = context.measureText(text);
    widthsByFont.set(font, (widthsByFont.get(font) ?? new Map()).set(text, width));
    return width;
  };
  return { measure, clearCache };
}
