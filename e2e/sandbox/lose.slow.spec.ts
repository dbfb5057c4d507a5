import type { Page } from '@playwright/test';
import { expect, expectAccessible, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { expectWithinQuestionBudget, questionCaption } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string) => page.getByRole('button', { name });
const checkbox = (page: Page, name: string) => page.getByRole('checkbox', { name });

test('the first screen leads to losing a commit, and Back returns to the attempt', async ({
  page,
}) => {
  await openPage(page);
  await button(page, 'Other things to try').click();
  await page.getByRole('menuitem', { name: 'Try to lose a write' }).click();
  await expect(page).toHaveTitle(/^Try to lose a committed write/);
  await button(page, 'Try a write quorum of three').click();
  await expect(questionCaption(page)).toContainText('write quorum of three');
  for (const node of ['A1', 'B1', 'C1']) await checkbox(page, `${node} gets`).check();
  await button(page, 'Send the write to three nodes').click();
  for (const node of ['A2', 'B2', 'C2']) await checkbox(page, `${node} replies`).check();
  await button(page, 'Crash the writer').click();
  await button(page, 'Read the row').click();
  await expect(questionCaption(page)).toHaveAttribute('data-caption', 'lose.lost');
  const countEntries = () => page.evaluate(() => history.length);
  const entryCount = await countEntries();
  await button(page, 'Try again').click();
  await expect(checkbox(page, 'A1 gets')).not.toBeChecked();
  await expect.poll(countEntries).toBe(entryCount + 1);
  await page.goBack();
  await expect(questionCaption(page)).toHaveAttribute('data-caption', 'lose.lost');
});

test('the keyboard checks nodes, and a reload keeps them', async ({ page }) => {
  await openPage(page, '#q=lose');
  await checkbox(page, 'A1 gets').press('Space');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(button(page, 'Send the write to two nodes')).toBeVisible();
  await expectAccessible(page);
  await expectWithinQuestionBudget(page);
  await page.reload();
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(2);
});
