import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { buildFontSubset, SUBSET_FONT_NAMES, subsetFontPath } from './subset-fonts.ts';

it.each(SUBSET_FONT_NAMES)('has %s with the letters that the style sheet names', async (name) => {
  const [checkedIn, generated] = await Promise.all([
    readFile(subsetFontPath(name)),
    buildFontSubset(name),
  ]);
  expect(checkedIn.equals(generated), 'run `npm run fix` to cut it anew').toBe(true);
});
