import type { Page } from '@playwright/test';
import { courseLink, openLesson } from '../course-page.ts';
import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';
import { evaluateWhenSettled } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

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

test('the puzzle with the most controls fits a phone', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.goto('/#ch=s15.three-records');
  await page.getByRole('radio', { name: 'Drop message' }).check();
  await button(page, 'Drop the next message to C2').click();
  for (const name of ['Write a row', 'Check', 'Previous step', 'Hint', 'Start over'])
    await expect(button(page, name)).toBeInViewport({ ratio: 1 });
});
