import { expect, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import {
  advanceMs,
  captionRegion,
  chooseMenuItem,
  clusterButton,
  expectInvariantsHold,
  openWarmedUpRun,
  readCommitCount,
  selectAndPressKey,
} from '../workbench-page.ts';

test('writes continue without one AZ, block when another node fails, and resume when it restarts', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await selectAndPressKey(page, /^Availability Zone C, up/, 'x');
  await expect(clusterButton(page, /^Availability Zone C, down/)).toBeVisible();
  const commitsAtZoneFailure = await readCommitCount(page);
  await advanceMs(page, 300);
  expect(await readCommitCount(page)).toBeGreaterThan(commitsAtZoneFailure);

  await selectAndPressKey(page, /^Storage node B1, healthy/, 'x');
  const blockedCaption = captionRegion(page).getByText(
    /^Writes are blocked: the write quorum needs one more segment/,
  );
  await expect(captionRegion(page)).toContainText(/PG \d has no write quorum/);
  await advanceMs(page, 500);
  await expect(blockedCaption).toBeVisible();
  const waiting = await readState(page);
  await advanceMs(page, 500);
  const whileBlocked = await readState(page);
  expect(whileBlocked.counters.commits).toBe(waiting.counters.commits);
  expect(whileBlocked.volume.vdl).toBe(waiting.volume.vdl);

  await captionRegion(page).getByRole('button', { name: 'Restart B1' }).click();
  await advanceMs(page, 300);
  await expect(blockedCaption).toBeHidden();
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(whileBlocked.counters.commits);
  await expectInvariantsHold(page);
});

test('with an AZ still down, repair rebuilds a fourth segment from the remaining three and writes resume', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await selectAndPressKey(page, /^Availability Zone C, up/, 'x');
  await chooseMenuItem(page, /^Storage node B1, healthy/, /^Destroy B1/);
  const blockedCaption = captionRegion(page).getByText(/^Writes are blocked/);
  await page.keyboard.press('Escape');
  const groups = page.getByRole('combobox', { name: 'Protection group' });
  await expect(groups).toContainText('writes blocked');
  await advanceMs(page, 2_000);
  await expect(blockedCaption).toBeVisible();
  await expect(captionRegion(page)).toContainText(/Repair is rebuilding a segment: \d+% copied\./);
  const waiting = await readState(page);
  expect(waiting.groups.some(({ writesOk }) => !writesOk)).toBe(true);
  // A replacement segment does not count as healthy while it is still being copied.
  const repairingGroup = waiting.groups.find(({ places }) =>
    places.some((p) => p.replacement !== null),
  );
  expect(repairingGroup!.healthy).toBe(3);
  const whileBlocked = await readCommitCount(page);

  await advanceMs(page, 12_000);
  await expect(blockedCaption).toBeHidden();
  await expect(groups).not.toContainText('writes blocked');
  await expect(clusterButton(page, /^Availability Zone C, down/)).toBeVisible();
  const repaired = await readState(page);
  expect(repaired.groups.every(({ healthy, writesOk }) => writesOk && healthy === 4)).toBe(true);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(repaired.counters.commits);
  expect(repaired.counters.commits).toBeGreaterThan(whileBlocked);
  await expectInvariantsHold(page);
});
