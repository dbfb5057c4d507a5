import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled } from '../page-api.ts';
import { advanceMs, captionRegion, clusterButton, openWarmedUpRun } from '../workbench-page.ts';

const PREVIEW_TEXT = /would have 5 of 6 segments: writes would continue\./;

test('hovering over a power button previews its effect without changing the run', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  const readHashAndUrl = () =>
    evaluateWhenSettled(page, () => [window.redoscope!.hash(), window.redoscope!.url()]);
  const before = await readHashAndUrl();
  const power = page.getByRole('button', { name: 'Kill B2', exact: true }).first();
  await power.hover();
  await expect(page.getByText(PREVIEW_TEXT)).toBeVisible();
  await expect(power).toHaveAccessibleDescription(PREVIEW_TEXT);
  await expectAccessible(page);
  await page.mouse.move(0, 0);
  await expect(page.getByText(PREVIEW_TEXT)).toBeHidden();
  expect(await readHashAndUrl()).toEqual(before);
});

test('in kill mode, hovering over a component previews the effect of killing it', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('x');
  await expect(captionRegion(page)).toContainText('Click a node, instance, or AZ to kill it.');
  await clusterButton(page, /^Availability Zone B/).hover({ position: { x: 8, y: 8 } });
  await expect(
    page.getByText('Every protection group would have 4 of 6 segments: writes would continue.'),
  ).toBeVisible();
  await clusterButton(page, /^Writer/).hover({ position: { x: 8, y: 8 } });
  await expect(page.getByText(/^R1 would become the writer after [\d.]+ s/)).toBeVisible();
});

test('the inspector shows the preview in a tooltip, which Escape dismisses', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'A1' }));
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B1' }));
  await advanceMs(page, 20);
  await clusterButton(page, /^Storage node B2/).focus();
  await page.keyboard.press('Enter');
  const crash = page
    .getByRole('group', { name: 'Actions' })
    .getByRole('button', { name: 'Kill B2' });
  await crash.focus();
  const tip = page.getByRole('tooltip');
  await expect(tip).toHaveText(/would have 3 of 6 segments: writes would be blocked/);
  await expect(crash).toHaveAccessibleDescription(/would have 3 of 6 segments/);
  await expect(page.getByRole('status', { name: 'Simulation' })).toHaveText(/would have 3 of 6/);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(tip).toBeHidden();
  await expect(page.getByRole('heading', { name: 'B2' })).toBeVisible();
  // The tooltip stays open while the pointer is over it.
  await crash.hover();
  await expect(tip).toHaveText(/Your run has not changed/);
  await tip.hover();
  await page.waitForTimeout(400);
  await expect(tip).toBeVisible();
});

test('the menu shows the preview in its footer', async ({ page }) => {
  await openWarmedUpRun(page);
  await clusterButton(page, /^Storage node B2/).focus();
  await page.keyboard.press('m');
  const menu = page.getByRole('menu');
  await expect(menu).toContainText(PREVIEW_TEXT);
  await menu.getByRole('menuitem', { name: /^Slow down B2/ }).hover();
  await expect(menu).toContainText(/Writes would continue: \d+ commits? in the next 980 ms/);
  await expectAccessible(page);
});
