import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';

const loadedResources = (page: Page) =>
  page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name, startTime }) => {
      const [file = ''] = name.split('/').slice(-1);
      return { file: file.replace(/-[\w-]{8}\./, '.'), startTime };
    }),
  );

const loadedFonts = async (page: Page) =>
  (await loadedResources(page)).map(({ file }) => file).filter((file) => file.endsWith('.woff2'));

const SUBSET_FONTS = ['inter.woff2', 'jetbrains-mono.woff2'];

test('the whole page needs no more letters than it is written in, until somebody types others', async ({
  page,
}) => {
  await page.goto('./');
  await page.evaluate(() => window.redoscope?.ready);
  await page.keyboard.press('Control+K');
  const field = page.getByRole('combobox');
  await field.fill('select');
  expect((await loadedFonts(page)).sort()).toEqual(SUBSET_FONTS);
  await field.fill('été');
  await expect.poll(() => loadedFonts(page)).toContain('inter-latin-wght-normal.woff2');
});

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);
  test('two small fonts are enough, and nothing of the workbench comes before the picture', async ({
    page,
  }) => {
    await page.goto('./');
    await page.evaluate(() => window.redoscope?.ready);
    expect((await loadedFonts(page)).sort()).toEqual(SUBSET_FONTS);
    const files = await loadedResources(page);
    const pictureMs = await page.evaluate(
      () => performance.getEntriesByName('redoscope:first-picture')[0]?.startTime ?? 0,
    );
    const early = files.filter(({ startTime }) => startTime < pictureMs).map(({ file }) => file);
    expect(early).toContain('first.js');
    expect(early).not.toContain('workbench.js');
  });
});
