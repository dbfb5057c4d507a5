import { describe, expect, it } from 'vitest';
import type { DisplayItem } from '../scene/drawing/display-list.ts';
import { encloses, rect } from '../scene/drawing/geometry.ts';
import { changedItems, coveringRegions, itemBounds } from './damage.ts';

const dot = (id: string, x = 0): DisplayItem => ({
  kind: 'circle',
  id,
  role: 'mark',
  x,
  y: 0,
  r: 5,
});
const [a, b, c] = [dot('a'), dot('b'), dot('c')];

describe('the changed items', () => {
  it('are empty for equal lists', () => {
    expect(changedItems([a, b], [dot('a'), dot('b')])).toEqual([]);
  });
  it('include added and removed items', () => {
    expect(changedItems([a, c], [a, b, c])).toEqual([b]);
    expect(changedItems([a, b, c], [b])).toEqual([a, c]);
  });
  it('include both versions of an item that moved', () => {
    expect(changedItems([a, b, c], [a, dot('b', 9), c])).toEqual([dot('b', 9), b]);
  });
  it('include an item whose stacking order changed', () => {
    expect(changedItems([a, b], [b, a])).toContain(a);
  });
});

describe('the bounds of an item', () => {
  const base = { id: 'item', role: 'mark', x: 100, y: 100 } as const;
  const path = (d: string): DisplayItem => ({ ...base, kind: 'path', d, scale: 2, width: 8 });
  const text = { ...base, kind: 'text', text: 'Äg', font: '', size: 20, fill: '', w: 60 } as const;
  it.each<[string, DisplayItem, ReturnType<typeof rect>]>([
    ['an absolute path', path('M-10,0L30,20Z'), rect(76, 96, 88, 48)],
    ['horizontal and vertical lines', path('M0 0V-30H20'), rect(96, 36, 48, 68)],
    ['a relative path', path('M10 10h10v10h10'), rect(116, 116, 48, 28)],
    ['an arc', path('M10,0A10,10 0 1 1 10,1'), rect(116, 76, 48, 48)],
    ['right-aligned text', { ...text, align: 'right' }, rect(40, 78, 60, 28)],
    [
      'a rectangle of negative width',
      { ...base, kind: 'rect', w: -20, h: 5 },
      rect(80, 100, 20, 5),
    ],
    [
      'a wide line',
      { ...base, kind: 'lines', points: [9, 9, 0, 30], width: 10 },
      rect(-5, 4, 19, 31),
    ],
  ])('enclose %s', (_, item, painted) => {
    expect(encloses(itemBounds(item), painted)).toBe(true);
  });
  it('exclude the origin of a polygon that lies beside it', () => {
    expect(itemBounds(path('M20,-30L40,-30L30,-10Z'))).toEqual(rect(134, 34, 52, 52));
  });
});

it.each([3, 10, 50])('covers dots %i px apart with a few regions', (pitch) => {
  const items = Array.from({ length: 40 }, (_, k) => dot(String(k), k * pitch));
  const regions = coveringRegions(items);
  expect(regions.length).toBeLessThanOrEqual(16);
  for (const item of items)
    expect(regions.some((region) => encloses(region, itemBounds(item)))).toBe(true);
});
