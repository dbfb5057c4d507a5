import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { CUT_FONTS, cutFont, cutFontPath } from './cut-fonts.ts';

it.each(CUT_FONTS)('has %s with the letters that the style sheet names', async (name) => {
  const [kept, cut] = await Promise.all([readFile(cutFontPath(name)), cutFont(name)]);
  expect(kept.equals(cut), 'run `npm run fix` to cut it anew').toBe(true);
});
