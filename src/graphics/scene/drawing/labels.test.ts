import fc from 'fast-check';
import { expect, it } from 'vitest';
import { estimateTextWidth } from '../measure.testkit.ts';
import { encloses, overlaps, rect } from './geometry.ts';
import { MAX_LABELS, placeLabels } from './labels.ts';
import { truncateToWidth } from './pen.ts';

const area = rect(2, 2, 788, 636);
const obstacle = rect(300, 200, 120, 90);

const labelRequest = fc.record({
  id: fc.uuid(),
  text: fc.stringMatching(/^[0-9]{1,4}(–[0-9]{1,4} ×[0-9]{1,2})?$/),
  fill: fc.constant('#fff'),
  anchor: fc.record({
    x: fc.integer({ min: -20, max: 820 }),
    y: fc.integer({ min: -20, max: 660 }),
  }),
  clearance: fc.constantFrom(10, 13),
  priority: fc.integer({ min: 0, max: 400 }),
});

it('keeps labels inside the area and clear of obstacles and each other', () => {
  fc.assert(
    fc.property(fc.array(labelRequest, { maxLength: 60 }), (requests) => {
      const placed = placeLabels(requests, area, [obstacle], estimateTextWidth);
      expect(placed.length).toBeLessThanOrEqual(MAX_LABELS);
      placed.forEach(({ box }, k) => {
        expect(encloses(area, box)).toBe(true);
        expect(overlaps(obstacle, box)).toBe(false);
        for (const other of placed.slice(k + 1)) expect(overlaps(box, other.box)).toBe(false);
      });
    }),
  );
});

it('places the label with the highest priority first', () => {
  const at = { anchor: { x: 100, y: 100 }, fill: '#fff', clearance: 10 };
  const requests = [
    { ...at, id: 'a', text: '1041', priority: 1 },
    { ...at, id: 'b', text: '1042', priority: 9 },
  ];
  const [first] = placeLabels(requests, area, [], estimateTextWidth);
  expect(first?.request.id).toBe('b');
  expect(first?.x).toBe(110);
});

it('truncates text to fit and ends it with an ellipsis', () => {
  fc.assert(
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
