import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';

const PASTE = "Change it:\n```sql\nUPDATE orders SET item = 'tea' WHERE id = 1010;\n```";

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).first();
const sqlField = (page: Page) => page.getByRole('textbox', { name: 'SQL' });

async function reload(page: Page): Promise<void> {
  await page.reload();
  await page.evaluate(() => window.redoscope!.ready);
}

/** Kills A1, and then kills B1 before that, which leaves the first run as a branch. */
async function branch(page: Page): Promise<void> {
  await page.evaluate(() => window.redoscope!.seek(300_000));
  await button(page, 'Kill A1').click();
  await page.evaluate(async () => {
    await window.redoscope!.pause();
    await window.redoscope!.seek(250_000);
  });
  await button(page, 'Kill B1').click();
}

test.use(FIRST_VISIT);
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('reloads and the logo keep the branches and both sizes’ experiments', async ({ page }) => {
  await openPage(page, '');
  await branch(page);
  await button(page, '1 TB').click();
  const notice = page.getByRole('region', { name: 'Notices' });
  await expect(notice).toContainText('This is another cluster.');
  const [over, under] = [await notice.boundingBox(), await button(page, '10 GB').boundingBox()];
  expect(over!.x + over!.width).toBeLessThan(under!.x);
  await button(page, 'Kill C9').click();
  await reload(page);
  await expect(button(page, 'Restart C9')).toBeVisible();
  await button(page, '10 GB').click();
  await expect(button(page, 'Restart B1')).toBeVisible();
  await page.getByRole('link', { name: 'Redoscope', exact: true }).click();
  await expect(button(page, 'Kill B1')).toBeVisible();
  await reload(page);
  await button(page, 'Back to the previous run').click();
  await expect(button(page, 'Restart B1')).toBeVisible();
  await reload(page);
  await page.getByText('1 other branch').click();
  await page.getByRole('button', { name: /^Switch to: .*A1/ }).click();
  await expect(button(page, 'Restart A1')).toBeVisible();
  await button(page, '1 TB').click();
  await expect(button(page, 'Restart C9')).toBeVisible();
});

test('Escape and a reload keep a paste and its edits in the preview', async ({ page }) => {
  await openPage(page, '#q=own');
  await sqlField(page).fill(PASTE);
  const script = page.getByRole('textbox', { name: 'Script' });
  await button(page, 'Run').click();
  await script.fill('SELECT 41');
  await page.keyboard.press('Escape');
  await button(page, 'Run').click();
  await expect(script).toHaveValue('SELECT 41');
  await script.fill('SELECT 42');
  await reload(page);
  await expect(sqlField(page)).toHaveValue(PASTE);
  await expect(page.getByText('Your edits to the preview are kept.')).toBeVisible();
  await button(page, 'Run').click();
  await expect(script).toHaveValue('SELECT 42');
  await button(page, 'Discard edits').click();
  await expect(script).toHaveValue(/^-- Change it:/);
});

test('a full storage keeps the run, and names what it cannot keep', async ({ page }) => {
  await openPage(page, '#q=own');
  await page.evaluate(() => {
    for (let chars = 2 ** 22, key = 0; chars >= 1_024; key++)
      try {
        sessionStorage.setItem(`filler ${key}`, 'x'.repeat(chars));
      } catch {
        chars /= 2;
      }
    sessionStorage.removeItem('filler 0');
    sessionStorage.setItem('filler 0', 'x'.repeat(2 ** 22 - 1_000));
  });
  await button(page, 'Kill A1').click();
  await sqlField(page).fill(`SELECT '${'x'.repeat(3_000)}`);
  await expect(
    page.getByText(/keep this run, but not the SQL that you have not run/),
  ).toBeVisible();
  await reload(page);
  await expect(page.getByText(/could not keep the SQL that you have not run/)).toBeVisible();
  await expect(button(page, 'Restart A1')).toBeVisible();
});

test('“Try your own” has a button that imports a file', async ({ page }) => {
  await openPage(page, '#q=own');
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Import').click();
  const buffer = Buffer.from('id,name\n1,Ada\n');
  await (await chooser).setFiles({ name: 'guests.csv', mimeType: 'text/csv', buffer });
  await expect(page.getByRole('dialog', { name: 'Import report' })).toBeVisible();
});
