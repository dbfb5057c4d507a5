import { expect, it } from 'vitest';
import { encloses, rect } from '../drawing/geometry.ts';
import { hexagonRect } from './group-hexagon.ts';
import { layoutHoneycomb } from './honeycomb.ts';

it.each([rect(0, 72, 1_440, 540), rect(0, 56, 390, 410), rect(0, 56, 320, 100)])(
  'gives any number of groups their own cells of equal size in $w × $h',
  (area) => {
    for (const count of [1, 2, 15, 400, 26_214]) {
      const cells = layoutHoneycomb(area, 130, count);
      expect(new Set(cells.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)).size).toBe(count);
      expect(new Set(cells.map(({ r }) => r)).size).toBe(1);
      expect(cells.filter((cell) => !encloses(area, hexagonRect(cell)))).toEqual([]);
    }
  },
);
