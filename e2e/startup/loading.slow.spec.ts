import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';

test.use({ coldCache: true });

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

test('only the subset fonts load until the user types a character outside them', async ({
  page,
}) => {
  await page.goto('./');
  await page.evaluate(() => window.redoscope?.ready);
  await page.keyboard.press('ControlOrMeta+K');
  const field = page.getByRole('dialog').getByRole('combobox');
  await field.fill('select');
  expect((await loadedFonts(page)).sort()).toEqual(SUBSET_FONTS);
  // Symbols come from the system's fonts.
  await field.fill('→ été');
  await expect.poll(() => loadedFonts(page)).toContain('inter-latin-wght-normal.woff2');
  await page.evaluate(() => document.fonts.ready);
  expect(await loadedFonts(page)).not.toContain('inter-extra-wght-normal.woff2');
});

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);
  test('only the two subset fonts load, and the workbench is not requested before the first picture', async ({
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
    expect(early.filter((file) => file.endsWith('.js')).sort()).toEqual([
      'database.js',
      'main.js',
      'playback.js',
      'player.js',
      'rolldown-runtime.js',
      'simulator.js',
    ]);
  });
});
