import type { Page } from '@playwright/test';
import { VIEW_TABS, type ViewTab } from '../../src/app/store/views.ts';
import {
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectEventually,
  test,
} from '../fixtures.ts';
import { openPage, openRun, seek, waitUntilSettled } from '../page-api.ts';
import { countCanvasWords, countVisibleControls, countVisibleWords } from '../visible-counts.ts';
import { waitForViewReady } from '../workbench-page.ts';

const SIZES = [
  [1440, 900],
  [1024, 768],
  [390, 844],
] as const;

/**
 * Switches to a view with its number key. Blurs the focused element first, because it could consume
 * the key.
 */
async function openView(page: Page, id: ViewTab): Promise<void> {
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press(String(1 + VIEW_TABS.findIndex((view) => view.id === id)));
  await expect(page.locator(`#views-${id}-panel`)).toBeVisible();
  await waitForViewReady(page);
}

test('no view has accessibility violations at any size', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'zone-and-one');
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    await waitUntilSettled(page);
    for (const { id, title } of VIEW_TABS) {
      await test.step(`${title} at ${width} × ${height}`, async () => {
        await openView(page, id);
        // Colors depend on the theme but not on the size, so check both themes at only one size.
        if (width === SIZES[0][0]) await expectAccessibleInBothThemes(page);
        else await expectAccessible(page);
      });
    }
  }
});

/** The goal is 110 words. These views exceed it, and must not grow. */
const MAX_WORDS: Readonly<Record<string, number>> = {
  log: 120,
  spacetime: 135,
  metrics: 165,
  compare: 440,
  lab: 140,
};

test('every view stays within its limits of controls and words, including canvas text', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'one-group');
  await seek(page, 300_000);
  for (const { id } of VIEW_TABS.filter((view) => view.id !== 'cluster')) {
    await openView(page, id);
    if (id === 'lab') await expectEventually(page.getByText(/^Simulated: 20 runs/)).toBeVisible();
    await waitUntilSettled(page);
    // While a view is still catching up, two different frames would both be counted.
    await expect(async () =>
      expect(await countCanvasWords(page)).toBe(await countCanvasWords(page)),
    ).toPass();
    const [controlCount, domWords, canvasWords] = [
      await countVisibleControls(page),
      await countVisibleWords(page),
      await countCanvasWords(page),
    ];
    test.info().annotations.push({
      type: id,
      description: `${controlCount} controls, ${domWords} + ${canvasWords} words`,
    });
    expect.soft(canvasWords, id).toBeGreaterThan(0);
    // Like Cluster, Compare has a button on every machine. Each half also offers a replica.
    expect.soft(controlCount, id).toBeLessThanOrEqual(id === 'compare' ? 58 : 45);
    expect.soft(domWords + canvasWords, id).toBeLessThanOrEqual(MAX_WORDS[id] ?? 110);
  }
});

test('every view toggles to an accessible table and back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'crash-recovery');
  const tables = page.getByRole('main').getByRole('table');
  // The data table comes after any tables that the view already has.
  const table = tables.last();
  for (const { id } of VIEW_TABS) {
    await openView(page, id);
    const initialTableCount = await tables.count();
    await page.keyboard.press('Shift+T');
    await expect(table).toHaveAccessibleName(/simulated/);
    await waitUntilSettled(page);
    expect(await table.getByRole('columnheader').count()).toBeGreaterThan(1);
    expect(await table.getByRole('row').count()).toBeGreaterThan(1);
    await expectAccessible(page);
    await page.keyboard.press('Shift+T');
    await expect(tables).toHaveCount(initialTableCount);
  }
});
