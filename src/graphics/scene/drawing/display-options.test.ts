import { describe, expect, it } from 'vitest';
import { chooseDetailLevel } from './display-options.ts';

describe('the level of detail', () => {
  it.each([
    [20, 800, 0],
    [60, 120, 0],
    [61, 800, 1],
    [400, 800, 1],
    [401, 800, 2],
    [20, 119, 2],
    [20, 15, 3],
  ] as const)('for %i messages with a %i ms hop is %i', (inFlight, hopMs, level) => {
    expect(chooseDetailLevel(inFlight, hopMs, false, 0)).toBe(level);
  });
  it('is static when reduced motion is requested', () => {
    expect(chooseDetailLevel(1, 800, true, 0)).toBe(3);
  });
  it('returns to a finer level only with a 20% margin', () => {
    expect(chooseDetailLevel(55, 800, false, 1)).toBe(1);
    expect(chooseDetailLevel(49, 800, false, 1)).toBe(0);
    expect(chooseDetailLevel(20, 130, false, 2)).toBe(2);
    expect(chooseDetailLevel(20, 145, false, 2)).toBe(0);
  });
});
