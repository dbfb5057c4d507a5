import { expect, test } from 'vitest';
import { createWheelStepper } from './zoom-input.ts';

/** Returns the zoom steps that result from evenly spaced wheel events. */
function stepsFor(count: number, deltaY: number, ctrlKey: boolean, intervalMs = 16): number[] {
  const step = createWheelStepper();
  return Array.from({ length: count }, (_, i) =>
    step({ deltaY, ctrlKey, deltaMode: 0, timeStamp: i * intervalMs }),
  ).filter((direction) => direction !== 0);
}

test('a wheel notch zooms by one level, with or without Ctrl', () => {
  expect(stepsFor(1, -120, false)).toEqual([1]);
  expect(stepsFor(1, -120, true)).toEqual([1]);
  expect(stepsFor(3, 120, false, 800)).toEqual([-1, -1, -1]);
});

test('a tiny pinch does not zoom', () => {
  expect(stepsFor(4, -1, true)).toEqual([]);
});

test('a slow pinch or a long inertial scroll zooms by one level', () => {
  expect(stepsFor(150, -0.3, true)).toEqual([1]);
  expect(stepsFor(150, 20, false)).toEqual([-1]);
});
