import { rgb } from 'd3-color';
import { interpolateRgb } from 'd3-interpolate';

const blends = new Map<string, string>();

/**
 * Returns the `#rrggbb` color at `ratio` (0 to 1) between two colors. Cached, because pictures
 * blend the same few colors in every frame. Do not animate `ratio`, or the cache keeps growing.
 */
export function blend(from: string, to: string, ratio: number): string {
  const key = from + to + ratio;
  const cached = blends.get(key);
  if (cached) return cached;
  const color = rgb(interpolateRgb(from, to)(ratio)).formatHex();
  blends.set(key, color);
  return color;
}
