import { expect, expectAccessible, test } from '../fixtures.ts';
import {
  evaluateWhenSettled,
  openPage,
  openRun,
  readState,
  seek,
  waitUntilSettled,
} from '../page-api.ts';
import { advanceMs, captionRegion, openWarmedUpRun, waitForViewReady } from '../workbench-page.ts';

test('the log can be navigated cell by cell, and Enter selects a record', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('2');
  await expect(page.getByRole('tab', { name: 'Log' })).toHaveAttribute('aria-selected', 'true');
  const picture = page.getByRole('group', { name: /^Log/ });
  await picture.focus();
  await page.keyboard.press('ArrowDown');
  await expect(picture).toHaveAccessibleDescription(/^LSN [\d–]+: \d+ records?, .* A\d: /);
  await page.keyboard.press('Enter');
  await expect(picture).toHaveAccessibleDescription(/^(LSN \d+ on A\d|\d+ redo records? of other)/);
  await page.keyboard.press('Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: /^LSN \d+/ })).toBeVisible();
  await expectAccessible(page);
});

test('Shift+T toggles between the picture and a table of the same records', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('2');
  await page.keyboard.press('Shift+T');
  const table = page.getByRole('table', { name: /^Latest \d+ redo records/ });
  await expect(table.getByRole('columnheader', { name: /^A1/ })).toBeVisible();
  await expect(table.getByRole('cell', { name: 'acknowledged' }).first()).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Shift+T');
  await expect(page.getByRole('group', { name: /^Log/ })).toBeVisible();
});

test('a record that a segment missed is marked as received by gossip', async ({ page }) => {
  await openWarmedUpRun(page);
  for (const target of ['0/e', '1/e', '2/e', '3/e'])
    await page.evaluate(
      (id) => window.redoscope!.intervene({ op: 'drop-next', target: id }),
      target,
    );
  await advanceMs(page, 1_500);
  await page.keyboard.press('2');
  await page.keyboard.press('Shift+T');
  await page.getByRole('combobox', { name: 'Protection group' }).selectOption('all');
  await expect(page.getByRole('cell', { name: /by gossip$/ }).first()).toBeVisible();
});

test('dropping a message creates a gap, and the VDL stays where at least four nodes are complete', async ({
  page,
}) => {
  await openPage(page);
  await openRun(page, 'one-group');
  await seek(page, 20_000);
  await page.keyboard.press('2');
  await page.getByRole('button', { name: 'Drop a message to C1' }).click();
  await advanceMs(page, 30);
  const { vdl } = (await readState(page)).volume;
  await expect(captionRegion(page)).toContainText(/C1 lacks \d+ records?\./);
  await page.keyboard.press('Shift+T');
  await expect(page.getByRole('table').first()).toHaveAccessibleName(
    new RegExp(`is ${vdl}\\. (Four|Five) copies are complete up to it\\.$`),
  );
});

test('a link preserves the view', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('2');
  const link = await evaluateWhenSettled(page, () => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(link);
  await page.evaluate(() => window.redoscope!.ready);
  await expect(page.getByRole('tab', { name: 'Log' })).toHaveAttribute('aria-selected', 'true');
});

test('a click opens a block, and its records stay put during playback and in a link', async ({
  page,
}) => {
  await openPage(page);
  await seek(page, 300_000);
  await page.keyboard.press('2');
  const [picture, readout] = [
    page.getByRole('group', { name: /^Log/ }),
    page.locator('#view-readout'),
  ];
  await waitForViewReady(page);
  await picture.click({ position: { x: 500, y: 100 } });
  await expect(picture).toHaveAccessibleName(/single/);
  await page.mouse.wheel(400, 0);
  const pointedRecord = async () => {
    await page.mouse.move(0, 0);
    await waitUntilSettled(page);
    await picture.hover({ position: { x: 510, y: 200 } });
    await expect(readout).toHaveText(/^Redo record/);
    return readout.textContent();
  };
  const before = await pointedRecord();
  await page.evaluate(() => window.redoscope!.play(100_000));
  await page.waitForFunction(() => window.redoscope!.time() > 360_000);
  await page.evaluate(() => window.redoscope!.pause());
  expect(await pointedRecord()).toBe(before);
  const link = await evaluateWhenSettled(page, () => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(link);
  await waitForViewReady(page);
  expect(await pointedRecord()).toBe(before);
  await page.getByRole('button', { name: 'Whole log' }).click();
  await expect(picture).not.toHaveAccessibleName(/single/);
});
