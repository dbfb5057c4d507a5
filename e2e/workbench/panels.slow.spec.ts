import { expect, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage, pressKeys, seek } from '../page-api.ts';
import { openPanel } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('the filter buttons appear when the filter has the focus, and stay while one is active', async ({
  page,
}) => {
  await openPanel(page, 'Events');
  const failures = page.getByRole('button', { name: 'Failures', exact: true });
  await expect(failures).toBeHidden();
  await page.keyboard.press('/');
  await failures.click();
  await page.getByRole('tab', { name: 'Events' }).focus();
  await expect(failures).toHaveAttribute('aria-pressed', 'true');
  await expect(failures).toBeVisible();
  await failures.click();
  await page.getByRole('tab', { name: 'Events' }).focus();
  await expect(failures).toBeHidden();
});

test('the event list takes only a few tab stops, and arrow keys move between events', async ({
  page,
}) => {
  await openPanel(page, 'Events');
  await page.keyboard.press('w');
  await seek(page, 4_000);
  const list = page.getByRole('group', { name: 'Event list' });
  const rows = list.getByRole('listitem');
  await expect(rows.nth(4)).toBeVisible();
  await list.focus();
  await page.keyboard.press('Tab');
  const newest = list.locator('[aria-current=time]');
  await expect(newest).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await expect(rows.nth(-2).getByRole('button').first()).toBeFocused();
  await page.keyboard.press('Home');
  await expect(rows.first().getByRole('button').first()).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(rows.first().getByRole('button', { name: /^Why:/ })).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(list.getByText('Protocol rule', { exact: true })).toBeVisible();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  // Tab leaves the list. Because the list is scrolled back, the next stop is the button that
  // returns to the current event.
  await expect(page.getByRole('button', { name: 'Jump to current event' })).toBeFocused();
});

test('a shared link opens at the same moment', async ({ page, context }) => {
  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  await pressKeys(page, ']', ']', ']');
  const moment = await evaluateWhenSettled(page, () => window.redoscope!.hash());
  await page.keyboard.press('s');
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await expect(dialog).toBeVisible();
  const link = await dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  expect(await evaluateWhenSettled(other, () => window.redoscope!.hash())).toBe(moment);
});
