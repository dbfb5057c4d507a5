import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openWarmedUpRun, selectBySearch } from '../workbench-page.ts';

test.beforeEach(({ page }) => openWarmedUpRun(page));

/** Opens the command palette and types `text` into it. */
async function typeInPalette(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill(text);
}

test('Search keeps its top result in view, shows which keyword matched, and opens the view for a table in the papers', async ({
  page,
}) => {
  const first = page.getByRole('dialog').getByRole('option').first();
  await typeInPalette(page, 're');
  await expect(first).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('dialog').getByRole('option').last().scrollIntoViewIfNeeded();
  await page.keyboard.type('plica');
  await expect(first).toBeInViewport({ ratio: 1 });
  await expect(first).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('dialog').getByRole('combobox').fill('Table 1');
  await expect(first).toContainText('Keyword: Table 1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tab', { name: 'Compare' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByText('I/Os per commit, published')).toBeVisible();
});

test('Search enters and exits full screen', async ({ page }) => {
  await selectBySearch(page, 'fullscreen');
  await page.waitForFunction(() => document.fullscreenElement !== null);
  await typeInPalette(page, 'fullscreen');
  await expect(page.getByRole('dialog').getByRole('option').first()).toHaveText(
    /^Exit full screen/,
  );
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.fullscreenElement === null);
});
