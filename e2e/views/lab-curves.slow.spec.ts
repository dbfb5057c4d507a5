import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { csvParse } from 'd3-dsv';
import { runSweep } from '../../src/analysis/lab/curves/sweep.testkit.ts';
import { THROUGHPUT_EXPERIMENT } from '../../src/analysis/lab/throughput/throughput-experiment.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { expect, expectAccessible, expectEventually, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { openShareTab } from '../share-panel.ts';
import { readTableColumn } from '../workbench-page.ts';

test.use(REDUCED_MOTION);

const openWithUi = (page: Page, ui: Record<string, string>) =>
  openPage(page, encodeLink({ run: DEFAULT_RUN, at: null, play: false, title: '', ui }));

test('Search opens the recovery experiment, whose data points and cross-check are keyboard accessible', async ({
  page,
}) => {
  await openWithUi(page, { view: 'cluster' });
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('recovery time');
  await page.getByRole('option', { name: /How long does recovery take/ }).click();
  await page.getByRole('combobox', { name: 'Seeds' }).selectOption('1');
  await expectEventually(
    page.getByText(/^With 40 times the log, mirrored MySQL’s recovery takes \d+ times as long/),
  ).toBeVisible();
  await page.getByRole('group', { name: /^Recovery/ }).focus();
  await page.keyboard.press('End');
  await expect(page.locator('#view-readout')).toHaveText(
    /^Mirrored MySQL, 4,000 .* records replayed/,
  );
  await page.getByText('Cross-check agrees').press('Enter');
  await expect(page.getByText(/^The calculation adds up single hops/)).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('combobox', { name: 'Vary' }).selectOption('volume');
  await expectEventually(page.getByText(/^With 100 times the volume/)).toBeVisible();
});

test('the throughput experiment matches Node in its answer and its CSV export', async ({
  page,
}) => {
  await openWithUi(page, { view: 'lab', lab: 'throughput?load=reads' });
  const { answer, curves } = runSweep(THROUGHPUT_EXPERIMENT, 'load=reads');
  await expectEventually(page.getByText(answer)).toBeVisible();
  await page.keyboard.press('Shift+T');
  expect((await readTableColumn(page, 'Paper')).slice(-2)).toEqual([
    '300,000 (derived)',
    '600,000 (published)',
  ]);
  await openShareTab(page, 'Data');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Lab results as CSV' }).click();
  const saved = csvParse(readFileSync(await (await download).path(), 'utf8'));
  expect(saved.map((row) => Number(row['Mean (reads a second, simulated)']))).toEqual(
    curves[0]?.points.map(({ simulated }) => simulated),
  );
});
