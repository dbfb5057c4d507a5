import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { expandVolumeDetails, selectBySearch } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('a word shows its meaning while it is pointed at', async ({ page }) => {
  const word = (await expandVolumeDetails(page)).getByRole('button', {
    name: /^Volume complete LSN/,
  });
  const meaning = page.getByRole('tooltip');
  await word.hover();
  await expect(meaning).toContainText('every redo record has reached its write quorum');
  await meaning.hover();
  await page.waitForTimeout(600);
  await expect(meaning).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(meaning).toHaveCount(0);
});

test('a word reached by keyboard shows its meaning, and Esc closes only that', async ({ page }) => {
  await page.getByRole('button', { name: /^Storage node B2/ }).click({ position: { x: 20, y: 8 } });
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  const word = inspector.getByRole('button', { name: 'Storage node' });
  await word.focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Shift+Tab');
  const meaning = page.getByRole('tooltip');
  await expect(meaning).toContainText('stores redo records');
  await expect(word).toHaveAccessibleDescription(/stores redo records/);
  await page.keyboard.press('Escape');
  await expect(meaning).toHaveCount(0);
  await expect(inspector.getByRole('heading', { name: 'B2' })).toBeVisible();
});

test('all words are told in About', async ({ page }) => {
  await selectBySearch(page, 'About Redoscope');
  const about = page.getByRole('dialog', { name: 'About Redoscope' });
  await expect(about.getByText('Mini-transaction', { exact: false }).first()).toBeVisible();
  await expect(about.getByText('Truncation range').first()).toBeVisible();
  for (const [name, href] of [
    ['glossary', './glossary.html'],
    ['guide to the papers', './papers.html'],
  ] as const)
    await expect(about.getByRole('link', { name })).toHaveAttribute('href', href);
});
