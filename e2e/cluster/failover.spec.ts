import { expect, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import {
  advanceMs,
  advanceUntilWriterReady,
  chooseMenuItem,
  clusterButton,
  expectEventsListed,
  expectInvariantsHold,
  openWarmedUpRun,
  readCommitCount,
  selectAndPressKey,
} from '../workbench-page.ts';

test('a writer that stays down triggers a failover: a replica opens the volume and the endpoint moves', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await selectAndPressKey(page, /^Writer, healthy/, 'x');
  // The endpoint still points to the failed writer until the control plane detects the failure.
  await advanceMs(page, 1_000);
  expect((await readState(page)).endpoint).toMatchObject({ writer: 'W', moving: true });
  await advanceMs(page, 5_000);
  await advanceUntilWriterReady(page);
  await expect(clusterButton(page, /^Writer R1, healthy/)).toBeVisible();
  await expect(clusterButton(page, /^Replica W, down/)).toBeVisible();
  await expect(clusterButton(page, /^Replica R1/)).toHaveCount(0);
  await expectEventsListed(page, 'Control plane', [
    /considers Writer down and starts a failover/,
    /promotes R1 to replace/,
    /raises the volume epoch to 2 for R1/,
  ]);
  const afterFailover = await readState(page);
  expect(afterFailover.endpoint).toMatchObject({ writer: 'R1', moving: false });
  expect(afterFailover.volume.epoch).toBe(2);
  await advanceMs(page, 1_000);
  expect(await readCommitCount(page)).toBeGreaterThan(afterFailover.counters.commits);
  // Event descriptions refer to R1 as the writer after the failover.
  await expectEventsListed(page, 'commit', [/Writer R1 acknowledges the commit/]);
  await expectInvariantsHold(page);
});

test('a manual promotion fences the old writer, which rejoins as a replica', async ({ page }) => {
  await openWarmedUpRun(page);
  await chooseMenuItem(page, /^Replica R1, healthy/, /^Promote R1 to writer/);
  await advanceMs(page, 50);
  await expect(clusterButton(page, /^Replica W, fenced/)).toBeVisible();
  expect((await readState(page)).endpoint.writer).toBe('R1');
  await advanceMs(page, 2_000);
  await expect(clusterButton(page, /^Replica W, healthy/)).toBeVisible();
  const { counters, instances } = await readState(page);
  expect(instances.filter(({ role }) => role === 'writer').map(({ id }) => id)).toEqual(['R1']);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(counters.commits);
  await expectInvariantsHold(page);
});
