import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage, readState, seek } from '../page-api.ts';
import { captionRegion, selectBySearch } from '../workbench-page.ts';

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Scenario settings' });
const applyButton = (page: Page) => dialog(page).getByRole('button', { name: 'Apply and restart' });
const readRun = (page: Page) => evaluateWhenSettled(page, () => window.redoscope!.run());

async function openDialog(page: Page): Promise<void> {
  await selectBySearch(page, 'Scenario settings');
  await expect(dialog(page)).toBeVisible();
}

/** Expands a group of settings unless it is already open. */
async function openGroup(page: Page, title: string): Promise<void> {
  const group = dialog(page).locator('details', {
    has: page.locator('summary', { hasText: title }),
  });
  if ((await group.getAttribute('open')) === null) await group.locator('summary').click();
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('applying settings restarts the run, is saved in the link, and can be undone', async ({
  page,
  openInNewContext,
}) => {
  await seek(page, 20_000);
  const before = await readRun(page);
  await openDialog(page);
  await openGroup(page, 'Instances and storage nodes');
  await dialog(page).getByLabel('Read replicas').fill('4');
  await expect(dialog(page).getByText('Default: 2.')).toBeVisible();
  await dialog(page).getByLabel('6 of 6').check();
  await openGroup(page, 'Network and disks');
  const messageLossField = dialog(page).getByLabel('Message loss');
  await messageLossField.fill('');
  await messageLossField.pressSequentially('0.5');
  await openGroup(page, 'Deliberately break a protocol rule');
  const mutationCheckbox = dialog(page).getByRole('checkbox', { name: 'No gossip' });
  await mutationCheckbox.check();
  await expect(mutationCheckbox).toHaveAccessibleDescription(
    /never ask their peers.*Detected by invariant L2/,
  );
  await applyButton(page).click();
  await expect(dialog(page)).toBeHidden();

  // Hovering keeps the notice from timing out.
  const undo = captionRegion(page).getByRole('button', { name: 'Undo' });
  await undo.hover();

  const { run, time, url } = await evaluateWhenSettled(page, () => {
    const { run, time, url } = window.redoscope!;
    return { run: run(), time: time(), url: url() };
  });
  expect([run.seed, time]).toEqual([before.seed, 0]);
  expect(run.scenario.config).toEqual({
    ...before.scenario.config,
    replicas: 4,
    quorumModel: '6/6',
    lossPpm: 5_000,
    mutations: ['silent-gossip'],
  });
  const { instances } = await readState(page);
  expect(instances.filter(({ role }) => role === 'replica')).toHaveLength(4);
  const otherPage = await openInNewContext(url);
  expect(await readRun(otherPage)).toEqual(run);

  await undo.click();
  expect(await readRun(page)).toEqual(before);
});

test('an invalid number is flagged on its field and nothing is applied', async ({ page }) => {
  const before = await readRun(page);
  await openDialog(page);
  await openGroup(page, 'Instances and storage nodes');
  const replicas = dialog(page).getByLabel('Read replicas');
  await replicas.fill('99');
  await expect(replicas).toHaveAttribute('aria-invalid', 'true');
  await expect(replicas).toHaveAccessibleDescription(/Enter a whole number from 0 to 15/);
  // Collapse the group, to check that Apply reveals the invalid field again.
  await dialog(page).locator('summary', { hasText: 'Instances and storage nodes' }).click();
  await applyButton(page).click();
  await expect(replicas).toBeFocused();
  await expect(dialog(page).getByRole('alert')).toContainText('invalid');
  await dialog(page).getByRole('button', { name: 'Reset to defaults' }).click();
  await expect(replicas).toHaveValue('2');
  await page.keyboard.press('Escape');
  await expect(dialog(page)).toBeHidden();
  expect(await readRun(page)).toEqual(before);
});

test('settings that conflict with an existing intervention are rejected with a message', async ({
  page,
}) => {
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'R1' }));
  await openDialog(page);
  await openGroup(page, 'Instances and storage nodes');
  await dialog(page).getByLabel('Read replicas').fill('0');
  await applyButton(page).click();
  await expect(dialog(page).getByRole('alert')).toContainText('Action 1: "R1" is not in this');
});

for (const [width, height] of [
  [1440, 900],
  [390, 844],
  [844, 390],
] as const) {
  test(`at ${width} × ${height}, the dialog is accessible and works by keyboard`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.getByRole('button', { name: 'Search' }).focus();
    await page.keyboard.press('e');
    await expect(dialog(page)).toBeVisible();
    const first = dialog(page).getByRole('radio', { name: '4 of 6' });
    await expect(first).toBeChecked();
    await first.focus();
    await page.keyboard.press('ArrowDown');
    await expect(dialog(page).getByRole('radio', { name: '3 of 4' })).toBeChecked();
    for (const summary of await dialog(page).locator('summary').all()) {
      await summary.focus();
      const open = await summary.evaluate((each) => each.closest('details')!.open);
      if (!open) await page.keyboard.press('Enter');
    }
    await expect(applyButton(page)).toBeInViewport();
    await expectAccessible(page);
    await dialog(page).getByLabel('Read replicas').press('Enter');
    await expect(dialog(page)).toBeHidden();
    expect((await readRun(page)).scenario.config.quorumModel).toBe('3/4');
  });
}
