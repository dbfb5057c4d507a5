import { expect, it } from 'vitest';
import { splitAtPhrase } from './caption.ts';

it('marks the first occurrence of a phrase, and takes it literally', () => {
  expect(splitAtPhrase('ab “a.” or “a.”', 'a.')).toEqual(['ab “', 'a.', '” or “a.”']);
});

it.each([
  ['the caption has no subject', undefined, ''],
  ['the line lacks the phrase', 'page', ''],
  ['the headline already has the phrase', 'log', 'Only the log.'],
])('marks nothing if %s', (_, phrase, headline) => {
  expect(splitAtPhrase('The log has it.', phrase, headline)).toEqual(['The log has it.', '', '']);
});
