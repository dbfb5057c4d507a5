import type { ClusterView } from '../../src/sim/aurora/view/view.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, openRun, pressKeys } from '../page-api.ts';
import { captionRegion, chooseMenuItem, clusterButton } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('the diagram is a single tab stop, navigated with arrow keys', async ({ page }) => {
  const diagram = page.getByRole('toolbar', { name: 'Cluster' });
  await expect(diagram.locator('[tabindex="0"]')).toHaveCount(1);
  await diagram.getByRole('button', { name: /^Storage node A1/ }).focus();
  await page.keyboard.press('ArrowDown');
  await expect(diagram.getByRole('button', { name: /^Storage node A2/ })).toBeFocused();
  await page.keyboard.press('End');
  await expect(diagram.getByRole('button', { name: /^Storage node C2/ })).toBeFocused();
  await page.keyboard.press('Control+Home');
  await expect(diagram.getByRole('button', { name: /^Clients/ })).toBeFocused();
});

test('the keyboard selects a node through its menu, and Escape clears the selection', async ({
  page,
}) => {
  await page.getByRole('button', { name: /^Storage node B2/ }).focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Kill B2' })).toBeFocused();
  await pressKeys(page, 'i', 'Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: 'B2' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'What happened' })).toBeVisible();
  await page.getByRole('tab', { name: 'Inspect' }).click();
  await expect(inspector.getByRole('heading', { name: 'Cluster volume' })).toBeVisible();
});

for (const trigger of ['right click', 'M', 'Shift+F10']) {
  test(`${trigger} opens the menu of a node, and Escape returns the focus to the node`, async ({
    page,
  }) => {
    const node = clusterButton(page, /^Kill B2/);
    if (trigger === 'right click')
      await node.click({ button: 'right', position: { x: 20, y: 10 } });
    else {
      await node.focus();
      await page.keyboard.press(trigger);
    }
    await expect(page.getByRole('menuitem', { name: /^Kill B2/ })).toBeVisible();
    await expectAccessible(page);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toHaveCount(0);
    await expect(node).toBeFocused();
  });
}

test('losing an AZ and two more nodes blocks writes, and restarting an AZ resumes them', async ({
  page,
}) => {
  await page.getByRole('button', { name: 'Kill Availability Zone C' }).click();
  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  await page.getByRole('button', { name: 'Kill B1', exact: true }).click();
  const blocked = captionRegion(page).locator('[data-caption="cluster.below-read-quorum"]');
  await expect(blocked).toBeVisible();
  await captionRegion(page)
    .getByRole('button', { name: /^Restart AZ [BC]$/ })
    .click();
  // Nodes take 50 ms to restart.
  await page.evaluate(() => window.redoscope?.seek(200_000));
  await expect(blocked).toHaveCount(0);
});

test('selecting a writer, replica or AZ shows it in the inspector with its actions', async ({
  page,
}) => {
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  for (const [name, heading] of [
    [/^Writer,/, 'Writer'],
    [/^Replica R1,/, 'R1'],
    [/^Availability Zone B/, 'AZ B'],
  ] as const) {
    await chooseMenuItem(page, name, /^Inspect$/);
    await expect(inspector.getByRole('heading', { name: heading })).toBeVisible();
    const action = inspector.getByRole('group', { name: 'Actions' }).getByRole('button').first();
    await expect(action).toBeInViewport();
  }
});

test('a machine opens by its own button, stays live, and can be killed while open', async ({
  page,
}) => {
  const node = clusterButton(page, /^Storage node B1/);
  const neighbor = clusterButton(page, /^Kill B2$/);
  const readPitchPx = async () => (await neighbor.boundingBox())!.y - (await node.boundingBox())!.y;
  const closedPx = await readPitchPx();
  await clusterButton(page, /^Look inside B1$/).click();
  await expect(clusterButton(page, /^Close B1$/)).toBeVisible();
  expect(await readPitchPx()).toBeGreaterThan(2 * closedPx);
  await expect(node).toHaveAccessibleName(/healthy/);
  await expectAccessible(page);
  await clusterButton(page, /^Kill B1$/).click();
  await expect(node).toHaveAccessibleName(/down/);
  await clusterButton(page, /^Close B1$/).click();
  await expect(clusterButton(page, /^Look inside B1$/)).toBeVisible();
});

test('with many nodes, the picture has a tile for each, and marks a chosen group', async ({
  page,
}) => {
  await openRun(page, { id: 'quiet', config: { hostsPerZone: 6 } });
  await page.getByRole('combobox', { name: 'Protection group' }).selectOption('Group 2');
  const readPicture = () => page.evaluate(() => window.redoscope!.displayList());
  const pickedCopies = async () =>
    (await readPicture()).filter((item) => (item as { id: string }).id.includes('.picked-2/'));
  await expect.poll(pickedCopies).toHaveLength(6);
  await expect(page.locator('[data-kind="node"]')).toHaveCount(18);
});

test('a message’s menu inspects its record, and a click drops it', async ({ page }) => {
  await openRun(page, 'one-group');
  await page.evaluate(async () => {
    const api = window.redoscope!;
    const view = () => api.state() as ClusterView;
    await api.intervene({ op: 'write', count: 1 });
    while (!view().flights.some(({ kind }) => kind === 'redo')) await api.step('event', 1);
    await api.seek(view().timeUs + 100);
  });
  await page.locator('#stage [data-kind=record]').last().click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Inspect' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: /LSN \d+/ }).first()).toBeVisible();
  await clusterButton(page, /^Drop /)
    .last()
    .click();
  const readLastAct = () => page.evaluate(() => window.redoscope!.run().interventions.at(-1)?.act);
  await expect.poll(readLastAct).toMatchObject({ op: expect.stringMatching(/^drop/) });
});
