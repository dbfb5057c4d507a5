import { expect, expectAccessible, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import { advanceMs, clusterButton, openWarmedUpRun, selectBySearch } from '../workbench-page.ts';

const chartTab = (page: import('@playwright/test').Page) =>
  page.getByRole('tab', { name: 'Statechart' });

test('a storage node’s statechart highlights the current state and follows the user’s actions', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await clusterButton(page, /^Storage node B2/).focus();
  await page.keyboard.press('Enter');
  await chartTab(page).click();
  const chart = page.getByRole('tree', { name: 'Statechart of B2' });
  const state = (name: RegExp) => chart.getByRole('treeitem', { name });
  await expect(state(/^up \(current state\): kill leads to down;/)).toBeVisible();
  await expect(state(/^normal \(current state\): slow down leads to slow/)).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: /^Kill/ }).click();
  await expect(state(/^down \(current state\): restart leads to restarting/)).toBeVisible();
  await expect(page.getByText(/^Last eventkill from the user at .*: up → down$/)).toBeVisible();
  await expect(page.getByText(/^Accepted events.*restart/)).toBeVisible();
  expect((await readState(page)).hosts.find(({ id }) => id === 'B2')?.state).toBe('down');
  // Seeking to before the crash shows the earlier state again.
  await page.evaluate(() => window.redoscope!.seek(100_000));
  await expect(state(/^up \(current state\)/)).toBeVisible();
});

test('the statechart can be navigated by keyboard and opened in a larger dialog', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await clusterButton(page, /^Writer/).focus();
  await page.keyboard.press('Enter');
  await chartTab(page).click();
  const chart = page.getByRole('tree', { name: 'Statechart of Writer' });
  await chart.getByRole('treeitem', { name: /^open/ }).focus();
  await page.keyboard.press('ArrowDown');
  await expect(chart.getByRole('treeitem', { name: /^recovering/ })).toBeFocused();
  await page.keyboard.press('End');
  await expect(chart.getByRole('treeitem', { name: /^absent/ })).toBeFocused();
  await page.getByRole('button', { name: 'Full statechart' }).click();
  const dialog = page.getByRole('dialog', { name: 'Statechart of Writer: instance' });
  const fullChart = dialog.getByRole('tree', { name: 'Full statechart of Writer' });
  await expect(fullChart.getByRole('treeitem')).toHaveCount(13);
  await fullChart.getByRole('treeitem', { name: /^recovering:/ }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(fullChart.getByRole('treeitem', { name: /^claiming/ })).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await expect(fullChart.getByRole('treeitem', { name: /^recovering:/ })).toBeFocused();
  const { x } = (await fullChart.boundingBox())!;
  // A state's description must not move the chart.
  await fullChart.getByRole('treeitem', { name: /^open/ }).first().focus();
  expect((await fullChart.boundingBox())!.x).toBe(x);
  await dialog.getByRole('button', { name: 'Zoom in' }).click();
  await expect(dialog.getByText('125%')).toBeVisible();
  await dialog.getByRole('button', { name: 'Zoom to fit' }).click();
  await expect(dialog.getByText('125%')).toBeHidden();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('the Statechart tab stays open and follows the selection across kinds of component', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await selectBySearch(page, 'R1');
  await chartTab(page).click();
  for (const [name, currentState] of [
    ['R1', /^following \(current state\)/],
    ['Copy on B1', /^complete \(current state\)/],
    ['Control plane', /^available \(current state\)/],
    ['S3', /^available \(current state\)/],
  ] as const) {
    await selectBySearch(page, name);
    await expect(page.getByRole('treeitem', { name: currentState })).toBeVisible();
  }
});

test('a node’s context menu opens its statechart', async ({ page }) => {
  await openWarmedUpRun(page);
  await clusterButton(page, /^Storage node B2/).focus();
  await page.keyboard.press('m');
  const item = page.getByRole('menuitem', { name: /^Show statechart/ });
  await item.click();
  await expect(chartTab(page)).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('tree', { name: 'Statechart of B2' })).toBeVisible();
  // The menu item also works when the node is already selected and another tab is open.
  await page.getByRole('tab', { name: 'Details', exact: true }).click();
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B2' }));
  await advanceMs(page, 1);
  await clusterButton(page, /^Storage node B2/).focus();
  await page.keyboard.press('m');
  await item.click();
  await expect(chartTab(page)).toHaveAttribute('aria-selected', 'true');
});
