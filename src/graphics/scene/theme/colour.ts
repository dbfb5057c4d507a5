import { interpolateRound } from 'd3-interpolate';

const CHANNELS = [1, 3, 5] as const;

const channel = (color: string, at: number): number => Number.parseInt(color.slice(at, at + 2), 16);

const hex = (value: number): string => value.toString(16).padStart(2, '0');

/**
 * A colour between two, both as `#rrggbb`: `share` 0 gives the first, 1 the second. It interpolates
 * each channel, because `interpolateRgb` would add d3-color to the first script.
 */
export function mixed(from: string, to: string, share: number): string {
  const parts = CHANNELS.map((at) => interpolateRound(channel(from, at), channel(to, at))(share));
  return `#${parts.map(hex).join('')}`;
}
