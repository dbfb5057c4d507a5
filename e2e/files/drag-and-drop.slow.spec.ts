import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { holdRequests, openPage } from '../page-api.ts';
import { advanceMs, openWarmedUpRun } from '../workbench-page.ts';

test('a CSV file dropped on the workbench becomes a table', async ({ page }) => {
  await openWarmedUpRun(page);
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['\ufeffid;name\r\n1;Åsa\r\n2;<b>Jo</b>\r\n'], 'guests.csv'));
    return transfer;
  });
  await page.dispatchEvent('#stage', 'drop', { dataTransfer });
  await expect(page.getByText('guests.csv: imported 1 table with 2 rows.').first()).toBeVisible();
  await page.getByRole('button', { name: 'Done' }).click();
  const box = page.getByRole('textbox', { name: 'SQL' });
  await box.fill('SELECT name FROM guests');
  await box.press('Enter');
  const cells = page.getByRole('article', { name: 'SELECT name FROM guests' }).getByRole('cell');
  await expect(async () => {
    await advanceMs(page, 20);
    expect(await cells.allTextContents()).toEqual(['Åsa', '<b>Jo</b>']);
  }).toPass();
});

/**
 * Drags a file onto the main view and drops it. Returns true if the page prevented the browser's
 * default of navigating to the file.
 */
const dropFile = (page: Page, name: string, text: string): Promise<boolean> =>
  page.locator('#stage').evaluate(
    (stage, file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      const init = { dataTransfer, bubbles: true, cancelable: true };
      return ['dragover', 'drop'].every((type) => !stage.dispatchEvent(new DragEvent(type, init)));
    },
    { name, text },
  );

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);

  test('a CSV file dropped before the workbench has loaded becomes a table', async ({ page }) => {
    const release = await holdRequests(page, '**/workbench-*.js');
    await page.goto('/');
    expect(await dropFile(page, 'guests.csv', 'id,name\n1,Jo\n')).toBe(true);
    release();
    await expect(page.getByText('guests.csv: imported 1 table with 1 row.').first()).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('textbox', { name: 'SQL' })).toBeVisible();
  });

  test('a dropped scenario file replaces the open question', async ({ page }) => {
    await openPage(page, '#q=3');
    const title = page.getByText('Read points and caching').filter({ visible: true });
    await expect(title).toBeVisible();
    const file = { format: 'redoscope-scenario', version: 1, preset: 'quiet', seed: 7 };
    expect(await dropFile(page, 'mine.json', JSON.stringify(file))).toBe(true);
    await expect(page.getByText('Opened mine.json').first()).toBeVisible();
    expect(await page.evaluate(() => window.redoscope!.run().seed)).toBe(7);
    await expect(title).toBeHidden();
  });
});
