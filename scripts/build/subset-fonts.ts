/**
 * Writes font subsets that contain only the characters the UI uses, as listed by the Unicode ranges
 * in `src/web/workbench/fonts/fonts.css`. `npm run regenerate` runs this script.
 */
import { readFile, writeFile } from 'node:fs/promises';
import subsetFont from 'subset-font';

const FONT_DIR = 'src/web/workbench/fonts';

/** The OpenType features to keep in each font. */
const FONT_FEATURES = { inter: ['kern', 'tnum'], 'jetbrains-mono': ['zero'] };
type FontName = keyof typeof FONT_FEATURES;
export const SUBSET_FONT_NAMES = Object.keys(FONT_FEATURES) as readonly FontName[];

export const subsetFontPath = (name: FontName): string => `${FONT_DIR}/${name}.woff2`;

/** Returns every character in the style sheet's Unicode ranges. */
async function readSubsetCharacters(): Promise<string> {
  const css = await readFile(`${FONT_DIR}/fonts.css`, 'utf8');
  const ranges = css.matchAll(/U\+([0-9A-F]+)(?:-([0-9A-F]+))?/g);
  return [...ranges]
    .flatMap(([, from = '', to = from]) => {
      const first = Number.parseInt(from, 16);
      const count = Number.parseInt(to, 16) - first + 1;
      return Array.from({ length: count }, (_, i) => String.fromCodePoint(first + i));
    })
    .join('');
}

export async function buildFontSubset(name: FontName): Promise<Buffer> {
  const sourcePath = `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`;
  const options = {
    targetFormat: 'woff2',
    keepFeatures: FONT_FEATURES[name],
    variationAxes: { wght: { min: 400, max: 700 } },
  } as const;
  return subsetFont(await readFile(sourcePath), await readSubsetCharacters(), options);
}

if (import.meta.main)
  for (const name of SUBSET_FONT_NAMES)
    await writeFile(subsetFontPath(name), await buildFontSubset(name));
