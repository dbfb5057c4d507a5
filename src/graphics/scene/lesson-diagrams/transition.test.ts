import { describe, expect, it } from 'vitest';
import type { DisplayItem, Rect } from '../drawing/display-list.ts';
import { type DiagramFrame, transitionLayers } from './transition.ts';

const box = (x: number, y: number, w: number): Rect => ({ x, y, w, h: w });
const rectItem = (of: string | undefined, { x, y, w, h }: Rect): DisplayItem => ({
  kind: 'rect',
  id: `${of}`,
  role: 'frame',
  ...(of ? { of } : {}),
  x,
  y,
  w,
  h,
});
const frameOf = (boxes: Record<string, Rect>): DiagramFrame => ({
  boxes,
  items: [
    rectItem(undefined, box(0, 0, 10)),
    ...Object.entries(boxes).map(([of, r]) => rectItem(of, r)),
  ],
});

const groupFrame = frameOf({ group: box(100, 100, 200), B1: box(120, 120, 20) });
const nodeFrame = frameOf({ group: box(900, 0, 40), B1: box(0, 0, 800) });

describe('a transition between two diagrams', () => {
  /** Returns the bounds of an entity from the old diagram at the given progress. */
  const at = (progress: number, of: string): Rect => {
    const found = transitionLayers(groupFrame, nodeFrame, progress).find(({ items }) =>
      items.some((i) => i.of === of),
    );
    const { x, y, w } = groupFrame.boxes[of] ?? box(0, 0, 0);
    const { scale, x: dx, y: dy } = found ?? { scale: 0, x: 0, y: 0 };
    return box(Math.round(scale * x + dx), Math.round(scale * y + dy), Math.round(scale * w));
  };

  it('moves each entity from its old position to its new position', () => {
    expect(at(0, 'B1')).toEqual(groupFrame.boxes['B1']);
    expect(at(1, 'B1')).toEqual(nodeFrame.boxes['B1']);
    expect(at(1, 'group')).toEqual(nodeFrame.boxes['group']);
  });

  it('moves unshared items together with the largest shared entity', () => {
    const [ground] = transitionLayers(groupFrame, nodeFrame, 1);
    expect(ground).toMatchObject({ scale: 40 });
  });

  it('is symmetric in reverse', () => {
    const forward = transitionLayers(groupFrame, nodeFrame, 0.3).flatMap(({ scale }) => scale);
    const backward = transitionLayers(nodeFrame, groupFrame, 0.7).flatMap(({ scale }) => scale);
    expect([...backward].map((k) => k.toFixed(6)).sort()).toEqual(
      [...forward].map((k) => k.toFixed(6)).sort(),
    );
  });

  it('fades the old diagram out and the new one in', () => {
    const opacities = (progress: number) =>
      transitionLayers(groupFrame, nodeFrame, progress).map((p) => p.opacity);
    expect(new Set(opacities(0))).toEqual(new Set([1, 0]));
    expect(opacities(1).at(-1)).toBe(1);
  });
});
