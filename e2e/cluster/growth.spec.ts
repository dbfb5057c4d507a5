import { expect, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import {
  advanceMs,
  chooseMenuItem,
  clusterButton,
  expectEventsListed,
  expectInvariantsHold,
  openWarmedUpRun,
  readCommitCount,
  selectBySearch,
} from '../workbench-page.ts';

test('the volume adds a protection group in a new geometry epoch while commits continue', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  const fifth = clusterButton(page, /^PG 4,/);
  const before = await readState(page);
  expect(before.groups).toHaveLength(4);
  await expect(fifth).toHaveCount(0);
  await selectBySearch(page, 'Control plane');
  await chooseMenuItem(page, /^Control plane/, /^Grow the volume by one PG/);
  await advanceMs(page, 100);
  await expect(fifth).toBeVisible();
  await expectEventsListed(page, 'geometry epoch', [
    /PG 4 is created with 6 segments, in geometry epoch 2/,
  ]);
  const grown = await readState(page);
  const zones = grown.groups[4]!.segments.map(({ host }) => host.charAt(0)).toSorted();
  expect(zones).toEqual(['A', 'A', 'B', 'B', 'C', 'C']);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(before.counters.commits);
  await expectInvariantsHold(page);
});

test('a volume at its size limit refuses to grow, and commits continue', async ({ page }) => {
  const config = { maxGroups: 4, workload: { perSecond: 20 } };
  await openWarmedUpRun(page, { id: 'first-write', config });
  await selectBySearch(page, 'Control plane');
  await chooseMenuItem(page, /^Control plane/, /^Grow the volume by one PG/);
  await advanceMs(page, 100);
  await expectEventsListed(page, 'grow', [/refuses to grow the volume beyond 4 protection groups/]);
  const refused = await readState(page);
  expect(refused.groups).toHaveLength(4);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(refused.counters.commits);
  await expectInvariantsHold(page);
});
