import { describe, expect, it } from 'vitest';
import { layoutGroupHexagons } from './group-positions.ts';
import { layoutVolumeHexGrid } from './hex-grid.ts';
import { createQuestionViewport } from './question-viewport.ts';

const VIEWPORTS = [
  createQuestionViewport(1_440, 900),
  createQuestionViewport(1_280, 720),
  createQuestionViewport(390, 844),
];

/** Returns the area of a polygon given as x, y pairs. */
function polygonArea(points: readonly number[]): number {
  const at = (i: number): number => points[i % points.length] ?? 0;
  let sum = 0;
  for (let i = 0; i < points.length; i += 2) sum += at(i) * at(i + 3) - at(i + 2) * at(i + 1);
  return Math.abs(sum) / 2;
}

describe('a hex grid around a large hexagon', () => {
  it.each(VIEWPORTS)('has the requested number of cells', (viewport) => {
    for (const count of [26_214, 13_107, 6_399, 500]) {
      const { area, unusedAreas, gap, r } = layoutVolumeHexGrid(viewport, count);
      const usedArea = unusedAreas.reduce((sum, { w, h }) => sum - w * h, area.w * area.h);
      const rows = Math.round(area.h / (1.5 * r));
      // Every other row is offset by half a cell, so its end cells are cut off.
      const cut = rows / 2;
      const cell = 1.5 * Math.sqrt(3) * r * r;
      expect(Math.abs((usedArea - polygonArea(gap)) / cell - count)).toBeLessThan(cut + 1);
    }
  });

  it.each(VIEWPORTS)('stays between the page header and the caption', (viewport) => {
    const { y, h } = layoutVolumeHexGrid(viewport, 26_214).area;
    expect(y).toBeGreaterThanOrEqual(viewport.top);
    expect(y + h).toBeLessThanOrEqual(viewport.captionY);
  });

  it.each(VIEWPORTS)('gives every group its own position, for any number of groups', (viewport) => {
    const grid = layoutVolumeHexGrid(viewport, 26_214);
    for (const count of [1, 15, 400, 26_214]) {
      const hexagons = layoutGroupHexagons(grid, viewport, count);
      expect(hexagons).toHaveLength(count);
      const positions = new Set(hexagons.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`));
      expect(positions.size).toBe(count);
    }
  });
});
