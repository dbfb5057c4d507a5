import { expect, it } from 'vitest';
import { bootstrapVolume, DEFAULT_KEYS, DEFAULT_VOLUME } from '../volume.ts';
import { layoutKey, type PrebuiltPage } from './first-pages.ts';
import type { VolumeLayout } from './layout.ts';
import type { Page } from './page.ts';

/**
 * The layouts to prebuild. Only the layout of the runs shown on page load is listed; other layouts
 * are built at run time.
 */
const LAYOUTS: readonly VolumeLayout[] = [{ groups: 1, pagesPerGroup: 31 }];

/**
 * A clone of the default volume. It does not match the prebuilt pages by identity, so its
 * statements are really executed.
 */
const VOLUME_CLONE = structuredClone(DEFAULT_VOLUME);

function toPrebuiltPage({ no, body }: Page): PrebuiltPage {
  if (body.kind !== 'leaf') return { no, body };
  const from = (Number(body.rows[0]?.key) - DEFAULT_KEYS.first) / DEFAULT_KEYS.step;
  return { no, rows: [from, from + body.rows.length] };
}

it('first-pages.json matches the pages built by running the statements', async () => {
  const layouts = LAYOUTS.map((layout) => {
    const pages = bootstrapVolume(VOLUME_CLONE, layout).pages.map((page) =>
      JSON.stringify(toPrebuiltPage(page)),
    );
    return `"${layoutKey(layout)}": [\n${pages.join(',\n')}\n]`;
  });
  await expect(`{\n${layouts.join(',\n')}\n}\n`).toMatchFileSnapshot('first-pages.json');
});
