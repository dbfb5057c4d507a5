import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { expandVolumeDetails, selectBySearch } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('hovering over a term shows its definition', async ({ page }) => {
  const term = (await expandVolumeDetails(page)).getByRole('button', {
    name: /^Volume complete LSN/,
  });
  const tooltip = page.getByRole('tooltip');
  await term.hover();
  await expect(tooltip).toContainText('every redo record has reached its write quorum');
  await tooltip.hover();
  await page.waitForTimeout(600);
  await expect(tooltip).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(tooltip).toHaveCount(0);
});

test('focusing a term shows its definition, and Escape closes only the tooltip', async ({
  page,
}) => {
  await page.getByRole('button', { name: /^Storage node B2/ }).click({ position: { x: 20, y: 8 } });
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  const term = inspector.getByRole('button', { name: 'Storage node' });
  await term.focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Shift+Tab');
  const tooltip = page.getByRole('tooltip');
  await expect(tooltip).toContainText('stores redo records');
  await expect(term).toHaveAccessibleDescription(/stores redo records/);
  await page.keyboard.press('Escape');
  await expect(tooltip).toHaveCount(0);
  await expect(inspector.getByRole('heading', { name: 'B2' })).toBeVisible();
});

test('the About dialog links to the reference pages', async ({ page }) => {
  await selectBySearch(page, 'About Redoscope');
  const about = page.getByRole('dialog', { name: 'About Redoscope' });
  for (const [name, href] of [
    ['glossary', './glossary.html'],
    ['guide to the papers', './papers.html'],
  ] as const)
    await expect(about.getByRole('link', { name })).toHaveAttribute('href', href);
});
