import { expect, test } from '../fixtures.ts';
import { advanceMs, expandSection, openWarmedUpRun, waitForViewReady } from '../workbench-page.ts';

test('only Compare adds MySQL to the strip and the list, and “Without it” hides its row', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('6');
  await waitForViewReady(page);
  await expandSection(page, 'Faults');
  await page.getByRole('button', { name: 'Kill AZ B' }).click();
  await advanceMs(page, 100);
  const row = page.locator('[aria-valuetext*="MySQL’s writes"]');
  const list = page.getByRole('region', { name: 'What happened' });
  await expect(row).toHaveAttribute('aria-valuetext', /MySQL’s writes: stopped for \d+\sms so far/);
  await expect(list).toContainText(/MySQL: stopped for \d+\sms so far/);
  await list.getByRole('button', { name: /^Without it/ }).click();
  await expect(row).toHaveCount(0);
  await list.getByRole('button', { name: /^Include it/ }).press('Enter');
  await expect(row).toHaveCount(1);
  await page.keyboard.press('1');
  await expect(row).toHaveCount(0);
  await expect(list).not.toContainText('MySQL');
});
