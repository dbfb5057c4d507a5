import { expect, it } from 'vitest';
import { PathBuilder, reverseRoute } from './route.ts';

const near = (x: number, y: number) => ({ x: expect.closeTo(x), y: expect.closeTo(y) });
const route = new PathBuilder().lineTo(0, 0).lineTo(10, 0).lineTo(10, 0).lineTo(10, 30).toRoute();

it('moves at a constant speed along legs of any length, in both directions', () => {
  expect(route.length).toBe(40);
  const points = [near(5, 0), near(10, 10.2), near(10, 10.4)];
  expect([0.125, 0.505, 0.51].map(route.pointAt)).toEqual(points);
  expect([0.875, 0.495, 0.49].map(reverseRoute(route).pointAt)).toEqual(points);
});

it('stops at its ends, even without a length', () => {
  expect([-1, 2].map(route.pointAt)).toEqual([near(0, 0), near(10, 30)]);
  for (const keepsCorners of [false, true]) {
    const { pointAt, length } = new PathBuilder().lineTo(3, 4).lineTo(3, 4).toRoute(keepsCorners);
    expect([10 / length, 0 / length].map(pointAt)).toEqual([near(3, 4), near(3, 4)]);
  }
});
