import { describe, expect, it } from 'vitest';
import { estimateTextWidth } from './font-metrics.ts';

describe('estimateTextWidth', () => {
  it.each([
    ['Availability Zone A', '500 12px Inter', 106],
    ['Writer', '650 13px Inter', 39.2],
    ['1003', '500 12px JetBrains Mono', 28.8],
  ])(
    'estimates the width of "%s" to within 2 percent of the rendered width',
    (text, font, widthPx) => {
      const estimatedPx = estimateTextWidth(text, font);
      expect(Math.abs(estimatedPx - widthPx)).toBeLessThan(0.02 * widthPx);
    },
  );
});
