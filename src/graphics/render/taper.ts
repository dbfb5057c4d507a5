export const numberAt = (list: readonly number[], k: number): number => list[k] ?? 0;

/**
 * Returns the outline of a trail that tapers from `width` at its head to a point. Only the first
 * `lengthRatio` (0 to 1) of the path is used, so that a short, bright taper can be drawn over a
 * long, faint one.
 */
export function taperedOutline(
  points: readonly number[],
  width: number,
  lengthRatio: number,
): readonly number[] {
  const last = points.length / 2 - 1;
  const end = Math.max(1, Math.round(last * lengthRatio));
  if (last < 1) return [];
  // The outline runs down the left side and back up the right side.
  const outline = new Array<number>(4 * (end + 1));
  for (let k = 0; k <= end; k++) {
    const before = 2 * Math.max(0, k - 1);
    const after = 2 * Math.min(last, k + 1);
    const dx = numberAt(points, after) - numberAt(points, before);
    const dy = numberAt(points, after + 1) - numberAt(points, before + 1);
    const norm = Math.sqrt(dx * dx + dy * dy) || 1;
    const half = (width / 2) * (1 - k / end);
    const x = numberAt(points, 2 * k);
    const y = numberAt(points, 2 * k + 1);
    const right = outline.length - 2 * (k + 1);
    outline[2 * k] = x - (dy / norm) * half;
    outline[2 * k + 1] = y + (dx / norm) * half;
    outline[right] = x + (dy / norm) * half;
    outline[right + 1] = y - (dx / norm) * half;
  }
  return outline;
}

/** The two overlaid tapers that form a message trail. */
export const TRAIL_TAPERS = [
  { lengthRatio: 1, opacity: 0.34 },
  { lengthRatio: 0.55, opacity: 0.5 },
] as const;
