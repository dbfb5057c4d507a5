import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { readState } from '../page-api.ts';
import {
  advanceMs,
  chooseMenuItem,
  expectInvariantsHold,
  openWarmedUpRun,
  readCommitCount,
} from '../workbench-page.ts';

/** Returns the segment IDs and the membership epoch of the first protection group. */
async function readFirstGroup(page: Page) {
  const { groups } = await readState(page);
  const { segments, membershipEpoch } = groups[0]!;
  return { members: segments.map(({ id }) => id), epoch: membershipEpoch };
}

test('a destroyed node is replaced while commits continue, as is a second node destroyed during the repair', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  const originalMembers = (await readFirstGroup(page)).members;
  await chooseMenuItem(page, /^Storage node B2, healthy/, /^Destroy B2/);
  await advanceMs(page, 2_000);
  // The group contains both the lost segment and its replacement until the copy finishes.
  const afterFirstLoss = await readFirstGroup(page);
  expect(afterFirstLoss.epoch).toBe(2);
  expect(afterFirstLoss.members.slice(0, 6)).toEqual(originalMembers);
  expect(afterFirstLoss.members).toHaveLength(7);

  await chooseMenuItem(page, /^Storage node C2, healthy/, /^Destroy C2/);
  await advanceMs(page, 2_000);
  const afterSecondLoss = await readFirstGroup(page);
  expect(afterSecondLoss.members).toHaveLength(8);
  expect(afterSecondLoss.members).toEqual(expect.arrayContaining([...afterFirstLoss.members]));
  const during = await readCommitCount(page);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(during);

  await advanceMs(page, 16_000);
  const { members, epoch } = await readFirstGroup(page);
  expect(members).toHaveLength(6);
  expect(epoch).toBe(5);
  // Four of the original six segments remain, and the two lost ones have been removed.
  expect(members.filter((id) => originalMembers.includes(id))).toHaveLength(4);
  expect(members).not.toContain('0/d');
  expect(members).not.toContain('0/f');
  const repaired = await readCommitCount(page);
  await advanceMs(page, 500);
  expect(await readCommitCount(page)).toBeGreaterThan(repaired);
  await expectInvariantsHold(page);
});
