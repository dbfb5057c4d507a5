/**
 * Writes the fonts with the letters that the page itself is written in, as `src/web/workbench/fonts/fonts.css` names them.
 * `npm run fix` does this.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import subsetFont from 'subset-font';

const FOLDER = 'src/web/workbench/fonts';

/** Each font with the features that the page uses. */
const FEATURES = { inter: ['kern', 'tnum'], 'jetbrains-mono': ['zero'] };
type CutFont = keyof typeof FEATURES;
export const CUT_FONTS = Object.keys(FEATURES) as readonly CutFont[];

export const cutFontPath = (name: CutFont): string => `${FOLDER}/${name}.woff2`;

/** Every letter of the ranges that the style sheet has. */
async function letters(): Promise<string> {
  const css = await readFile(`${FOLDER}/fonts.css`, 'utf8');
  const ranges = css.matchAll(/U\+([0-9A-F]+)(?:-([0-9A-F]+))?/g);
  return [...ranges]
    .flatMap(([, from = '', to = from]) => {
      const first = Number.parseInt(from, 16);
      const count = Number.parseInt(to, 16) - first + 1;
      return Array.from({ length: count }, (_, i) => String.fromCodePoint(first + i));
    })
    .join('');
}

export async function cutFont(name: CutFont): Promise<Buffer> {
  const sourcePath = `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`;
  const options = {
    targetFormat: 'woff2',
    keepFeatures: FEATURES[name],
    variationAxes: { wght: { min: 400, max: 700 } },
  } as const;
  return subsetFont(await readFile(sourcePath), await letters(), options);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href)
  for (const name of CUT_FONTS) await writeFile(cutFontPath(name), await cutFont(name));
