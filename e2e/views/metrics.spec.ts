import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectEventually,
  test,
} from '../fixtures.ts';
import { openRun, readState, seek } from '../page-api.ts';
import { captionRegion, openWarmedUpRun, waitForViewReady } from '../workbench-page.ts';

async function openMetricsView(page: Page): Promise<void> {
  await page.keyboard.press('4');
  await waitForViewReady(page);
}
async function openCharts(page: Page): Promise<void> {
  await openMetricsView(page);
  await page.getByRole('button', { name: 'All charts' }).click();
  await metricButton(page, 'Median latency').click();
}
const chart = (page: Page) => page.getByRole('slider', { name: /^Metrics: / });
const readout = (page: Page) => page.locator('#view-readout');
const captionWith = (page: Page, text: RegExp) => captionRegion(page).getByText(text);
const metricButton = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^${name}`) });

const CHART_SUMMARIES = [
  ['Max latency', /^Commit latency at the writer: median [\d.]+ ms, p99 [\d.]+ ms\.$/],
  ['Max records in flight', /redo records? .*in flight/],
  ['Messages per commit', /^Each commit takes [\d.]+ messages/],
  ['Median latency', /took up to [\d.]+ ms, but commits only [\d.]+ ms/],
] as const;

test('each metric opens its chart with a summary, and the charts are accessible in both themes', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCharts(page);
  for (const [name, summary] of CHART_SUMMARIES) {
    await metricButton(page, name).click();
    await expect(captionWith(page, summary)).toBeVisible();
  }
  await page.getByRole('button', { name: 'All charts' }).click();
  await expect(chart(page)).toHaveAccessibleName('Metrics: all charts');
  await expectAccessibleInBothThemes(page);
});

test('hovering shows chart values, and clicking seeks there without discarding later history', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCharts(page);
  await page.getByLabel('Time range').selectOption('all');
  await metricButton(page, 'Max records in flight').click();
  const inFlightChart = chart(page);
  const { width, height } = (await inFlightChart.boundingBox())!;
  const position = { x: width / 2, y: height / 3 };
  await inFlightChart.hover({ position });
  await expect(readout(page)).toContainText(/VDL \d+/);
  const { timeUs } = (await readState(page)).position;
  await inFlightChart.click({ position });
  const { position: clickedPosition, edge } = await readState(page);
  expect(clickedPosition.timeUs).toBeLessThan(timeUs);
  expect(edge.timeUs).toBe(timeUs);
  await inFlightChart.focus();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  expect((await readState(page)).position.timeUs).toBeGreaterThan(clickedPosition.timeUs);
});

test('the table lists every commit, and the empty state offers to write a row', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCharts(page);
  await page.keyboard.press('Shift+T');
  const table = page.getByRole('table', {
    name: /^Latest \d+ commits.*Commit latency at the writer: median/,
  });
  const { commits } = (await readState(page)).counters;
  await expect(table.getByRole('row')).toHaveCount(commits + 1);
  await expect(table.getByRole('columnheader', { name: 'Ack 6' })).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Shift+T');
  await openRun(page, 'quiet');
  await expect(captionWith(page, /^No commits yet\.$/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Write one row' })).toBeVisible();
});

test('on a phone, clicking a small chart expands it', async ({ page }) => {
  await openWarmedUpRun(page);
  await openCharts(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();
  await waitForViewReady(page);
  const { width, height } = (await chart(page).boundingBox())!;
  expect(width).toBeLessThanOrEqual(390);
  await chart(page).click({ position: { x: 60, y: height - 64 } });
  await expect(chart(page)).toHaveAccessibleName('Metrics: Commit latency at the writer');
  await expectAccessible(page);
});

const runSeeds = (page: Page) => page.getByRole('button', { name: 'Run 1,000 seeds' });
const stopSeeds = (page: Page) => page.getByRole('button', { name: 'Stop running seeds' });
const removeSeeds = (page: Page) => page.getByRole('button', { name: 'Clear other seeds' });

test('results from 1,000 seeds are overlaid on the charts and announced when ready', async ({
  page,
}) => {
  test.slow();
  await openWarmedUpRun(page);
  await openRun(page, 'first-write');
  await seek(page, 6_000);
  await openCharts(page);
  await runSeeds(page).focus();
  await page.keyboard.press('Enter');
  await expect(stopSeeds(page)).toBeFocused();
  await expect(page.getByRole('progressbar', { name: 'Running 1,000 seeds' })).toBeVisible();
  await expectEventually(page.getByRole('status', { name: 'Simulation' })).toHaveText(
    '1,000 seeds have finished. The charts show the results.',
  );
  await expect(removeSeeds(page)).toBeFocused();
  const seeds = page.getByRole('region', { name: 'Other seeds' });
  await expect(seeds).toContainText('Seeds 1 to 1,000 of this scenario, 0.000 ms to 6.000 ms.');
  await expect(page.getByText(/1,000 seeds: median [\d.]+ ms/)).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Shift+T');
  const table = page.getByRole('table', { name: /^This run repeated with 1,000 seeds/ });
  await expect(table.getByRole('rowheader', { name: 'Ack 6' })).toBeVisible();
  await expectAccessible(page);
});

test('switching views stops the seed runs, and an intervention discards their results', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCharts(page);
  await runSeeds(page).click();
  await expect(page.getByText(/\d+ seeds:/)).toBeVisible();
  await page.getByRole('tab', { name: 'Log' }).click();
  await openMetricsView(page);
  await expect(removeSeeds(page)).toBeVisible();
  await expect(page.getByText(/^Seeds? 1 to \d+ of this scenario/)).toBeVisible();
  await removeSeeds(page).click();
  await runSeeds(page).click();
  await expect(page.getByText(/\d+ seeds:/)).toBeVisible();
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B2' }));
  await expect(runSeeds(page)).toBeVisible();
  await expect(page.getByText(/\d+ seeds:/)).toHaveCount(0);
});

test('the open bill leaves a phone’s charts the space of its summary', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill('price');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('row', { name: /^Total/ })).toBeVisible();
  const drawn = await page.evaluateHandle(() => {
    const texts: string[] = [];
    CanvasRenderingContext2D.prototype.fillText = (text) => void texts.push(text);
    return texts;
  });
  await page.setViewportSize({ width: 393, height: 659 });
  const readDrawn = () => drawn.evaluate((texts) => texts.join(' '));
  await expect.poll(readDrawn).toContain('Figures cover');
  expect(await readDrawn()).not.toContain('is cheaper');
});

test('searching for “price” opens the cost estimate, and an edited price survives a reload', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill('price');
  await page.keyboard.press('Enter');
  const summary = page.getByText(/ is cheaper for this load: \$[\d,]+ versus \$[\d,]+ per month/);
  await expect(summary).toHaveText(/^Aurora Standard/);
  await expect(page.getByText(/Redoscope assumes the smallest class .* 70% CPU\./)).toBeVisible();
  const writes = page.getByRole('row', { name: /^Write I\/Os/ });
  await page.getByText(/^Prices: published by AWS/).click();
  const price = page.getByLabel('I/Os, Standard');
  await price.fill('0');
  await expect(writes).toContainText(/million\$0\.00\$0\.00$/);
  await price.fill('');
  await price.pressSequentially('20.5');
  await expect(summary).toHaveText(/^I\/O-Optimized/);
  await expectAccessible(page);
  await price.fill('a lot');
  await expect(price).toHaveAccessibleDescription(/^Enter a number from 0 to 1,000,000\./);
  await page.reload();
  await waitForViewReady(page);
  await metricButton(page, 'Cost per month').click();
  await page.getByText(/^Prices: some edited/).click();
  await expect(page.getByLabel('I/Os, Standard')).toHaveValue('20.5');
});
