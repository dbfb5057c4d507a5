import { expect, it } from 'vitest';
import { parseStepFromUrl } from './story-link.ts';

it('parses a URL whose fragment contains only a step', () => {
  expect(parseStepFromUrl('#ch=s05.count')).toEqual({ chapter: 's05', step: 'count' });
  expect(parseStepFromUrl('https://a.example/#ch=s05.count')?.chapter).toBe('s05');
  expect(parseStepFromUrl('#v1.z.abc&ch=s05.count')).toBeNull();
  expect(parseStepFromUrl('#ch=<b>')).toBeNull();
});
