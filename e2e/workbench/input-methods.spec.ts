import type { Locator } from '@playwright/test';
import { expect, REDUCED_MOTION, test } from '../fixtures.ts';
import { holdRequests, openPage } from '../page-api.ts';
import { runSql, sqlInput } from '../sql.ts';

test.use(REDUCED_MOTION);

const searchInput = { name: 'Commands and places' };

/** Sends the keys that an input method uses, as Chrome does during composition and Safari after it. */
async function pressInputMethodKeys(field: Locator): Promise<void> {
  for (const isComposing of [true, false])
    for (const key of ['ArrowUp', 'Enter', 'Escape'])
      await field.dispatchEvent('keydown', { key, code: key, keyCode: 229, isComposing });
}

test('the keys of an input method do not recall SQL, run it, or close a dialog', async ({
  page,
}) => {
  await openPage(page);
  await runSql(page, 'SELECT 1');
  await sqlInput(page).fill("SELECT 'にほん'");
  await pressInputMethodKeys(sqlInput(page));
  await expect(sqlInput(page)).toHaveValue("SELECT 'にほん'");
  await expect(page.getByRole('log', { name: 'Results' }).getByRole('article')).toHaveCount(1);

  await page.keyboard.press('Control+k');
  const search = page.getByRole('combobox', searchInput);
  await search.fill('scenario settings');
  await pressInputMethodKeys(search);
  await search.press('Enter');
  const settings = page.getByRole('dialog', { name: 'Scenario settings' });
  await pressInputMethodKeys(settings.locator('input').first());
  await expect(settings).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(settings).toBeHidden();
});

test('Search understands full-width characters', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('Control+k');
  const search = page.getByRole('combobox', searchInput);
  await search.fill('ｋｉｌｌ\u3000Ｂ２');
  await expect(page.getByRole('option').first()).toContainText('Kill B2');
  await expect(search).toHaveValue('ｋｉｌｌ\u3000Ｂ２');
});

test('Search opens from the help dialog, and keeps what is typed while it loads', async ({
  page,
}) => {
  const release = await holdRequests(page, '**/palette-*.js');
  await openPage(page);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('kill x');
  await page.keyboard.press('Backspace');
  release();
  const search = page.getByRole('combobox', searchInput);
  await expect(search).toBeFocused();
  await page.keyboard.type('az a');
  await expect(search).toHaveValue('kill az a');
  await expect(page.getByRole('option').first()).toContainText('Kill Availability Zone A');
});

test('a view leaves Alt+Left to the browser', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('3');
  const picture = page.locator('[data-pans]');
  for (const target of [picture, page.getByRole('tab', { name: 'Space-time' })]) {
    const isLeftToBrowser = await target.evaluate((element) => {
      const init = { key: 'ArrowLeft', altKey: true, bubbles: true, cancelable: true };
      return element.dispatchEvent(new KeyboardEvent('keydown', init));
    });
    expect(isLeftToBrowser).toBe(true);
  }
});
