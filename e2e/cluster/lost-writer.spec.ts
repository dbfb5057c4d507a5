import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { findPreset } from '../../src/scenario/presets.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { runSql, sqlResult } from '../sql.ts';
import { advanceMs, captionRegion, openWarmedUpRun } from '../workbench-page.ts';

const intervene = (page: Page, act: object) =>
  page.evaluate((input) => window.redoscope!.intervene(input), act);

const violations = (page: Page) => page.evaluate(() => window.redoscope!.violations());

test('COMMIT after a failover reports the lost connection', async ({ page }) => {
  await openWarmedUpRun(page, { id: 'quiet' });
  await runSql(page, "BEGIN; INSERT INTO orders VALUES (7,'tea')");
  await intervene(page, { op: 'promote', target: null });
  await advanceMs(page, 3_000);
  await runSql(page, 'COMMIT');
  await expect(sqlResult(page, 'COMMIT')).toContainText('the open transaction was rolled back');
  await runSql(page, 'SELECT * FROM orders WHERE id = 7');
  await expect(sqlResult(page, 'SELECT * FROM orders WHERE id = 7')).toContainText('0 rows');
  expect(await violations(page)).toEqual([]);
});

test('a cluster whose only instance is in a failed AZ offers to create one in another AZ', async ({
  page,
}) => {
  await openWarmedUpRun(page, { id: 'quiet', config: { replicas: 0 } });
  await intervene(page, { op: 'crash-zone', az: 'A' });
  await advanceMs(page, 10_000);
  await expect(captionRegion(page)).toContainText('No writer: Availability Zone A is down.');
  await captionRegion(page).getByRole('button', { name: 'Create an instance in AZ B' }).click();
  await expect(captionRegion(page)).toContainText('R1 is starting.');
  await advanceMs(page, 130_000);
  await runSql(page, "INSERT INTO orders VALUES (7,'tea')");
  await expect(sqlResult(page, 'INSERT')).toContainText('1 row inserted');
});

for (const [where, parameters] of [
  ['the workbench', ''],
  ['the first screen', '&simple=1'],
  ['an embed', '&embed=1'],
])
  test(`${where} warns about a known bug in an older engine version and offers to replay with the current engine`, async ({
    page,
  }) => {
    const preset = findPreset('quiet')!;
    const scenario = { ...preset, config: { ...preset.config, replicas: 0, engine: 6 as const } };
    const interventions = [
      { at: { timeUs: 1_000, n: 0 }, act: { op: 'crash-zone', az: 'A' } } as const,
    ];
    const at = { timeUs: 10_000_000, n: 0 };
    const link = encodeLink({
      run: { scenario, seed: 1, interventions },
      at,
      play: false,
      title: '',
      ui: {},
    });
    if (where === 'an embed') await page.goto(`/${link}${parameters}`);
    else await openPage(page, link + parameters);
    const notice = page.getByRole('alert').filter({ hasText: 'made with an older version' });
    await expect(notice).toContainText('an instance starts in an Availability Zone that is down');
    await expectAccessible(page);
    await notice.getByRole('button', { name: 'Replay with the current engine' }).click();
    await expect(notice).toHaveCount(0);
  });
