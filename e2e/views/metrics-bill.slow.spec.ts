import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openWarmedUpRun, waitForViewReady } from '../workbench-page.ts';

const billSummary = (page: Page) => page.locator('summary', { hasText: 'Cost per month' });

for (const viewport of [
  { width: 393, height: 659 },
  { width: 1536, height: 695 },
])
  test(`the bill opens below the tracks at a width of ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openWarmedUpRun(page);
    await page.keyboard.press('4');
    await waitForViewReady(page);
    await expect(billSummary(page)).toBeInViewport({ ratio: 1 });
    await billSummary(page).click();
    await expect(page.getByText(/ is cheaper for this load/)).toBeInViewport({ ratio: 1 });
    const total = page.getByRole('row', { name: /^Total/ });
    await total.scrollIntoViewIfNeeded();
    await expect(total).toBeInViewport({ ratio: 0.95 });
  });

test('searching for “price” opens the cost estimate, and an edited price survives a reload', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill('price');
  await page.keyboard.press('Enter');
  const summary = page.getByText(/ is cheaper for this load: \$[\d,]+ versus \$[\d,]+ per month/);
  await expect(summary).toHaveText(/^Aurora Standard/);
  await expect(page.getByText(/Redoscope assumes the smallest class .* 70% CPU\./)).toBeVisible();
  const writes = page.getByRole('row', { name: /^Write I\/Os/ });
  await page.getByText(/^Prices: published by AWS/).click();
  const price = page.getByLabel('I/Os, Standard');
  await price.fill('0');
  await expect(writes).toContainText(/million\$0\.00\$0\.00$/);
  await price.fill('');
  await price.pressSequentially('20.5');
  await expect(summary).toHaveText(/^I\/O-Optimized/);
  await expectAccessible(page);
  await price.fill('a lot');
  await expect(price).toHaveAccessibleDescription(/^Enter a number from 0 to 1,000,000\./);
  await page.reload();
  await waitForViewReady(page);
  await billSummary(page).click();
  await page.getByText(/^Prices: some edited/).click();
  await expect(page.getByLabel('I/Os, Standard')).toHaveValue('20.5');
});
