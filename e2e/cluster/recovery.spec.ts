import { expect, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import {
  advanceMs,
  clusterButton,
  expectEventsListed,
  expectInvariantsHold,
  openWarmedUpRun,
  readCommitCount,
  selectAndPressKey,
} from '../workbench-page.ts';

test('a crashed writer recovers the volume without losing durable writes, and commits resume', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  expect(await readCommitCount(page)).toBeGreaterThan(0);
  await selectAndPressKey(page, /^Writer, healthy/, 'x');
  await expect(clusterButton(page, /^Writer, down/)).toBeVisible();
  const down = await readState(page);
  await advanceMs(page, 200);
  // No transaction can commit while the writer is down.
  expect((await readState(page)).counters.commits).toBe(down.counters.commits);
  await page.keyboard.press('x');
  await expect(clusterButton(page, /^Writer, restarting/)).toBeVisible();
  await advanceMs(page, 300);
  await expect(clusterButton(page, /^Writer, healthy/)).toBeVisible();
  await expectEventsListed(page, 'epoch', [
    /raises the volume epoch to 2 for Writer/,
    /Writer opens the volume in epoch 2 after/,
  ]);
  const recovered = await readState(page);
  expect(recovered.volume.epoch).toBe(2);
  // The VDL must not move backward across the crash.
  expect(recovered.volume.vdl).toBeGreaterThanOrEqual(down.volume.vdl);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(recovered.counters.commits);
  await expectInvariantsHold(page);
});

test('an interrupted recovery starts over in a new epoch', async ({ page }) => {
  await openWarmedUpRun(page);
  await selectAndPressKey(page, /^Writer, healthy/, 'x');
  await page.keyboard.press('x');
  // Advance in 5 ms steps until the writer has started recovery.
  const recoveringWriter = clusterButton(page, /^Writer, recovering/);
  for (let i = 0; i < 40 && (await recoveringWriter.count()) === 0; i++) await advanceMs(page, 5);
  await expect(recoveringWriter).toBeVisible();
  await page.keyboard.press('x');
  await expect(clusterButton(page, /^Writer, down/)).toBeVisible();
  await page.keyboard.press('x');
  await advanceMs(page, 400);
  await expect(clusterButton(page, /^Writer, healthy/)).toBeVisible();
  expect((await readState(page)).volume.epoch).toBe(3);
  await expectInvariantsHold(page);
});
