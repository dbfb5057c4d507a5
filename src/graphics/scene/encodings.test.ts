import { describe, expect, it } from 'vitest';
import { MESSAGE_GLYPHS } from './drawing/glyphs.ts';
import { hexagonLogoPaths } from './drawing/hexagon.ts';

it('without color, the kinds of message differ by shape or line style', () => {
  const looks = Object.values(MESSAGE_GLYPHS).map(
    ({ shape, filled, line }) => `${shape} ${filled} ${line}`,
  );
  expect(new Set(looks).size).toBe(looks.length);
});

describe('the logo', () => {
  it('has six sectors in three pairs: AZ A on the left, B at the bottom and C on the right', () => {
    const { lit, unlit } = hexagonLogoPaths(['a', 'b', 'c', 'd']);
    expect([lit.length, unlit.length]).toEqual([4, 2]);
    const centroid = (d: string | undefined): readonly number[] => {
      const numbers = (d?.match(/-?[\d.]+/g) ?? []).map(Number);
      const mean = (from: number) => {
        const coordinates = numbers.filter((_, k) => k % 2 === from);
        return coordinates.reduce((sum, n) => sum + n, 0) / coordinates.length;
      };
      return [mean(0), mean(1)];
    };
    expect(centroid(lit[1])[0]).toBeLessThan(-10);
    expect(centroid(lit[2])[1]).toBeGreaterThan(10);
    expect(centroid(lit[3])[1]).toBeGreaterThan(10);
    expect(centroid(unlit[0])[0]).toBeGreaterThan(10);
  });
});
