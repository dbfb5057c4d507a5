/**
 * Splits `length` into `count` whole-pixel spans, `gap` apart. Pixels left over from rounding go to
 * the first spans.
 */
export function splitIntoSpans(
  start: number,
  length: number,
  count: number,
  gap: number,
): readonly { readonly at: number; readonly size: number }[] {
  const free = Math.max(0, length - gap * (count - 1));
  const size = Math.floor(free / count);
  const spare = Math.floor(free - size * count);
  let at = start;
  return Array.from({ length: count }, (_, k) => {
    const span = { at, size: size + (k < spare ? 1 : 0) };
    at += span.size + gap;
    return span;
  });
}
