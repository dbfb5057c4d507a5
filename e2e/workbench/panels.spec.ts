import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage, pressKeys, readFingerprint, seek } from '../page-api.ts';
import { openPanel, selectBySearch } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('a stepped event can be expanded to show its reason, protocol rule and source', async ({
  page,
}) => {
  await openPanel(page, 'Events');
  await page.keyboard.press('w');
  await pressKeys(page, ']', ']', ']', ']');
  const events = page.getByRole('complementary', { name: 'Events' });
  await events.getByRole('button', { name: /^Why:/ }).last().click();
  for (const field of ['Why', 'Protocol rule', 'Source']) {
    await expect(events.getByText(field, { exact: true })).toBeVisible();
  }
});

test('clicking an event seeks to it, and a second click expands its explanation', async ({
  page,
}) => {
  await openPanel(page, 'Events');
  await page.keyboard.press('w');
  await pressKeys(page, ']', ']', ']', ']');
  const list = page.getByRole('group', { name: 'Event list' });
  const first = list.getByRole('listitem').first().getByRole('button').first();
  const { position } = await readFingerprint(page);
  await first.click();
  expect((await readFingerprint(page)).position.timeUs).toBeLessThan(position.timeUs);
  await expect(list.getByText('Protocol rule', { exact: true })).toHaveCount(0);
  await first.click();
  await expect(list.getByText('Protocol rule', { exact: true })).toBeVisible();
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

test('a step forward and a step back return to the same state', async ({ page }) => {
  const hash = () => evaluateWhenSettled(page, () => window.redoscope!.hash());
  await pressKeys(page, ']', ']', ']');
  const before = await hash();
  await pressKeys(page, '.', ',');
  expect(await hash()).toBe(before);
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

test('the timeline is a slider with an accessible value', async ({ page }) => {
  const slider = page.getByRole('slider', { name: 'Time' });
  await slider.focus();
  await page.keyboard.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', /milliseconds/);
  await page.keyboard.press('Home');
  await expect(slider).toHaveAttribute('aria-valuenow', '0');
});

test('Follow one write shows the stages of a transaction', async ({ page }) => {
  await page.keyboard.press('w');
  await page.keyboard.press('}');
  await selectBySearch(page, 'Follow one write');
  const strip = page.getByRole('region', { name: /^Following transaction/ });
  await expect(
    strip.getByRole('button', { name: /^The writer acknowledges the commit/ }),
  ).toBeVisible();
  await expectAccessible(page);
  await strip.getByRole('button', { name: 'Stop following' }).click();
  await expect(strip).toHaveCount(0);
});

test('the help dialog lists the registered shortcuts and restores focus on close', async ({
  page,
}) => {
  const opener = page.getByRole('button', { name: 'Search' });
  await opener.focus();
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(dialog.getByText('Next commit', { exact: true })).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(opener).toBeFocused();
});

test('single-key shortcuts can be turned off', async ({ page }) => {
  await selectBySearch(page, 'Settings');
  await expectAccessible(page);
  await page.getByLabel('Single-key shortcuts').uncheck();
  await page.keyboard.press('Escape');
  await page.keyboard.press('s');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('a shared link opens at the same moment', async ({ page, context }) => {
  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  await pressKeys(page, ']', ']', ']');
  const moment = await evaluateWhenSettled(page, () => window.redoscope!.hash());
  await page.keyboard.press('s');
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await expect(dialog).toBeVisible();
  await expectAccessible(page);
  const link = await dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  expect(await evaluateWhenSettled(other, () => window.redoscope!.hash())).toBe(moment);
});

test('a damaged link shows an error and offers the default scenario', async ({ page }) => {
  await page.goto('/#v1.z.broken');
  await page.reload();
  await expect(page.getByRole('heading', { name: 'This link could not be opened' })).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Open the default scenario' }).click();
  await expect(page.getByRole('main', { name: 'Main view' })).toBeVisible();
});

test('a file that is not a scenario is rejected with a message', async ({ page }) => {
  const chooser = page.waitForEvent('filechooser');
  await selectBySearch(page, 'Open a scenario file');
  await (await chooser).setFiles({
    name: 'holiday.json',
    mimeType: 'application/json',
    buffer: Buffer.from('{"not": "a scenario"}'),
  });
  await expect(page.getByText(/This is not a scenario file/)).toBeVisible();
});

test('the panel can be resized and closed by keyboard', async ({ page }) => {
  await openPanel(page, 'SQL');
  const splitter = page.getByRole('separator', { name: 'Panel width' });
  await splitter.focus();
  const before = Number(await splitter.getAttribute('aria-valuenow'));
  await page.keyboard.press('ArrowLeft');
  await expect(splitter).toHaveAttribute('aria-valuenow', String(before + 2));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('complementary', { name: 'Console' })).toHaveCount(0);
  await page.keyboard.press('t');
  await expect(page.getByRole('complementary', { name: 'Console' })).toBeVisible();
});
