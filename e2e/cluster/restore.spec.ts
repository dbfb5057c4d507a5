import { expect, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import {
  advanceMs,
  chooseMenuItem,
  clusterButton,
  expectInvariantsHold,
  openWarmedUpRun,
  readCommitCount,
  selectBySearch,
} from '../workbench-page.ts';

test('a backup is restored to a separate volume while the original keeps committing', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await advanceMs(page, 3_000);
  await selectBySearch(page, 'Object store');
  await chooseMenuItem(page, /^Object store/, /^Restore to the latest restorable time/);
  const { store } = await readState(page);
  await advanceMs(page, 100);
  await expect(clusterButton(page, /^Restored volume, restoring/)).toBeVisible();
  const { restored } = await readState(page);
  // The restore point must not be later than the latest restorable time.
  expect(restored!.asOfUs).toBeLessThanOrEqual(store!.restorableToUs);
  const before = await readCommitCount(page);
  await advanceMs(page, 11_000);
  await expect(clusterButton(page, /^Restored volume, available/)).toBeVisible();
  expect(await readCommitCount(page)).toBeGreaterThan(before);
  const now = await readState(page);
  expect(now.restored!.vdl).toBeLessThan(now.volume.vdl);
  await expectInvariantsHold(page);
});

test('a volume can be restored to a chosen point in time', async ({ page }) => {
  await openWarmedUpRun(page);
  await advanceMs(page, 3_000);
  await selectBySearch(page, 'Object store');
  const form = page.getByRole('form', { name: 'Restore to a point in time' });
  const time = form.getByRole('textbox', { name: 'Restore point (ms)' });
  await time.fill('99999');
  await expect(form).toContainText('Later times are not backed up yet');
  await expect(form.getByRole('button', { name: 'Restore' })).toHaveAttribute(
    'aria-disabled',
    'true',
  );
  await time.fill('1234.5');
  await expect(form).toContainText('with the data as of 1.234 s');
  await time.press('Enter');
  await expect(page.getByText(/^Restore to 1\.234 s started at/)).toBeVisible();
  await advanceMs(page, 100);
  const { restored } = await readState(page);
  expect(restored!.asOfUs).toBeLessThanOrEqual(1_234_500);
  // The restore point is the last commit before the requested time, so it should be only slightly
  // earlier than that time.
  expect(restored!.asOfUs).toBeGreaterThan(1_000_000);
});
