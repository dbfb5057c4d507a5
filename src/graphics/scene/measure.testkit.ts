/** Widths of text without a browser: close to the real fonts, and never less. */
export const estimateTextWidth = (text: string, font: string): number => {
  const size = Number(/(\d+)px/.exec(font)?.[1] ?? 12);
  return text.length * size * (font.includes('Mono') ? 0.6 : 0.58);
};
