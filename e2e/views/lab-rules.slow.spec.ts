import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { csvParse } from 'd3-dsv';
import { computeRuleStatistics } from '../../src/analysis/lab/rules/rule-statistics.ts';
import { QUORUM_RULES_EXPERIMENT } from '../../src/analysis/lab/rules/rules-experiment.ts';
import { parseRulesParams, runConditionsFor } from '../../src/analysis/lab/rules/rules-settings.ts';
import {
  formatLatencyWithInterval,
  formatPercentWithInterval,
} from '../../src/graphics/scene/lab/rules-text.ts';
import { decodeLink, encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { expect, expectAccessible, expectEventually, test } from '../fixtures.ts';
import { openPage, openRun, readState } from '../page-api.ts';
import { openShareTab } from '../share-panel.ts';
import { expandSection, readTableColumn } from '../workbench-page.ts';

/** Short runs with frequent node failures. */
const SETTINGS = 'of=4/6,2/3&runs=30&ms=300&node=600&load=100';
const linkWithSettings = (settings: string, run: Run = DEFAULT_RUN): string =>
  encodeLink({
    run,
    at: null,
    play: false,
    title: '',
    ui: { view: 'lab', lab: `rules?${settings}` },
  });
const LINK = linkWithSettings(SETTINGS);

const picture = (page: Page) => page.getByRole('group', { name: /^Compare rules/ });
const readout = (page: Page) => page.locator('#view-readout');

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

test('a linked experiment has its 30 runs, which match Node and survive a switch of experiment', async ({
  page,
}) => {
  await openPage(page, LINK);
  await expect(
    page.getByRole('heading', { name: 'Would another quorum do better?' }),
  ).toBeVisible();
  await expectEventually(page.getByText(/^Simulated: 30 runs of 300 ms/)).toBeVisible();
  await page.getByText(/^Cross-check (agrees|disagrees)$/).click();
  await expect(page.getByText(/^The calculation estimates write availability/)).toBeVisible();
  await page.keyboard.press('Shift+T');
  const pairs = SETTINGS.split('&').map((pair) => pair.split('=') as [string, string]);
  const setup = { run: DEFAULT_RUN, asked: parseRulesParams(new Map(pairs)) };
  const { initialResult, merge, runBatch } = QUORUM_RULES_EXPERIMENT;
  const result = merge(initialResult(setup), runBatch(setup, 1, 30));
  const { untilUs } = runConditionsFor(setup);
  const statistics = (['4/6', '2/3'] as const).map(
    (rule) => computeRuleStatistics(result[rule]!, untilUs)!,
  );
  expect(await readTableColumn(page, 'Write availability')).toEqual(
    statistics.map(({ writable }) => formatPercentWithInterval(writable)),
  );
  expect(await readTableColumn(page, 'p99 latency')).toEqual(
    statistics.map(({ p99Us }) => formatLatencyWithInterval(p99Us)),
  );
  await expectAccessible(page);
  await openShareTab(page, 'Data');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Lab results as CSV' }).click();
  const rows = csvParse(readFileSync(await (await download).path(), 'utf8'));
  expect(rows.map((row) => row['Writes possible (part of the time, simulated)'])).toEqual(
    statistics.map(({ writable }) => String(writable.value)),
  );
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.keyboard.press('Shift+T');
  await page.getByRole('tab', { name: 'Lose a quorum' }).click();
  await page.getByRole('tab', { name: 'Compare rules' }).click();
  await expect(page.getByText(/^Simulated: 30 runs/)).toBeVisible();
  // The 30 results were computed for the previous scenario, so the button must offer to simulate
  // the new one.
  await openRun(page, 'quiet');
  await expect(page.getByText(/^These results are from a different run/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Simulate 30 runs' })).toBeVisible();
});

test('a bar in the chart opens its run by keyboard, and the results remain on return', async ({
  page,
}) => {
  await openPage(page, LINK);
  await expectEventually(page.getByText(/^Simulated: 30 runs/)).toBeVisible();
  await expect(readout(page)).toHaveText(/^Each bar shows how long writes were unavailable/);
  await picture(page).focus();
  await page.keyboard.press('End');
  await expect(readout(page)).toHaveText(/^2 of 3, seed \d+: .* \(simulated\)\.$/);
  const seed = Number(/seed (\d+)/.exec((await readout(page).textContent()) ?? '')?.[1]);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByText(`Opened seed ${seed} with 2 of 3.`).first()).toBeVisible();
  expect((await readState(page)).volume.model).toBe('2/3');
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await expect(page.getByRole('textbox', { name: 'Seed' })).toHaveValue(String(seed));
  await page.keyboard.press('Escape');
  await page.keyboard.press('6');
  await expectEventually(page.getByText(/^Simulated: 30 runs of 300 ms/)).toBeVisible();
});

test('changing the rules reruns the experiment and updates the URL', async ({ page }) => {
  const settings = SETTINGS.replace('runs=30&ms=300', 'ms=50');
  await openPage(page, linkWithSettings(settings));
  await expectEventually(page.getByText(/^Simulated: 20 runs/)).toBeVisible();
  await expandSection(page, 'Rules');
  const rule = (name: string) => page.getByRole('button', { name, exact: true });
  await rule('6 of 6').click();
  await expect(rule('6 of 6')).toHaveAttribute('aria-pressed', 'true');
  await expectEventually(
    page.getByText(/^With \d of \d, writes were available .*; with 6 of 6, /),
  ).toBeVisible();
  await rule('2 of 3').click();
  await rule('4 of 6').click();
  await expect(rule('6 of 6')).toHaveAttribute('aria-disabled', 'true');
  await expectEventually(page.getByText(/^With 6 of 6, writes were available/)).toBeVisible();
  const readLabParams = () => {
    const opened = decodeLink(page.url());
    return opened.ok && opened.value.link.ui['lab'];
  };
  await expect.poll(readLabParams).toBe(`rules?${settings.replace('4/6,2/3', '6/6')}`);
  await expandSection(page, 'More');
  await page.getByRole('combobox', { name: 'Chart' }).selectOption('waits');
  await expect.poll(readLabParams).toMatch(/&show=waits$/);
  await page.reload();
  await expectEventually(page.getByText(/^With 6 of 6, writes were available/)).toBeVisible();
  await expect(readout(page)).toHaveText(/^Each bar is one percentile/);
});

test('a worker failure is reported once and is not retried in a loop', async ({ page }) => {
  let workerRequests = 0;
  await page.route(/assets\/worker-[^/]*\.js$/, (route) => {
    workerRequests++;
    return route.abort();
  });
  await openPage(page, LINK);
  await expectEventually(
    page.getByRole('alert').getByText(/^This could not be computed/),
  ).toBeVisible();
  const before = workerRequests;
  await page.waitForTimeout(1_000);
  expect(workerRequests).toBe(before);
  await expect(page.getByRole('button', { name: 'Simulate 30 runs' })).toBeVisible();
});

test('a run without a workload still produces an answer', async ({ page }) => {
  const { scenario } = DEFAULT_RUN;
  const workload = { ...scenario.config.workload, on: false };
  const interventions = ['A1', 'A2', 'B1'].map((target) => ({
    at: { timeUs: 20_000, n: 0 },
    act: { op: 'crash', target } as const,
  }));
  const idleScenario = { ...scenario, config: { ...scenario.config, workload } };
  await openPage(
    page,
    linkWithSettings('fails=by-hand', { scenario: idleScenario, seed: 1, interventions }),
  );
  await expectEventually(page.getByText(/^The outage outlasts the runs/)).toBeVisible();
  await page.getByRole('button', { name: 'Use random failures' }).click();
  await expect(page.getByRole('combobox', { name: 'Failures' })).toHaveValue('random');
});
