import { describe, expect, it } from 'vitest';
import type { DisplayItem, Rect } from '../drawing/display-list.ts';
import { type DiagramFrame, transitionLayers } from './transition.ts';

const box = (x: number, y: number, w: number): Rect => ({ x, y, w, h: w });
const drawn = (of: string | undefined, { x, y, w, h }: Rect): DisplayItem => ({
  kind: 'rect',
  id: `${of}`,
  role: 'frame',
  ...(of ? { of } : {}),
  x,
  y,
  w,
  h,
});
const sight = (boxes: Record<string, Rect>): DiagramFrame => ({
  boxes,
  items: [drawn(undefined, box(0, 0, 10)), ...Object.entries(boxes).map(([of, r]) => drawn(of, r))],
});

const near = sight({ group: box(100, 100, 200), B1: box(120, 120, 20) });
const inside = sight({ group: box(900, 0, 40), B1: box(0, 0, 800) });

describe('between two pictures', () => {
  /** Where a thing of the old picture is at a share of the way. */
  const at = (share: number, of: string): Rect => {
    const found = transitionLayers(near, inside, share).find(({ items }) =>
      items.some((i) => i.of === of),
    );
    const { x, y, w } = near.boxes[of] ?? box(0, 0, 0);
    const { scale, x: dx, y: dy } = found ?? { scale: 0, x: 0, y: 0 };
    return box(Math.round(scale * x + dx), Math.round(scale * y + dy), Math.round(scale * w));
  };

  it('begins with everything where it was, and ends with it where it is to be', () => {
    expect(at(0, 'B1')).toEqual(near.boxes['B1']);
    expect(at(1, 'B1')).toEqual(inside.boxes['B1']);
    expect(at(1, 'group')).toEqual(inside.boxes['group']);
  });

  it('moves what is in one of them only with the largest thing that is in both', () => {
    const [ground] = transitionLayers(near, inside, 1);
    expect(ground).toMatchObject({ scale: 40 });
  });

  it('goes back the same way', () => {
    const there = transitionLayers(near, inside, 0.3).flatMap(({ scale }) => scale);
    const back = transitionLayers(inside, near, 0.7).flatMap(({ scale }) => scale);
    expect([...back].map((k) => k.toFixed(6)).sort()).toEqual(
      [...there].map((k) => k.toFixed(6)).sort(),
    );
  });

  it('lets the old one go and the new one come', () => {
    const strengths = (share: number) =>
      transitionLayers(near, inside, share).map((p) => p.opacity);
    expect(new Set(strengths(0))).toEqual(new Set([1, 0]));
    expect(strengths(1).at(-1)).toBe(1);
  });
});
