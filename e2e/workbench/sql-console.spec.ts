import { expect, test } from '../fixtures.ts';
import { holdRequests, openPage, openRun, seek } from '../page-api.ts';
import { openPanel } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  await openPanel(page, 'SQL');
});

test('a query runs, shows its result in a table, and is kept in the input history', async ({
  page,
}) => {
  const releaseParser = await holdRequests(page, '**/assets/parse-sql-*.js');
  const box = page.getByRole('textbox', { name: 'SQL' });
  await box.fill('SELECT * FROM orders WHERE id = 1010');
  await box.press('Enter');
  const results = page.getByRole('log', { name: 'Results' });
  await expect(results.getByText('waiting for a response')).toBeVisible();
  // The statement shows as waiting immediately, but is sent only after the SQL parser has loaded.
  releaseParser();
  const countInterventions = () =>
    page.evaluate(() => window.redoscope?.run().interventions.length);
  await expect.poll(countInterventions).toBe(1);
  await seek(page, 20_000);
  await expect(results.getByRole('columnheader', { name: 'item' })).toBeVisible();
  await expect(results.getByText(/^1 row in .*, from the writer’s buffer cache\./)).toBeVisible();
  await box.press('ArrowUp');
  await expect(box).toHaveValue('SELECT * FROM orders WHERE id = 1010');
});

test('an invalid statement shows an error and is kept in the input history', async ({ page }) => {
  const box = page.getByRole('textbox', { name: 'SQL' });
  await box.fill('SELEKT everything');
  await box.press('Enter');
  const entry = page.getByRole('article', { name: 'SELEKT everything' });
  await expect(entry.getByText('waiting for a response')).toHaveCount(0);
  await expect(entry.locator('p').last()).toHaveText(/\.$/);
  await box.press('ArrowUp');
  await expect(box).toHaveValue('SELEKT everything');
});

test('each session has its own target instance', async ({ page }) => {
  await page.getByRole('button', { name: 'Load and session options' }).click();
  await page.getByRole('menuitem', { name: 'Open another session' }).click();
  await expect(page.getByRole('tab', { name: 'Session 2' })).toHaveAttribute(
    'aria-selected',
    'true',
  );
  await page.getByRole('combobox', { name: 'Send to' }).selectOption('R1');
  await page.getByRole('tab', { name: 'Session 1' }).click();
  await expect(page.getByRole('combobox', { name: 'Send to' })).toHaveValue('cluster');
});
