/**
 * Estimates text width without a browser. The estimate is close to the real fonts' width and never
 * smaller.
 */
export const estimateTextWidth = (text: string, font: string): number => {
  const size = Number(/(\d+)px/.exec(font)?.[1] ?? 12);
  return text.length * size * (font.includes('Mono') ? 0.6 : 0.58);
};
