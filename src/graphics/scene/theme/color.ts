import { interpolateRound } from 'd3-interpolate';

const CHANNEL_OFFSETS = [1, 3, 5] as const;

const parseChannel = (color: string, offset: number): number =>
  Number.parseInt(color.slice(offset, offset + 2), 16);

const toHexByte = (value: number): string => value.toString(16).padStart(2, '0');

/**
 * A colour between two, both as `#rrggbb`: `ratio` 0 gives the first, 1 the second. It interpolates
 * each channel, because `interpolateRgb` would add d3-color to the first script.
 */
export function mixColors(from: string, to: string, ratio: number): string {
  const parts = CHANNEL_OFFSETS.map((offset) =>
    interpolateRound(parseChannel(from, offset), parseChannel(to, offset))(ratio),
  );
  return `#${parts.map(toHexByte).join('')}`;
}
