import { expect, test } from '../fixtures.ts';
import { runSql } from '../sql.ts';
import {
  advanceMs,
  captionRegion,
  chooseMenuItem,
  clusterButton,
  expectEventsListed,
  expectInvariantsHold,
  openWarmedUpRun,
} from '../workbench-page.ts';

test('patching the writer waits for an open transaction and then restarts the writer', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await runSql(page, 'BEGIN');
  await chooseMenuItem(page, /^Writer/, /^Patch the writer/);
  await advanceMs(page, 20);
  await expect(captionRegion(page)).toContainText(
    'The patch is waiting until no transaction is open.',
  );
  await runSql(page, 'COMMIT');
  await advanceMs(page, 20);
  await expect(captionRegion(page)).toContainText('The writer is restarting for its patch.');
  await expect(clusterButton(page, /^Writer/)).toHaveAccessibleName(/patching/);
  await advanceMs(page, 150);
  await expectEventsListed(page, 'patch', [
    /waits to patch/,
    /restarts for its patch/,
    /is patched after/,
  ]);
  await expectInvariantsHold(page);
});

test('a patch started from the console API is saved in the link', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.evaluate(() => window.redoscope!.intervene({ op: 'patch', target: 'W' }));
  await advanceMs(page, 30);
  const url = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(url);
  await expect(captionRegion(page)).toContainText('The writer is restarting for its patch.');
});
