import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { buildFontSubset, SUBSET_FONT_NAMES, subsetFontPath } from './subset-fonts.ts';

it.each(SUBSET_FONT_NAMES)(
  'the checked-in %s font has exactly the characters listed in the style sheet',
  async (name) => {
    const [checkedIn, generated] = await Promise.all([
      readFile(subsetFontPath(name)),
      buildFontSubset(name),
    ]);
    expect(checkedIn.equals(generated), 'run `npm run regenerate` to regenerate the subset').toBe(
      true,
    );
  },
);
