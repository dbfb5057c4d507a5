import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { estimateTextWidth } from '../measure.testkit.ts';
import { truncateToWidth } from './pen.ts';

it('truncates text to fit and ends it with an ellipsis', async () => {
  await fc.assert(
    fc.property(
      fc.string({ maxLength: 40 }),
      fc.integer({ min: 0, max: 300 }),
      (text, maxWidth) => {
        const shown = truncateToWidth(text, '500 12px Mono', maxWidth, estimateTextWidth);
        if (shown) expect(estimateTextWidth(shown, '500 12px Mono')).toBeLessThanOrEqual(maxWidth);
        if (shown && shown !== text) expect(shown.endsWith('…')).toBe(true);
      },
    ),
  );
});

it.each(['👨‍👩‍👧', '🇯🇵', 'e\u0301', '𠮷'])('never cuts through %s', (character) => {
  const maxWidth = 4 * character.length;
  const cut = truncateToWidth(character.repeat(9), '', maxWidth, ({ length }) => length);
  expect(cut).toBe(`${character.repeat(3)}…`);
});
