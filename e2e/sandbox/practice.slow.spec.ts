import type { Page } from '@playwright/test';
import { SOLVERS } from '../../src/lessons/practice/solver.testkit.ts';
import {
  expect,
  expectAccessibleInBothThemes,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a problem can be answered, shared and played by keyboard', async ({ page }) => {
  await openPage(page, '#q=practice-vdl&seed=7');
  const headline = page.locator('#headline');
  await page.getByText('The rule').press('Enter');
  await button(page, 'The papers’ terms').focus();
  await expectAccessibleInBothThemes(page);
  await page.keyboard.press('Escape');
  await expect(page.getByText('The rule')).toBeFocused();
  await button(page, '1529').press('Enter');
  await expect(headline).toHaveText('You chose the volume complete LSN (VCL), not the VDL.');
  await expect(headline).toBeFocused();
  await expect(headline).toHaveAccessibleDescription(/1529 \(wrong\).*stays at 1528/);
  await button(page, 'Share').press('Enter');
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(
    /#q=practice-vdl&seed=7&answer=1529$/,
  );
  await page.keyboard.press('Escape');
  await button(page, 'Show me').press('Enter');
  for (const key of ['Enter', 'Enter', '.', 'k']) await page.keyboard.press(key);
  await expect(headline).toHaveText('The writer’s VDL is 1528.');
  await button(page, 'Try another').press('Enter');
  await expect(page).toHaveURL(/seed=8$/);
  await expect(headline).toBeFocused();
  await page.goBack();
  await expect(page.getByText('Your answer: 1529 (wrong)')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('the screen reader’s text is enough to answer', async ({ page }) => {
    await openPage(page, '#q=practice-recovery&seed=7');
    const solution = SOLVERS['practice-recovery'](await page.getByRole('main').ariaSnapshot());
    for (const name of solution.split('-')) await page.getByRole('checkbox', { name }).tap();
    await expect(button(page, 'Try another')).toBeInViewport({ ratio: 1 });
    await button(page, 'Check').tap();
    await expect(page.locator('#headline')).toHaveText('Right: T1 and T2 survive.');
    await expectAccessibleInBothThemes(page);
  });
});

test('an embed sets the problem, and links to it', async ({ page }) => {
  await page.goto('/#q=practice-page&seed=7&embed=1');
  await expect(page.locator('#headline')).toHaveText(/^What is row/);
  await expect(page.getByRole('link')).toHaveAttribute('href', /#q=practice-page&seed=7$/);
});
