import { fireEvent } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import {
  advanceMs,
  captionRegion,
  chooseMenuItem,
  clusterButton,
  expectInvariantsHold,
  fill,
  get,
  press,
  readCommitCount,
  readView,
  renderWarmedUpRun,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';

beforeEach(async () => {
  await renderWarmedUpRun();
  await advanceMs(3_000);
  await selectBySearch('Object store');
});

it('a backup is restored to a separate volume while the original keeps committing', async () => {
  await chooseMenuItem(/^Object store/, /^Restore to the latest restorable time/);
  const { store } = readView();
  await advanceMs(100);
  expect(clusterButton(/^Restored volume, restoring/)).toBeVisible();
  expect(readView().restored!.asOfUs).toBeLessThanOrEqual(store!.restorableToUs);
  const before = readCommitCount();
  await advanceMs(11_000);
  expect(clusterButton(/^Restored volume, available/)).toBeVisible();
  expect(readCommitCount()).toBeGreaterThan(before);
  expect(readView().restored!.vdl).toBeLessThan(readView().volume.vdl);
  await expectInvariantsHold();
});

it('the slider of the restore point steps through round times, and reaches both ends', async () => {
  const slider = get('slider', 'Restore point') as HTMLInputElement;
  const time = get('textbox', 'Restore point (ms)');
  const moveTo = (value: number) => fireEvent.change(slider, { target: { value } });
  const lastStop = Number(slider.max);
  expect(lastStop).toBeLessThan(100);
  expect(slider.valueAsNumber).toBe(lastStop);
  moveTo(0);
  expect(time).toHaveValue('0.000');
  moveTo(1);
  expect(time).toHaveValue('50.000');
  moveTo(lastStop);
  expect(time).toHaveValue((readView().store!.restorableToUs / 1_000).toFixed(3));
  await fill(time, '1234.5');
  expect(slider).toHaveAttribute('aria-valuetext', expect.stringMatching(/^1\.234\ss$/));
  moveTo(slider.valueAsNumber + 1);
  expect(time).toHaveValue('1250.000');
});

it('a volume can be restored to a chosen point in time', async () => {
  const form = get('form', 'Restore to a point in time');
  const time = get('textbox', 'Restore point (ms)', form);
  await fill(time, '99999');
  expect(form).toHaveTextContent('Later times are not backed up yet');
  expect(get('button', 'Restore', form)).toHaveAttribute('aria-disabled', 'true');
  await fill(time, '1234.5');
  expect(form).toHaveTextContent('with the data as of 1.234 s');
  await press('Enter');
  expect(captionRegion()).toHaveTextContent(/A backup is being restored.*as of 1\.234 s/);
  await advanceMs(100);
  // The restore point is the last commit before the requested time.
  const { asOfUs } = readView().restored!;
  expect(asOfUs).toBeLessThanOrEqual(1_234_500);
  expect(asOfUs).toBeGreaterThan(1_000_000);
});
