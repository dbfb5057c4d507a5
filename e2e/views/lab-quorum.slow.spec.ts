import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { csvParse } from 'd3-dsv';
import { QUORUM_EXPERIMENT } from '../../src/analysis/lab/quorum/quorum-experiment.ts';
import { buildQuorumReport } from '../../src/analysis/lab/quorum/quorum-report.ts';
import {
  failureTimesFromParams,
  parseQuorumParams,
} from '../../src/analysis/lab/quorum/quorum-settings.ts';
import { formatSignificantDigits } from '../../src/graphics/scene/lab/quorum-text.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import {
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectEventually,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { openShareTab } from '../share-panel.ts';
import { captionRegion, readTableColumn } from '../workbench-page.ts';

const linkTo = (lab: string): string =>
  encodeLink({ run: DEFAULT_RUN, at: null, play: false, title: '', ui: { view: 'lab', lab } });

const picture = (page: Page) => page.getByRole('group', { name: /^Lose a quorum/ });
const readout = (page: Page) => page.locator('#view-readout');
const answer = (page: Page) =>
  captionRegion(page).getByText(/^With 2 of 3, losing an AZ and one more node breaks/);
const slider = (page: Page, name: string) => page.getByRole('slider', { name });

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

test('the quorum rules and their simulated results can be read by keyboard', async ({ page }) => {
  await openPage(page, linkTo('quorum'));
  await picture(page).focus();
  await page.keyboard.press('Home');
  await expect(readout(page)).toHaveText(/^2 of 3: the read quorum is lost once in/);
  await page.getByLabel('Loss of').selectOption('writes');
  await expect(page.getByText(/^With 2 of 3, writes stop once in/).first()).toBeVisible();
  await expect(readout(page)).toHaveText(
    /^2 of 3: writes stop once in .* for about \d+ min each time \(calculated\)\./,
  );
  await expectEventually(readout(page)).toHaveText(/Simulated: .* times a year\.$/);
  await expectAccessibleInBothThemes(page);
});

test('the table matches the results in Node, and the CSV export has full precision', async ({
  page,
}) => {
  const lab = 'quorum?node=90d&zone=1y&groups=640';
  await openPage(page, linkTo(lab));
  await expect(picture(page)).toBeVisible();
  await page.keyboard.press('Shift+T');
  const params = parseQuorumParams(
    new Map(Object.entries({ node: '90d', zone: '1y', groups: '640' })),
  );
  const failures = failureTimesFromParams(params);
  const { initialResult, merge, runBatch, jobCount } = QUORUM_EXPERIMENT;
  const samples = merge(initialResult(failures), runBatch(failures, 1, jobCount(failures)));
  const risks = buildQuorumReport(failures, 640, samples).flatMap((row) =>
    Object.values(row.risks),
  );
  expect(await readTableColumn(page, 'Times per year (calculated)')).toEqual(
    risks.map(({ perYear }) => formatSignificantDigits(perYear)),
  );
  const simulated = 'Times per year (simulated, 95% confidence interval)';
  await expectEventually
    .poll(() => readTableColumn(page, simulated))
    .toEqual(
      risks.map(({ simulated: range }) =>
        range
          ? `${formatSignificantDigits(range.low)} to ${formatSignificantDigits(range.high)}`
          : '–',
      ),
    );
  await expectAccessible(page);
  await openShareTab(page, 'Data');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Lab results as CSV' }).click();
  const saved = csvParse(readFileSync(await (await download).path(), 'utf8'));
  const column = (header: string) => saved.map((row) => row[header]);
  expect(column('How often (a year, computed)')).toEqual(risks.map((risk) => `${risk.perYear}`));
  expect(column('How often (a year, simulated)')).toEqual(
    risks.map((risk) => `${risk.simulated?.value ?? ''}`),
  );
});

test('on a phone, the picture fits and the sliders work', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, linkTo('quorum?groups=1'));
  await expect(answer(page)).toBeVisible();
  expect((await picture(page).boundingBox())!.width).toBeLessThanOrEqual(390);
  await page.getByRole('tab', { name: 'Inspect' }).click();
  const groups = slider(page, 'Protection groups');
  await groups.scrollIntoViewIfNeeded();
  await expect(groups).toHaveAttribute('aria-valuetext', '1');
  const answerText = await answer(page).textContent();
  await groups.fill('5');
  await expect(groups).toHaveAttribute('aria-valuetext', '6,400');
  await expect(answer(page)).not.toHaveText(answerText!);
  await expectAccessible(page);
});

test('without workers, the calculated answer is shown with a notice that it has no error bars', async ({
  page,
}) => {
  await page.route(/assets\/worker-[^/]*\.js$/, (route) => route.abort());
  await openPage(page, linkTo('quorum'));
  await expect(page.getByRole('alert').getByText(/no error bars/)).toBeVisible();
  await expect(answer(page)).toBeVisible();
});
