import type { Page } from '@playwright/test';
import { courseLink, openLesson } from '../course-page.ts';
import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';
import { evaluateWhenSettled } from '../page-api.ts';

test.use(REDUCED_MOTION);

const headline = (page: Page) => page.locator('#headline');
const detail = (page: Page) => page.locator('#headline + p');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a puzzle can be solved by keyboard, stays solved, and its solution can be shared', async ({
  page,
  openInNewContext,
}) => {
  await page.goto('/#ch=s15.late-replica');
  await expect(headline(page)).toContainText('replica lag');
  await openLesson(page, /Catch up without a writer/);
  await expect(button(page, 'Show a solution')).toBeFocused();
  await page.getByText('Details', { exact: true }).press('Enter');
  await expect(page.getByText(/The writer must stay down\./)).toBeVisible();
  for (const name of ['Restart C1', 'Check']) await button(page, name).press('Enter');
  await expect(headline(page)).toHaveText('Not solved yet.');
  await expectAccessibleInBothThemes(page);
  await button(page, 'Previous step').press('Enter');
  await page.getByRole('radio', { name: 'Kill/restart' }).press('ArrowRight');
  await expect(button(page, 'Slow down A1')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  for (const name of ['Restart C2', 'Restart C1', 'Check']) await button(page, name).press('Enter');
  await expect(headline(page)).toHaveText('Solved.');
  await expect(detail(page)).toContainText('to C2, and from there to C1');

  const otherPage = await openInNewContext(
    await evaluateWhenSettled(page, () => window.redoscope!.url()),
  );
  await expect(headline(otherPage)).toHaveText('Solved.');

  await page.goto('/#ch=s15');
  await expect(courseLink(page, /Catch up .*finished$/)).toBeVisible();
});

test('a puzzle gives hints one at a time and reports a broken rule automatically', async ({
  page,
}) => {
  await page.goto('/#ch=s15.stop-commits');
  await button(page, 'Hint').focus();
  for (const count of [1, 2, 3]) {
    await page.keyboard.press('Enter');
    await expect(detail(page)).toContainText(`Hint ${count}/3`);
  }
  await expect(detail(page)).toContainText('Kill A1, B1, and C1');
  await expect(button(page, 'Hint')).toHaveCount(0);
  await button(page, 'Kill the writer').press('Enter');
  await expect(detail(page)).toContainText('Writer killed. You may only kill storage nodes');
  await button(page, 'Start over').click();
  await expect(button(page, 'Hint')).toHaveCount(0);
  await expect(headline(page)).not.toHaveText('That breaks a rule.');
  for (const name of ['Show a solution', 'Check', 'Back to the question'])
    await button(page, name).click();
  await expect(button(page, 'Stop all commits')).toHaveCount(0);
  await expect(button(page, 'All tools')).toBeVisible();
});

test('the puzzle with the most controls fits a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/#ch=s15.three-records');
  await page.getByRole('radio', { name: 'Drop message' }).check();
  await button(page, 'Drop the next message to C2').click();
  for (const name of ['Write a row', 'Check', 'Previous step', 'Hint', 'Start over'])
    await expect(button(page, name)).toBeInViewport({ ratio: 1 });
});
