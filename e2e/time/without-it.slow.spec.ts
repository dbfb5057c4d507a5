import { ZONE_AND_NODE } from '../../src/analysis/account/without/without.testkit.ts';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, openRun, readFingerprint, seek } from '../page-api.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

test('Forward, a reload and a link keep a comparison, and Undo puts the action back', async ({
  page,
}) => {
  const list = page.getByRole('region', { name: 'What happened' });
  const caption = page.locator('[data-caption="without.writes-no-outage"]');
  await openPage(page);
  await openRun(page, ZONE_AND_NODE);
  await seek(page, 300_000);
  const original = await readFingerprint(page);

  await list.getByRole('button', { name: 'Without it' }).first().click();
  await expect(caption).toBeVisible();
  const compared = await readFingerprint(page);
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goBack();
  await expect(caption).toBeHidden();
  expect(await readFingerprint(page)).toEqual(original);
  await page.goForward();
  await expect(caption).toBeVisible();
  await page.reload();
  await expect(caption).toBeVisible();

  await page.goto('about:blank');
  await page.goto(link);
  await expect(list.getByRole('button', { name: 'Include it' })).toBeVisible();
  expect(await readFingerprint(page)).toEqual(compared);
  await page.keyboard.press('Control+z');
  await expect(caption).toBeHidden();
  expect(await readFingerprint(page)).toEqual(original);
});
