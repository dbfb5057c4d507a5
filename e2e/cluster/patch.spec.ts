import { expect, test } from '../fixtures.ts';
import {
  begin,
  captionRegion,
  choose,
  expectEventsListed,
  expectRulesHold,
  go,
  onStage,
} from '../journey.ts';
import { runSql } from '../sql.ts';

test("the writer's patch waits for an open transaction, and keeps the sessions", async ({
  page,
}) => {
  await begin(page);
  await runSql(page, 'BEGIN');
  await choose(page, /^Writer/, /^Patch the writer/);
  await go(page, 20);
  await expect(captionRegion(page)).toContainText(
    'The patch is waiting until no transaction is open.',
  );
  await runSql(page, 'COMMIT');
  await go(page, 20);
  await expect(captionRegion(page)).toContainText('The writer is restarting for its patch.');
  await expect(onStage(page, /^Writer/)).toHaveAccessibleName(/patching/);
  await go(page, 150);
  await expectEventsListed(page, 'patch', [
    /waits to patch/,
    /restarts for its patch/,
    /is patched after/,
  ]);
  await expectRulesHold(page);
});

test('a patch from the console is in the link', async ({ page }) => {
  await begin(page);
  await page.evaluate(() => window.redoscope!.intervene({ op: 'patch', target: 'W' }));
  await go(page, 30);
  const url = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(url);
  await expect(captionRegion(page)).toContainText('The writer is restarting for its patch.');
});
