import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled, readState } from '../page-api.ts';
import { openPanel, openWarmedUpRun } from '../workbench-page.ts';

test.beforeEach(({ page }) => openWarmedUpRun(page));

const PALETTE_TITLE = 'Search';

/** Opens the command palette with `key` and types `text` into it. */
async function typeInPalette(page: Page, key: string, text: string): Promise<void> {
  await page.keyboard.press(key);
  await page.getByRole('combobox', { name: 'Commands and places' }).fill(text);
}

test('an SQL example opens focused in the console without overwriting the user’s text', async ({
  page,
}) => {
  const box = page.getByRole('textbox', { name: 'SQL' });
  await openPanel(page, 'SQL');
  await box.fill('SELECT 1');
  for (const [query, sql] of [
    ['isolation level', /^SET SESSION/],
    ['deadlock', /BEGIN; UPDATE/],
  ] as const) {
    await typeInPalette(page, 'Control+k', query);
    await page.keyboard.press('Enter');
    await expect(box).toHaveValue(sql);
    await expect(box).toBeFocused();
  }
  await page.getByRole('tablist', { name: 'Sessions' }).getByRole('tab').first().click();
  await expect(box).toHaveValue('SELECT 1');
});

test('typing finds a command, and Enter runs it', async ({ page }) => {
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog', { name: PALETTE_TITLE });
  await expect(dialog.getByRole('option').first()).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.type('keyboard shortcuts');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
});

test('the palette can go to a node, a redo record or a time', async ({ page }) => {
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await typeInPalette(page, 'g', 'B2');
  await page.keyboard.press('Enter');
  await expect(inspector.getByRole('heading', { name: 'B2' })).toBeVisible();
  await typeInPalette(page, 'g', '1002');
  await page.keyboard.press('Enter');
  await expect(inspector.getByRole('heading', { name: /1,?002/ })).toBeVisible();
  await typeInPalette(page, 'g', '100.5 ms');
  await page.keyboard.press('Enter');
  expect((await readState(page)).timeUs).toBe(100_500);
});

test('a search with no matches shows No results, and Escape closes the palette', async ({
  page,
}) => {
  await typeInPalette(page, 'Control+k', 'xyzzyx');
  await expect(page.getByText(/^No results/)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('everyday search terms find commands, views, chapters and the simple view', async ({
  page,
}) => {
  const choose = async (text: string, first: RegExp): Promise<void> => {
    await typeInPalette(page, 'Control+k', text);
    await expect(page.getByRole('option').first()).toHaveText(first);
    await page.keyboard.press('Enter');
  };
  await choose('rebuild a page', /^Watch a page being reconstructed/);
  await openPanel(page, 'Events');
  await expect(
    page
      .getByText(
        /^[ABC]\d reconstructs page \d+ from its version at LSN \d+ and \d+ redo records?$/,
      )
      .first(),
  ).toBeVisible();
  await choose('messages over time', /^Space-time view/);
  await expect(page.getByRole('tab', { name: 'Space-time' })).toHaveAttribute(
    'aria-selected',
    'true',
  );
  await choose('fullscreen', /^Full screen/);
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await choose('fullscreen', /^Exit full screen/);
  await choose('sql', /^Open the SQL console/);
  const sql = page.getByRole('textbox', { name: 'SQL' });
  await expect(sql).toBeFocused();
  await page.getByRole('button', { name: 'Search' }).focus();
  await choose('sql', /^Open the SQL console/);
  await expect(sql).toBeFocused();
  await choose('simple', /^Show the simple view/);
  const allTools = page.getByRole('button', { name: 'All tools' });
  await expect(allTools).toBeVisible();
  await choose('quorum', /^When a write commits/);
  await expect(page.locator('#header')).toContainText('When a write commits');
  await expect(allTools).toBeVisible();
  await choose('a lagging replica', /^A lagging replica/);
  await expect(page.locator('#header')).toContainText('A lagging replica');
});

test('a highlighted fault changes the run only when it is chosen', async ({ page }) => {
  const hash = () => evaluateWhenSettled(page, () => window.redoscope!.hash());
  const before = await hash();
  await typeInPalette(page, 'Control+k', 'kill b2');
  const dialog = page.getByRole('dialog', { name: PALETTE_TITLE });
  await expect(dialog.getByRole('option', { name: 'Kill B2' })).toHaveAttribute(
    'aria-selected',
    'true',
  );
  await expectAccessible(page);
  await dialog.getByRole('combobox').fill('replace b2');
  await expect(dialog.getByRole('option', { name: 'Replace B2 (repair)' })).toBeVisible();
  expect(await hash()).toBe(before);
  await dialog.getByRole('combobox').fill('kill b2');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^B2 killed at/).first()).toBeVisible();
});

test('Search keeps its top result in view, shows which keyword matched, and opens the view for a table in the papers', async ({
  page,
}) => {
  const first = page.getByRole('option').first();
  await typeInPalette(page, 'Control+k', 're');
  await page.getByRole('option').last().scrollIntoViewIfNeeded();
  await page.keyboard.type('plica');
  await expect(first).toBeInViewport({ ratio: 1 });
  await expect(first).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('dialog').getByRole('combobox').fill('Table 1');
  await expect(first).toContainText('Keyword: Table 1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tab', { name: 'Compare' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByText('I/Os per commit, published')).toBeVisible();
});
