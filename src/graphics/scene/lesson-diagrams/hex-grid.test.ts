import { describe, expect, it } from 'vitest';
import { layoutGroupHexagons } from './group-positions.ts';
import { layoutHexGrid } from './hex-grid.ts';
import { createQuestionViewport } from './question-viewport.ts';

const ROOMS = [
  createQuestionViewport(1_440, 900),
  createQuestionViewport(1_280, 720),
  createQuestionViewport(390, 844),
];

/** Two numbers a corner. */
function polygonArea(points: readonly number[]): number {
  const at = (i: number): number => points[i % points.length] ?? 0;
  let sum = 0;
  for (let i = 0; i < points.length; i += 2) sum += at(i) * at(i + 3) - at(i + 2) * at(i + 1);
  return Math.abs(sum) / 2;
}

describe('a honeycomb around a large hexagon', () => {
  it.each(ROOMS)('has exactly as many small ones as it is asked for', (room) => {
    for (const count of [26_214, 13_107, 6_399, 500]) {
      const { area, unusedAreas, gap, r } = layoutHexGrid(room, count);
      const whole = unusedAreas.reduce((sum, { w, h }) => sum - w * h, area.w * area.h);
      const rows = Math.round(area.h / (1.5 * r));
      // Every other row is half a hexagon further, and is cut there.
      const cut = rows / 2;
      const cell = 1.5 * Math.sqrt(3) * r * r;
      expect(Math.abs((whole - polygonArea(gap)) / cell - count)).toBeLessThan(cut + 1);
    }
  });

  it.each(ROOMS)('stays between the head of the page and its words', (room) => {
    const { y, h } = layoutHexGrid(room, 26_214).area;
    expect(y).toBeGreaterThanOrEqual(room.top);
    expect(y + h).toBeLessThanOrEqual(room.captionY);
  });

  it.each(ROOMS)('gives every group a place of its own, however many there are', (room) => {
    const comb = layoutHexGrid(room, 26_214);
    for (const count of [1, 15, 400, 26_214]) {
      const seats = layoutGroupHexagons(comb, room, count);
      expect(seats).toHaveLength(count);
      const places = new Set(seats.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`));
      expect(places.size).toBe(count);
    }
  });
});
