import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import {
  advanceUs,
  openPage,
  openRun,
  pressKeys,
  readFingerprint,
  readState,
} from '../page-api.ts';
import { captionRegion } from '../workbench-page.ts';

const node = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^Storage node ${name},`) });
const downNode = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^Storage node ${name}, down`) });

/** Presses a key repeatedly until the focused element's label matches `name`. */
async function pressUntil(page: Page, key: string, name: RegExp): Promise<void> {
  const focused = page.locator(':focus');
  await expect(async () => {
    const label = (await focused.count()) > 0 ? await focused.getAttribute('aria-label') : null;
    if (!name.test(label ?? '')) await pressKeys(page, key);
    expect(label).toMatch(name);
  }).toPass({ intervals: [0] });
}

/** Moves the focus into the cluster diagram and on to B2, using only the keyboard. */
async function focusB2ByKeyboard(page: Page): Promise<void> {
  await pressUntil(page, 'Tab', /^(Clients|Availability Zone A)/);
  await page.keyboard.press('Control+End');
  await pressUntil(page, 'ArrowUp', /^Storage node B2/);
  await expect(node(page, 'B2')).toBeFocused();
}

test.describe('killing a node', () => {
  test.beforeEach(async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
  });

  test('works by keyboard with arrows, Enter and X, and a second X restarts the node', async ({
    page,
  }) => {
    await openPage(page);
    await focusB2ByKeyboard(page);
    await page.keyboard.press('Enter');
    await page.keyboard.press('x');
    await expect(downNode(page, 'B2')).toBeFocused();
    await page.keyboard.press('x');
    await expect(page.getByRole('button', { name: /^Storage node B2, restarting/ })).toBeVisible();
  });

  test('works by keyboard in kill mode with arrows and Enter', async ({ page }) => {
    await openPage(page);
    await page.keyboard.press('x');
    await focusB2ByKeyboard(page);
    await page.keyboard.press('Enter');
    await expect(downNode(page, 'B2')).toBeFocused();
  });

  test('works by touch with the inspector button, and Undo reverts it', async ({
    openInNewContext,
  }) => {
    const page = await openInNewContext('/', {
      hasTouch: true,
      isMobile: true,
      viewport: { width: 390, height: 844 },
      reducedMotion: 'reduce',
    });
    const box = (await node(page, 'B2').boundingBox())!;
    expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(40);
    await node(page, 'B2').tap({ position: { x: 8, y: 8 } });
    const crash = page.getByRole('group', { name: 'Actions' }).getByRole('button').first();
    await expect(crash).toHaveAccessibleName('Kill B2');
    expect((await crash.boundingBox())!.height).toBeGreaterThanOrEqual(44);
    await crash.tap();
    await expect(downNode(page, 'B2')).toBeVisible();
    await page.getByRole('button', { name: 'Undo' }).tap();
    await expect(page.getByRole('button', { name: /^Storage node B2, healthy/ })).toBeVisible();
  });

  for (const method of ['the button', 'Ctrl+Z']) {
    test(`is undone by ${method}, which restores the same state and URL`, async ({ page }) => {
      await openPage(page);
      await page.evaluate(() => window.redoscope!.seek(6_000));
      const before = await readFingerprint(page);
      const link = await page.evaluate(() => window.redoscope!.url());
      await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
      await expect(captionRegion(page).getByText('B2 killed at 6.000 ms')).toBeVisible();
      expect((await readFingerprint(page)).hash).not.toBe(before.hash);
      if (method === 'Ctrl+Z') await page.keyboard.press('Control+z');
      else await captionRegion(page).getByRole('button', { name: 'Undo' }).click();
      await expect(page.getByRole('button', { name: /^Storage node B2, healthy/ })).toBeVisible();
      expect(await readFingerprint(page)).toEqual(before);
      await expect(page).toHaveURL(link);
      // The Undo button must disappear once the action has been undone.
      await expect(page.getByRole('button', { name: 'Undo' })).toHaveCount(0);
    });
  }

  test('does not stop commits', async ({ page }) => {
    await openPage(page);
    await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
    await expect(downNode(page, 'B2')).toBeVisible();
    await advanceUs(page, 20_000);
    expect((await readState(page)).counters.commits).toBeGreaterThan(4);
  });
});

test('writes continue with an AZ down, block with AZ+1 down, and complete after a restart', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'one-group');
  await advanceUs(page, 10_000);
  await page.getByRole('button', { name: 'Kill Availability Zone C' }).click();
  await advanceUs(page, 10_000);
  const withoutZone = await readState(page);
  expect(withoutZone.groups[0]).toMatchObject({ healthy: 4, health: 'writes continue' });
  await advanceUs(page, 10_000);
  expect((await readState(page)).counters.commits).toBeGreaterThan(withoutZone.counters.commits);

  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  const blockedCaption = captionRegion(page).getByText(
    'Writes are blocked: the write quorum needs one more segment.',
  );
  await expect(blockedCaption).toBeVisible();
  // Writes that were already acknowledged may still commit, so let them finish first.
  await advanceUs(page, 10_000);
  const blocked = await readState(page);
  expect(blocked.groups[0]).toMatchObject({ healthy: 3, health: 'writes wait' });
  await advanceUs(page, 20_000);
  const waiting = await readState(page);
  expect(waiting.counters.commits).toBe(blocked.counters.commits);
  const blockedTxns = waiting.transactions.map(({ txn }) => txn);
  expect(blockedTxns.length).toBeGreaterThan(0);

  await captionRegion(page).getByRole('button', { name: 'Restart B2' }).click();
  // A node takes 50 ms to restart.
  await advanceUs(page, 80_000);
  await expect(blockedCaption).toHaveCount(0);
  const restored = await readState(page);
  expect(restored.counters.commits).toBeGreaterThan(waiting.counters.commits);
  const openTxns = restored.transactions.map(({ txn }) => txn);
  expect(blockedTxns.filter((txn) => openTxns.includes(txn))).toEqual([]);
});
