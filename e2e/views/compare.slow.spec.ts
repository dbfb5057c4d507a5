import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { center } from '../../src/graphics/scene/drawing/geometry.ts';
import { drawnBox, pressAt } from '../drawn-machines.ts';
import {
  expect,
  expectAccessible,
  expectEventually,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPage, openRun, readState, waitUntilSettled } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';
import {
  advanceMs,
  captionRegion,
  expandSection,
  openWarmedUpRun,
  sidePanel,
  waitForViewReady,
} from '../workbench-page.ts';

async function openCompareView(page: Page): Promise<void> {
  await page.keyboard.press('5');
  await expect(picture(page)).toBeVisible();
  await waitForViewReady(page);
}
const picture = (page: Page) => page.getByRole('group', { name: /^Compare/ });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const summaryTable = (page: Page) =>
  page.getByRole('table', { name: 'Both systems over the run so far' });
const captionWith = (page: Page, text: string) => captionRegion(page).getByText(text);
const CLUSTERS_CAPTION = 'MySQL writes a chain.';
const HOPS_CAPTION = 'One round trip versus 6 sequential hops, plus 6 for MySQL’s binlog.';
const readout = (page: Page) => page.locator('#view-readout');

/** Returns one row of the comparison table: Aurora's value, then MySQL's. */
async function readSummaryRow(page: Page, name: RegExp): Promise<readonly string[]> {
  await waitUntilSettled(page);
  const row = summaryTable(page)
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name }) });
  return row.getByRole('cell').allInnerTexts();
}

test('the same transaction takes more sequential hops on MySQL, and every number is labeled with its source', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  await expect(captionWith(page, CLUSTERS_CAPTION)).toBeVisible();
  const [aurora, mysql] = (await readSummaryRow(page, /^Sequential hops/)).map(Number);
  expect(mysql).toBeGreaterThan(aurora!);
  // Use the keyboard to read the steps of one transaction on each system.
  await picture(page).focus();
  await page.keyboard.press('ArrowDown');
  await expect(readout(page)).toHaveText(/^MySQL, .* \(simulated\)\.$/);
  await expect(captionWith(page, HOPS_CAPTION)).toBeVisible();
  await page.keyboard.press('End');
  await expect(readout(page)).toHaveText(
    /^MySQL, binlog acknowledged by the standby: .* \(simulated\)\.$/,
  );
  await page.keyboard.press('ArrowUp');
  await expect(readout(page)).toHaveText(
    /^Aurora, redo records sent to [ABC]\d and acknowledged \(ack 1\): .* \(simulated\)\.$/,
  );
  await expandSection(page, 'Published results');
  const row = (name: string) => page.getByRole('row', { name }).getByRole('cell');
  await expect(row('I/Os per commit, published')).toHaveText(['0.95', '7.4']);
  // The view explains why the simulated I/O counts rank the two systems differently than the paper
  // does, and offers a workload for which the rankings agree.
  await expect(page.getByText(/calibrated, not predicted.*2,408.*load and size/)).toBeVisible();
  await expect(page.getByText(/capped by the offered load/)).toBeVisible();
  await page.getByRole('button', { name: 'Run the paper’s load' }).click();
  // The figures pass through other values until both simulations have arrived.
  await waitForViewReady(page);
  await expect(row('I/Os per commit, simulated')).toHaveText(['1.02*', '2.87']);
  await page.getByRole('button', { name: 'Run a load with many pages' }).click();
  await waitForViewReady(page);
  await expect(row('I/Os per commit, simulated')).toHaveText([/^[23]\b/, /^[6-9]\b/]);
});

test('a fault is applied to both systems and removed from both', async ({ page }) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  const before = await readSummaryRow(page, /^p99 latency/);
  await expandSection(page, 'Faults');
  const slow = page.getByRole('button', { name: 'Slow down one disk 10×' });
  await slow.click();
  await expect(slow).toHaveAttribute('aria-pressed', 'true');
  await advanceMs(page, 400);
  await expect(
    page.getByText(/^B1 slowed down 10× at .* Median commit latency before and after/),
  ).toBeVisible();
  await expect.poll(() => readSummaryRow(page, /^p99 latency/)).not.toEqual(before);
  const [aurora, mysql] = (await readSummaryRow(page, /^p99 latency/)).map(Number.parseFloat);
  expect(aurora).toBeLessThan(4);
  expect(mysql).toBeGreaterThan(30);
  await slow.click();
  await expect(slow).toHaveAttribute('aria-pressed', 'false');
  const { hosts } = await readState(page);
  expect(hosts.every((host) => !host.slow)).toBe(true);
});

test('a fault with no MySQL equivalent is labeled as Aurora only', async ({ page }) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  await expandSection(page, 'Faults');
  await page.getByRole('button', { name: 'Kill AZ C' }).click();
  await expect(page.getByText(/Aurora only: Availability Zone C killed/)).toHaveText(
    /MySQL has no equivalent: it has nothing in AZ C\.$/,
  );
  await sidePanel(page).getByRole('button', { name: 'Kill the writer' }).click();
  await advanceMs(page, 40);
  await expect(page.getByText(/^[^.]*killed at .* Median commit/)).toBeVisible();
  await expect(page.getByText(/Aurora only: Availability Zone C/)).toBeVisible();
});

test('MySQL stops writing while its standby’s AZ is down and resumes when it restarts', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  await expandSection(page, 'Faults');
  await page.getByRole('button', { name: 'Kill AZ B' }).click();
  await advanceMs(page, 40);
  await expect(
    captionWith(page, 'Writes have stopped on MySQL, but continue on Aurora.'),
  ).toBeVisible();
  await captionRegion(page)
    .getByRole('button', { name: /^Restart (AZ|Availability Zone) B/ })
    .click();
  // The standby first boots for 100 ms.
  await advanceMs(page, 140);
  await expect(captionWith(page, 'have stopped')).toHaveCount(0);
});

test('choosing a transaction selects it in the inspector, and the choice survives seeking back', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  await picture(page).focus();
  const readCurrentTxn = async () => {
    await waitUntilSettled(page);
    return Number(/^Transaction (\d+)/.exec((await readout(page).textContent()) ?? '')?.[1]);
  };
  const latest = await readCurrentTxn();
  await page.keyboard.press('PageUp');
  await expect.poll(readCurrentTxn).not.toBe(latest);
  const selectedTxn = await readCurrentTxn();
  const inspector = sidePanel(page);
  await expect(inspector.getByRole('heading', { name: /^Transaction/ })).toContainText(
    `${selectedTxn}`,
  );
  await page.evaluate(() => window.redoscope!.seek(1_000));
  await expect(
    captionWith(page, 'No transaction has committed on both systems yet.'),
  ).toBeVisible();
  await advanceMs(page, 499);
  await expect.poll(readCurrentTxn).toBe(selectedTxn);
});

test('the data table matches the summary', async ({ page }) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  await expect(captionWith(page, CLUSTERS_CAPTION)).toBeVisible();
  const hops = await readSummaryRow(page, /^Sequential hops/);
  await page.keyboard.press('Shift+T');
  const table = page.getByRole('table', {
    name: /^Latest \d+ transactions committed on both systems/,
  });
  await expect(table.getByRole('row').nth(1)).toContainText('Transaction');
  await expect(
    table.getByRole('columnheader', { name: 'MySQL latency (simulated)' }),
  ).toBeVisible();
  expect(await readSummaryRow(page, /^Sequential hops/)).toEqual(hops);
  const last = table.getByRole('row').nth(1).getByRole('cell');
  expect((await last.allInnerTexts()).slice(-3, -1)).toEqual(hops);
  await expectAccessible(page);
  await page.keyboard.press('Shift+T');
  await expect(picture(page)).toBeVisible();
});

test('the view is accessible in both themes and draws the machines of an idle run', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  await expect(captionWith(page, CLUSTERS_CAPTION)).toBeVisible();
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ reducedMotion: 'reduce', colorScheme });
    await expectAccessible(page);
  }
  await openRun(page, 'quiet');
  await expect(readout(page)).toHaveText(/^Arrow keys/);
  await expect(button(page, 'Kill MySQL’s standby')).toBeVisible();
});

test('on a phone, the picture fits and the summary is in the Inspect tab', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openWarmedUpRun(page);
  await openCompareView(page);
  await expect(picture(page)).toBeVisible();
  await waitUntilSettled(page);
  const { width, height } = (await picture(page).boundingBox())!;
  expect(width).toBeLessThanOrEqual(390);
  expect(height).toBeGreaterThan(380);
  await page.getByRole('tab', { name: 'Inspect' }).click();
  await expect(summaryTable(page)).toBeInViewport();
  await expectAccessible(page);
});

test('the list, the picture and the link agree on the chosen transaction', async ({ page }) => {
  await openWarmedUpRun(page);
  await openCompareView(page);
  const list = page.getByLabel('Transaction shown');
  await list.focus();
  const [chosen] = await list.selectOption({ index: 3 });
  await expect(list).toBeFocused();
  await waitUntilSettled(page);
  const options = await list.locator('option').allTextContents();
  await page.reload();
  // Page Up moves within the list, which is whole only once both simulations have arrived.
  await expect(list.locator('option')).toHaveText(options);
  await waitUntilSettled(page);
  await expect(readout(page)).toContainText(`Transaction ${chosen} `);
  await picture(page).press('PageUp');
  await expect(list).not.toHaveValue(chosen!);
  await expect(readout(page)).toContainText(`Transaction ${await list.inputValue()} `);
  await list.selectOption('');
  await expect(button(page, 'Kill MySQL’s primary')).toBeVisible();
});

test.describe('from the first screen', () => {
  test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

  async function openFromMenu(page: Page): Promise<void> {
    await openPage(page);
    await page.getByLabel(/^Your word/).fill('otter');
    await button(page, 'Other things to try').click();
    await page.getByRole('menuitem', { name: 'Compare with MySQL' }).click();
    await button(page, 'Race “otter” on both').click();
    await expect(captionRegion(page)).toContainText('Both databases get “otter” for order');
    await button(page, 'Next step').press('Enter');
    await expect(captionRegion(page)).toContainText('Aurora has committed. MySQL’s log is on');
  }

  test('a race survives a reload, and a kill leads to MySQL’s takeover and the story', async ({
    page,
  }) => {
    await openFromMenu(page);
    await page.reload();
    await expect(captionRegion(page)).toContainText('Aurora has committed. MySQL’s log is on');
    await button(page, 'Kill MySQL’s primary').press('Enter');
    await expect(button(page, 'Restart the writer')).toBeVisible();
    await button(page, 'Skip to MySQL’s takeover').click();
    await expectEventually(picture(page).getByRole('img')).toHaveAccessibleName(
      /new primary: replayed [\d.]+\sMB.*these waits are our setting/,
    );
    await page.evaluate(() => window.redoscope!.seek(32_000_000));
    await expect(captionRegion(page)).toContainText('They tie');
    await expect(button(page, 'Crash during a burst')).toBeVisible();
    await button(page, 'Learn why').click();
    await expect(page.getByText(/^Part .* · Why is failover faster/)).toBeAttached();
  });

  test('a phone crashes both during a burst, steps by key, and tries another size', async ({
    page,
  }) => {
    await page.setViewportSize(PHONE);
    await openPage(page);
    await button(page, 'Other things to try').click();
    await page.getByRole('menuitem', { name: 'Compare with MySQL' }).click();
    await button(page, 'Crash during a burst').click();
    const headline = captionRegion(page).getByRole('heading');
    for (const text of [
      /neither system has noticed/,
      /both restart/,
      /asks where/,
      /Aurora is open/,
    ]) {
      await expectEventually(headline).toHaveText(text);
      await page.locator('#main-button').press('PageDown');
    }
    await expectEventually(headline).toHaveText(/^MySQL opened .* replay \d+\sMB of log/);
    const small = page.getByRole('button', { name: /^64\sMB/ });
    await expect(small).toBeInViewport({ ratio: 1 });
    await small.press('Enter');
    await expectEventually(captionRegion(page)).toContainText(/MySQL opened.*waited for log space/);
    await expect(small).toBeFocused();
    await expect(small).toHaveAttribute('aria-pressed', 'true');
    await expectAccessible(page);
  });

  test('a race folds the figures, and the page keys step it unless the picture has the focus', async ({
    page,
  }) => {
    await openFromMenu(page);
    await expect(summaryTable(page)).toHaveCount(0);
    await page.keyboard.press('PageUp');
    await expect(captionRegion(page)).toContainText('Both databases get');
    // A zone's button exists once the focus has entered the picture.
    await button(page, 'Kill MySQL’s standby').focus();
    await button(page, 'Kill MySQL’s zone B').press('PageDown');
    await expect(captionRegion(page)).toContainText('Aurora has committed.');
    await picture(page).press('PageUp');
    await expect(button(page, 'Show both clusters')).toBeVisible();
  });

  test('an exported picture explains the clusters, and no arcs', async ({ page }) => {
    await openFromMenu(page);
    await button(page, 'Share').click();
    for (const name of ['More options', 'Picture'])
      await page.getByText(name, { exact: true }).click();
    const download = page.waitForEvent('download');
    await button(page, 'SVG').click();
    const svg = await readFile(await (await download).path(), 'utf8');
    expect(svg).toContain('not yet durable');
    expect(svg).not.toMatch(/\barcs?\b/);
  });

  test('zone C adds a replica on each side by keyboard, and the picture says what that takes', async ({
    page,
  }) => {
    await openFromMenu(page);
    await button(page, 'Add a replica to MySQL and to Aurora').press('Enter');
    await expect(button(page, 'Kill MySQL’s read replica')).toBeFocused();
    await page.evaluate(() => window.redoscope!.pause());
    await page.evaluate(() => window.redoscope!.seek(8_000_000));
    await expectEventually(picture(page).getByRole('img')).toHaveAccessibleName(
      /needs a full copy of the data, and has 2 of 10 GB.*copies nothing and writes no disk/,
    );
    await page.setViewportSize(PHONE);
    await expect(button(page, 'Showing both replicas')).toBeVisible();
    await button(page, 'Kill MySQL’s read replica').click();
    await button(page, 'Show Aurora').click();
    await expect(button(page, 'Restart R2')).toBeVisible();
  });

  test('the end of the story’s part 2 leads here', async ({ page }) => {
    await openPage(page, '#q=only-log');
    await page.getByRole('button', { name: /Over 100 times/ }).click();
    await button(page, 'Race to commit').click();
    await page.locator('#main-button', { hasText: 'Slow down B1' }).click();
    await button(page, 'Compare with MySQL').click();
    await expect(button(page, 'Kill MySQL’s standby')).toBeVisible();
  });

  test('a phone shows one side, and a kill there reaches the other', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await openFromMenu(page);
    await expect(button(page, 'Kill R1')).toBeVisible();
    await button(page, 'Show MySQL').click();
    await expect(button(page, 'Kill R1')).toHaveCount(0);
    await pressAt(page, center(await drawnBox(page, 'mysqlB.plate')), false);
    await button(page, 'Show Aurora').click();
    await expect(button(page, 'Restart R1')).toBeVisible();
  });
});
