import { describe, expect, it } from 'vitest';
import type { PrebuiltPages, PrebuiltTree } from '../../sim/database/pages/first-pages.ts';
import { CATALOG_PAGE, groupOf, type VolumeLayout } from '../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../sim/database/pages/page.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import { HOME_PRESET } from '../home-run.ts';
import { TERABYTE_PRESET } from '../terabyte-run.ts';

function toPrebuiltPages(pages: readonly Page[], layout: VolumeLayout): PrebuiltPages {
  const pageAt = (no: number) => pages.find((page) => page.no === no)!;
  const treeAt = (no: number): PrebuiltTree => {
    const { body } = pageAt(no);
    if (body.kind === 'branch') return [no, body.children.map(({ page }) => treeAt(page))];
    return [no, body.kind === 'leaf' ? body.rows.length : 0];
  };
  const undoPagesIn = (group: number) =>
    pages.filter(({ no, body }) => body.kind === 'undo' && groupOf(layout, no) === group).length;
  const catalog = catalogBodyOf(pageAt(CATALOG_PAGE));
  return {
    layout,
    catalog,
    groups: pages
      .flatMap(({ body }) => (body.kind === 'space' ? body.used : []))
      .map((used, group) => [used, undoPagesIn(group)]),
    trees: catalog.databases.flatMap(({ tables }) => tables.map(({ root }) => treeAt(root))),
  };
}

describe.each([
  ['../../sim/database/pages/first-pages.json', HOME_PRESET],
  ['terabyte-pages.json', TERABYTE_PRESET],
])('%s', (file, { config: { volume, groups, pagesPerGroup } }) => {
  const layout = { groups, pagesPerGroup };
  // A clone has no prebuilt pages, so its statements are really executed.
  const clone = structuredClone(volume);

  it('matches the pages built by running the statements', async () => {
    const prebuilt = toPrebuiltPages(bootstrapVolume(clone, layout).pages, layout);
    await expect(`${JSON.stringify(prebuilt)}\n`).toMatchFileSnapshot(file);
  });

  it.each([{}, { collated: true, collatesKeys: true }] as const)(
    'loads as the same volume with the rules %j',
    (rules) => {
      expect(bootstrapVolume(volume, layout, rules)).toStrictEqual(
        bootstrapVolume(clone, layout, rules),
      );
    },
  );
});
