import { numberBetween } from './interpolate.ts';

const CHANNEL_OFFSETS = [1, 3, 5] as const;

const parseChannel = (color: string, offset: number): number =>
  Number.parseInt(color.slice(offset, offset + 2), 16);

const toHexByte = (value: number): string => value.toString(16).padStart(2, '0');

/**
 * Blends two `#rrggbb` colors: a `ratio` of 0 returns `from`, and 1 returns `to`. Each channel is
 * interpolated separately, because D3's RGB interpolator would add d3-color to the initial bundle.
 */
export function mixColors(from: string, to: string, ratio: number): string {
  const parts = CHANNEL_OFFSETS.map((offset) =>
    Math.round(numberBetween(parseChannel(from, offset), parseChannel(to, offset), ratio)),
  );
  return `#${parts.map(toHexByte).join('')}`;
}
