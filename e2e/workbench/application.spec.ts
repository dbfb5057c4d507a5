import { INCIDENTS } from '../../src/lessons/incidents/incidents.ts';
import { serializeScenarioFile } from '../../src/scenario/files/file.ts';
import { expect, test } from '../fixtures.ts';
import { openPage, openRun, seek } from '../page-api.ts';
import { captionRegion, clusterButton, selectBySearch } from '../workbench-page.ts';

test('the workbench and an embed report a failing application, whose pool can be inspected', async ({
  page,
}) => {
  const problem = 'The application is getting error 1290.';
  await openPage(page);
  await openRun(page, serializeScenarioFile(INCIDENTS['read-only'].run));
  await seek(page, 50_000_000);
  await expect(captionRegion(page)).toContainText(problem);

  await clusterButton(page, /error 1290/).click();
  await page.getByRole('tab', { name: 'Details' }).click();
  await expect(page.getByRole('row', { name: /cluster W failing 1290/ })).toHaveCount(8);
  await selectBySearch(page, 'DNS');
  await page.getByRole('tab', { name: 'Statechart' }).click();
  await expect(page.getByText('DNS query', { exact: true }).first()).toBeVisible();

  const url = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(`${url}&embed=1`);
  await expect(page.getByText(problem).first()).toBeVisible();
});
