import { expect, it } from 'vitest';
import { PRESETS } from './presets.ts';

it.each(PRESETS)(
  '$id has a title that fits the header and a description that fits a link',
  (preset) => {
    expect(preset.title.length).toBeLessThanOrEqual(40);
    expect(preset.says.length).toBeLessThanOrEqual(200);
    expect(preset.says).toMatch(/^[A-Z0-9].*\.$/);
  },
);

it('gives every preset a unique title', () => {
  expect(new Set(PRESETS.map(({ title }) => title)).size).toBe(PRESETS.length);
});
